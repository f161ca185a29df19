import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@Suite("Why not") struct WhyNotTests {
  private func run(_ lines: String, nodes: Int = 5) throws -> Run {
    var run = Run(settings: ClusterSettings(nodeCount: nodes, seed: 7))
    for line in lines.split(separator: "\n") { try run.perform(line: String(line)) }
    return run
  }

  @Test("When a fast quorum lacks two votes, each pair of votes in flight is a solution") func twoVotesShort() throws {
    let run = try run(
      """
      campaign 1
      settle
      propose 3 x
      deliver all MsgFastProp
      deliver MsgFastVote
      """)
    let answer = run.whyNot(.commit(index: 2, content: nil))
    #expect(!answer.hasHappened)
    #expect(answer.headline == "Index 2 is not committed.")
    #expect(answer.needs[0].text == "Fast votes for ‘x’: 2 of the 4 needed (S1 and S3)")
    #expect(answer.needs[0].needed - answer.needs[0].nodes.count == 2)
    #expect(answer.isComplete)
    // Three votes are in flight, and any two of them are enough.
    #expect(answer.ways.count == 3)
    #expect(answer.ways.allSatisfy { $0.steps.count == 2 && $0.steps.allSatisfy { $0.kind == .fastVote } })
    #expect(answer.ways[0].outcome == "‘x’ commits at index 2 on the fast track")
    #expect(answer.advice?.commands == answer.ways[0].steps.map { "deliver \($0.message ?? 0)" })
  }

  @Test("A closed fast track opens with the acknowledgements of the leader's no-op") func closedTrack() throws {
    let run = try run(
      """
      campaign 1
      deliver all MsgVote
      deliver all MsgVoteResp
      """)
    let answer = run.whyNot(.fastTrack)
    #expect(answer.headline == "The fast track is closed at S1: its no-op at index 1 is not committed yet.")
    #expect(answer.needs[0].text == "Acknowledgements of index 1: 1 of the 3 needed (S1)")
    // Four appends are in flight. Delivering any two of them and their responses is enough.
    #expect(answer.ways.count == 6)
    #expect(answer.ways.allSatisfy { $0.steps.allSatisfy { $0.kind == .append && $0.answerTo == 1 } })
    #expect(answer.rule == .r3)
  }

  @Test("A node whose log is behind cannot be elected, and each voter says why") func behind() throws {
    let run = try run(
      """
      campaign 1
      settle
      isolate 5
      propose 1 a
      settle
      drop all
      heal
      crash 1
      """)
    let answer = run.whyNot(.elect(5))
    #expect(answer.opening == [.campaign(5)])
    #expect(answer.needs[0].text == "Votes after `campaign 5`: 1 of the 3 needed (S5)")
    #expect(answer.ways.isEmpty)
    #expect(answer.obstacles.first { $0.node == 1 }?.text == "is down (fix: `restart 1`)")
    #expect(answer.obstacles.filter { $0.text.contains("would refuse") }.map(\.node) == [2, 3, 4])
    let other = run.whyNot(.elect(4))
    // S2, S3 and S5 would vote for S4. S4 needs any two of these votes in addition to its own.
    #expect(other.ways.count == 3)
    #expect(other.ways.allSatisfy { $0.steps.count == 2 && $0.outcome == "S4 is elected" })
  }

  @Test("With a broken quorum rule, the counts are those of the broken core") func broken() throws {
    var settings = ClusterSettings(nodeCount: 4, seed: 7)
    settings.mutants = [try #require(Mutant.named("M1"))]
    var run = Run(settings: settings)
    for line in ["campaign 1", "settle", "propose 1 a"] { try run.perform(line: line) }
    let answer = run.whyNot(.commit(index: 2, content: nil))
    #expect(answer.needs.last?.text == "Acknowledgements of index 2: 1 of the 2 needed (S1)")
    #expect(answer.ways.allSatisfy { $0.steps.count == 1 } && answer.ways.count == 3)
  }

  @Test("The answer recognizes an outcome that has already happened, and says why another is impossible") func settled() throws {
    let run = try run(
      """
      campaign 1
      settle
      contend 2 a 3 b
      settle
      """)
    let record = try #require(run.cluster.commits[2])
    #expect(run.whyNot(.commit(index: 2, content: record.entry.content)).hasHappened)
    let loser = try #require(run.cluster.commits.records.first { $0.index > 2 && !$0.entry.data.isEmpty })
    let answer = run.whyNot(.commit(index: 2, content: loser.entry.content))
    #expect(!answer.hasHappened && answer.ways.isEmpty)
    #expect(answer.isImpossible && answer.headline.contains("Index 2 is committed: S1 committed"))
    #expect(run.whyNot(.elect(1)).hasHappened)
    #expect(run.whyNot(.fastTrack).hasHappened)
  }

  @Test("A proposal to a node that has already voted is not listed as an obstacle or a solution") func idleProposal() throws {
    let run = try run(
      """
      campaign 1
      settle
      propose 3 x
      duplicate S3>S4 MsgFastProp
      deliver S3>S4 MsgFastProp
      deliver S4>S1 MsgFastVote
      """)
    #expect(run.cluster.network.messages.contains { $0.message.to == 4 && $0.message.kind == .fastProposal })
    let answer = run.whyNot(.commit(index: 2, content: nil))
    #expect(!answer.obstacles.contains { $0.node == 4 })
    // S2 has neither voted nor acknowledged the entry, so delivering the proposal to S2 would help.
    #expect(answer.obstacles.first { $0.node == 2 }?.text.hasSuffix("from S3 to S2 (‘x’ at index 2) is in flight") == true)
    #expect(answer.ways.allSatisfy { way in way.steps.allSatisfy { $0.link.to != 4 } })
  }

  @Test("In random runs, the suggested solutions are sufficient, minimal and complete") func minimalSets() {
    var wayCount = 0
    var kinds: [String: Int] = [:]
    // With seeds 76 and 430, a deposed leader can still commit.
    for seed in Sample.take(1, of: [76, 430]) + Seeds.range(usual: 12, sample: 0) {
      var run = Run(settings: RandomInputs.settings(seed: seed))
      var inputs = RandomInputs(seed: seed)
      for event in 0..<140 {
        run.apply(inputs.next(run.cluster))
        guard event % 7 == 6 else { continue }
        for subject in subjects(run) {
          let answer = run.whyNot(subject)
          if answer.hasHappened { continue }
          for way in answer.ways {
            wayCount += 1
            kinds["\(subject)".prefix { $0.isLetter }.description, default: 0] += 1
            #expect(check(way, of: answer, in: run) == nil, "seed \(seed), event \(run.cursor), \(way.text(using: .etcd))")
          }
          if answer.isComplete, case .commit(let index, _) = subject {
            #expect(checkNothingElse(answer, index, in: run) == nil, "seed \(seed), event \(run.cursor), index \(index)")
            if event % 28 == 6 {
              #expect(checkAnyDeliveries(answer, index, in: run) == nil, "seed \(seed), event \(run.cursor), index \(index)")
            }
          }
        }
      }
    }
    #expect(wayCount > Sample.size(10, full: 90))
    #expect(kinds.count == 3, "\(kinds)")
  }

  private func subjects(_ run: Run) -> [GoalSubject] {
    let next = run.cluster.commits.lastIndex + 1
    return [.commit(index: next, content: nil), .elect(run.cluster.nodes[run.cursor % run.cluster.nodes.count].id), .fastTrack]
  }

  private func hasHappened(_ subject: GoalSubject, in run: Run) -> Bool { AnswerWitness.hasHappened(subject, in: run.cluster) }

  private func check(_ way: WhyNot.Solution, of answer: WhyNot, in start: Run) -> String? {
    var run = start
    for input in answer.opening { run.apply(input) }
    let prepared = run
    run.applySteps(way)
    if !hasHappened(answer.subject, in: run) { return "it does not happen" }
    for left in way.steps.indices where way.steps.count > 1 {
      var run = prepared
      for position in way.steps.indices where position != left { run.applySteps(way.steps[position]) }
      if hasHappened(answer.subject, in: run) { return "it happens without \(way.steps[left].text(using: .etcd))" }
    }
    return nil
  }

  /// Tries every subset of the messages in flight to the leader. Any subset that commits the index must contain a suggested solution.
  private func checkNothingElse(_ answer: WhyNot, _ index: LogIndex, in start: Run) -> String? {
    guard let leader = start.cluster.leader else { return nil }
    let kinds: [MessageKind] = [.fastVote, .appendResponse, .fastProposal]
    let messages = start.cluster.network.messages.filter {
      $0.message.to == leader && kinds.contains($0.message.kind) && start.cluster.network.status(of: $0) == .inFlight
    }.map(\.number).prefix(6)
    for set in 1..<(1 << messages.count) {
      var cluster = start.cluster
      let chosen = messages.enumerated().filter { set >> $0.offset & 1 == 1 }.map(\.element)
      for number in chosen { cluster.apply(.deliver(number)) }
      guard cluster.commits[index] != nil else { continue }
      let isListed = answer.ways.contains { $0.steps.allSatisfy { $0.answerTo == nil && $0.message.map(chosen.contains) == true } }
      if !isListed { return "\(chosen) does it too" }
    }
    return nil
  }

  /// Delivers subsets of the in-flight messages of any kind. After each delivery, also delivers any resulting replies to the leader.
  /// Checks that every subset that commits `index` contains one of the solutions in `answer`.
  private func checkAnyDeliveries(_ answer: WhyNot, _ index: LogIndex, in start: Run) -> String? {
    guard let leader = start.cluster.leader else { return nil }
    let deliverable = start.cluster.network.messages.filter { start.cluster.network.status(of: $0) == .inFlight }
    let messages = deliverable.dropFirst(start.cursor % max(deliverable.count - 4, 1)).prefix(5)
    for set in 1..<(1 << messages.count) {
      var cluster = start.cluster
      let chosen = messages.enumerated().filter { set >> $0.offset & 1 == 1 }.map(\.element.number)
      for number in chosen where cluster.network.message(number) != nil {
        cluster.apply(.deliver(number))
        let event = cluster.eventCount
        for item in cluster.network.messages where item.sentByEvent == event && item.message.to == leader {
          if cluster.network.status(of: item) == .inFlight { cluster.apply(.deliver(item.number)) }
        }
      }
      guard cluster.commits[index] != nil else { continue }
      let isListed = answer.ways.contains { way in way.steps.allSatisfy { $0.message.map(chosen.contains) == true } }
      let names = messages.filter { chosen.contains($0.number) }.map { "\($0.number) \($0.message.kind) \($0.link)" }
      if !isListed { return "\(names) does it too" }
    }
    return nil
  }
}
