import Raft
import Runs
import Simulation
import TestSupport
import Testing

@testable import Explanations

/// Holds elections one message at a time, without the code that stages them.
private struct ElectionWitness {
  struct Result {
    var voters: [NodeID]
    var winner: SimulatedNode
    var reports: [NodeID: [Entry]]
  }

  private var start: Cluster

  init(_ cluster: Cluster) {
    start = cluster
    for node in cluster.nodes where node.raft?.role == .leader || node.crashPoint != nil { start.apply(.crash(node.id, .now)) }
    start.apply(.heal)
    for id in cluster.nodes.map(\.id) {
      for input in [Input.restart(id), .stallDisk(id, false), .holdApplication(id, false)] { start.apply(input) }
      Self.write(&start)
      while start.running(id)?.replica.voteBlockingTicks ?? 0 > 0 && start.running(id)?.role != .leader { start.apply(.tick(id)) }
    }
    Self.write(&start)
    for item in start.network.messages { start.apply(.drop(item.number)) }
  }

  var hasJointConfiguration: Bool { start.nodes.contains { $0.raft?.replica.tracker.config.voters.isJoint == true } }

  private static func write(_ state: inout Cluster) {
    while let node = state.nodes.first(where: \.isWriting) { state.apply(.persist(node.id)) }
  }

  /// The result for each candidate and set of counted voters. It tries every set of nodes, with each of them replying last.
  var results: [[NodeID]: Result] {
    var results: [[NodeID]: Result] = [:]
    let ids = start.nodes.map(\.id)
    for candidate in ids {
      for others in ids.filter({ $0 != candidate }).reduce([[NodeID]()], { sets, id in sets + sets.map { $0 + [id] } }) {
        for last in hasJointConfiguration && !others.isEmpty ? others : [candidate] {
          if let result = elect(candidate, among: others, last: last) { results[[candidate] + result.voters] = result }
        }
      }
    }
    return results
  }

  private func elect(_ candidate: NodeID, among others: [NodeID], last: NodeID) -> Result? {
    var state = start
    var reports: [NodeID: [Entry]] = [:]
    let highestTerm = (others + [candidate]).compactMap { state.running($0)?.term }.max() ?? 0
    while let term = state.running(candidate)?.term, term <= highestTerm, state.running(candidate)?.role != .leader {
      state.apply(.campaign(candidate))
      reports = [candidate: state.node(candidate)?.slotEntries ?? []]
      Self.write(&state)
      while state.running(candidate)?.role != .leader {
        let messages = state.network.messages.filter { item in
          [.preVote, .preVoteResponse, .vote, .voteResponse].contains(item.message.kind)
            && (others.contains(item.sender) || others.contains(item.message.to))
        }
        guard let next = messages.first(where: { $0.sender != last }) ?? messages.first else { break }
        // Only a term that is new to every node lets all of them vote.
        if next.message.kind == .vote && next.message.term <= highestTerm {
          state.apply(.drop(next.number))
          continue
        }
        if next.message.kind == .voteResponse { reports[next.sender, default: []] += next.message.entries }
        state.apply(.deliver(next.number))
        if state.running(candidate)?.role != .leader { Self.write(&state) }
      }
      if state.running(candidate)?.term == term { break }
    }
    if state.running(candidate)?.role == .leader { Self.write(&state) }
    guard state.running(candidate)?.role == .leader, let winner = state.node(candidate) else { return nil }
    let grants = state.elections.elections.last { $0.candidate == candidate }?.grants ?? []
    return Result(voters: Set(grants + [candidate]).sorted(), winner: winner, reports: reports)
  }
}

@Suite("The forecast of elections") struct ElectionForecastTests {
  private static let contest = "campaign 1\nsettle\npropose 2 x to 3\npropose 4 y to none\ncrash 1"

  private func given(_ cluster: String, _ logs: [String]) throws -> ElectionForecast {
    let lines = ["cluster nodes=\(logs.count) \(cluster)"] + logs.enumerated().map { "given log \($0 + 1) \($1)" }
    return ElectionForecast(
      completing: Cluster(settings: try Scenario.parse(lines.joined(separator: "\n"), file: "f", rules: .current).settings))
  }

  private func verdict(_ story: Story) throws -> RecoveryVerdict {
    let report = try #require(story.run.recovery())
    var verdict = try #require(RecoveryVerdict(of: report, in: story.run))
    verdict.alternatives?.advance(by: .max)
    return verdict
  }

  @Test func listsEveryQuorumOfAContest() throws {
    let lines = ElectionForecast(completing: try Story("nodes=5 fast", Self.contest).run.cluster).lines
    #expect(lines[1] == "It depends on the voters. Nothing is committed there yet.")
    #expect(lines.count { $0.hasPrefix("  ") } == 10)
    #expect(lines.contains("  S2, S3 and S5 elect S2, S3 or S5, which keeps ‘x’ (must: 2 of 3 report it). Reports: S2 ‘x’, S3 ‘x’"))
    #expect(lines.contains { $0.hasPrefix("  S3, S4 and S5 elect S3, S4 or S5, which keeps ‘x’ (may: a tie with y)") })
    #expect(lines.drop { $0 != "If S1 restarts:" }.contains { $0.hasPrefix("  S1, S4 and S5 elect S1, S4 or S5, which keeps ‘y’") })
  }

  @Test func namesOnlyTheRestartsThatAreNeeded() throws {
    let lines = ElectionForecast(completing: try Story("nodes=5 classic", "campaign 1\nsettle\ncrash 2\ncrash 3").run.cluster).lines
    #expect(lines[1] == "S1, S4 and S5 can win if S1 restarts, S2 too if S2 restarts, and S3 too if S3 restarts.")
    #expect(lines.drop { $0 != "If S2 restarts:" }.dropFirst().first?.hasPrefix("  S2, S4 and S5 elect") == true, "\(lines)")
  }

  @Test func answersFigure7() throws {
    let shared = "t1 t1 t1 t4 t4 t5 t5 t6 t6"
    let logs = [
      shared + " t6", shared, "t1 t1 t1 t4", shared + " t6 t6", shared + " t6 t7 t7", "t1 t1 t1 t4 t4 t4 t4",
      "t1 t1 t1 t2 t2 t2 t3 t3 t3 t3 t3",
    ]
    let forecast = try given("classic", logs)
    #expect(forecast.winners == [1, 2, 4, 5])
    #expect(forecast.losers == [3, 6, 7])
    let row = try #require(forecast.rows.first { $0.ballot.candidate == 5 })
    #expect(row.outcome.overwrites(forecast.indexes) == "t6 at index 11 on S4; indexes 6–7 on S6; indexes 4–11 on S7")
  }

  @Test func saysWhenACommitWouldBeLost() throws {
    let fastCommit = "campaign 1\nsettle\npropose 2 x to 1 3 4\ndeliver all MsgFastVote"
    let sound = ElectionForecast(completing: try Story("nodes=5 fast", fastCommit).run.cluster)
    #expect(sound.question(at: 0) == "If S1 crashed now, what would the next leader keep at index 2?")
    #expect(sound.answer(at: 0).text == "Every possible winner must keep ‘x’. It is committed.")
    let broken = ElectionForecast(completing: try Story("nodes=5 fast break=M8", fastCommit + "\ndrop all").run.cluster)
    #expect(broken.answer(at: 0).detail == "‘x’ is committed, so losing it would violate safety.")
  }

  @Test func namesTheMessageThatWouldChangeIt() throws {
    let story = try Story("nodes=5 fast", "campaign 1\nsettle\npropose 2 x to 3 4 5\ndrop all\npropose 1 y\ncrash 1")
    var forecast = ElectionForecast(completing: story.run.cluster)
    let answer = forecast.answer(at: 0)
    #expect(answer.lead == "It depends on an undelivered message: S1's append of ‘y’ to S2, S3, S4 and S5.")
    #expect(answer.detail.hasPrefix("If it is lost, the voters decide. If it arrives first, the winner keeps ‘y’."))
    #expect(!forecast.lines.contains { $0.contains("must") && $0.contains("keeps ‘x’") })
    forecast.shown = try #require(forecast.qualifyingTable(at: 0))
    var run = story.run
    for command in forecast.commands(for: forecast.rows[0].ballot) + ["settle", "expect committed 2 y"] { try run.perform(line: command) }
  }

  @Test func namesTheWriteThatWouldChangeIt() throws {
    var story = try Story("nodes=5 slow-disks", "campaign 1\nsettle\npropose 2 x\ndeliver all MsgFastProp\ncrash 1")
    let answer = ElectionForecast(completing: story.run.cluster).answer(at: 0)
    #expect(answer.lead == "It depends on a write that is not on disk yet: ‘x’ on S2, S3, S4 and S5.")
    #expect(answer.detail.hasPrefix("If it is written, the winner keeps ‘x’. If it is lost, the winner keeps nothing."))
    for node in 2...5 { try story.perform("persist \(node)") }
    #expect(ElectionForecast(completing: story.run.cluster).answer(at: 0).lead == "Every possible winner must keep ‘x’.")
  }

  @Test func namesAResendOnlyIfItBreaksAnAgreement() throws {
    let story = try Story("nodes=5 fast", Self.contest)
    #expect(ElectionForecast(completing: story.run.cluster).lines.contains("Some rows depend on whether S2 sends ‘x’ again first."))
    let agreed = try Story("nodes=3 tuned", "campaign 1\nsettle\npropose 2 x to none\ncrash 1")
    #expect(ElectionForecast(completing: agreed.run.cluster).answer(at: 0).lead == "It depends on whether S2 sends ‘x’ again.")
  }

  @Test(arguments: [
    (
      "classic slow-disks", "propose 1 x; deliver 1>2; crash 1; drop all; crash 2 after write",
      "It depends on a write that is not on disk yet: ‘x’ on S2."
    ),
    (
      "fast checkquorum",
      "propose 2 x to none; drop all; propose 1 y; deliver all MsgApp; deliver all MsgAppResp; deliver all MsgApp; crash 1; drop all",
      "It depends on whether S2 restarts before it proposes ‘x’ again."
    ),
  ])
  func namesWhatHappensWhileTheVotersGetReady(settings: String, lines: String, lead: String) throws {
    let story = try Story("nodes=3 " + settings, "campaign 1\nsettle\n" + lines.replacing("; ", with: "\n"))
    #expect(ElectionForecast(completing: story.run.cluster).lines[1].hasPrefix(lead))
  }

  @Test func aFailedRoundTeachesTheMembership() throws {
    let lines = """
      campaign 1; settle; joint add 3 remove 1 remove 2 explicit; settle; leave; deliver all MsgApp
      propose 1 x; deliver all MsgApp to 2; deliver all MsgAppResp; drop all
      """
    let story = try Story("nodes=2 learners=1 recommended drop-when-down", lines.replacing("; ", with: "\n"))
    let forecast = ElectionForecast(completing: story.run.cluster)
    let row = try #require(forecast.rows.first { $0.ballot.candidate == 3 })
    var run = story.run
    for command in forecast.commands(for: row.ballot) + ["settle", "expect leader 3", "expect committed 5 no-op"] {
      try run.perform(line: command)
    }
    run = story.run
    #expect(
      try run.perform(line: "campaign 3 with 1").note?.hasSuffix("S3 learned of a membership change, which ended its campaign") == true)
    #expect(story.run.whyNot(.commit(index: 5, content: nil)).fates.first?.hasPrefix("‘x’ can still be lost") == true)
  }

  @Test func aClassicOverwriteOfACommitIsAViolation() throws {
    let lines = "campaign 1; settle; propose 1 x to 2; deliver 2>1; drop all; crash 1; crash 2; wipe 2; restart 2"
    var story = try Story("nodes=3 classic", lines.replacing("; ", with: "\n"))
    let forecast = ElectionForecast(completing: story.run.cluster)
    #expect(forecast.answer(at: nil).detail.contains("‘x’ is committed at index 2, so overwriting it would violate safety."))
    #expect(forecast.lines.contains("  S2 and S3 elect S3, which overwrites x at index 2 on S1 (a safety violation)"))
    try story.perform("campaign 3 with 2")
    #expect(try verdict(story).safety?.isSafe == false)
  }

  @Test(arguments: ["", "slow-disks"]) func verdictReadsTheWinnersLog(disks: String) throws {
    let lines = "campaign 1; settle; propose 2 x to none; propose 2 y to 3 4 5; crash 2; crash 1; campaign 3 with 4 5"
    let verdict = try verdict(Story("nodes=5 fast " + disks, lines.replacing("; ", with: "\n")))
    #expect(verdict.headline == "S3 kept ‘y’ at index 3, and left ‘x’ at index 2 behind.")
    #expect(verdict.fate(of: 0, at: 0) == "It is lost if another entry commits there.")
  }

  @Test func verdictFollowsAValueThatOnlyTheVotersHold() throws {
    let lines = "campaign 1; settle; propose 2 x to none; propose 2 y to 4 5; crash 2; crash 1; campaign 3 with 4 5"
    var story = try Story("nodes=5 fast", lines.replacing("; ", with: "\n"))
    #expect(try verdict(story).headline == "S3 left ‘x’ at index 2 behind and index 3 undecided.")
    #expect(try verdict(story).fate(of: 0, at: 1) == "It can still commit, at index 3.")
    try story.perform("settle")
    #expect(try verdict(story).fate(of: 0, at: 0) == "It is lost.")
    #expect(try verdict(story).fate(of: 0, at: 1) == "It has since been committed, at index 3.")
  }

  @Test func verdictNamesWhatWasLeftBehind() throws {
    let verdict = try verdict(Story("nodes=5 fast", Self.contest + "\nrestart 1\ncampaign 4 with 1 5"))
    #expect(verdict.headline == "S4 kept ‘y’ at index 2, and left ‘x’ behind.")
    #expect(verdict.whereabouts(of: 0, at: 0) == "‘x’ was on S2 and S3, whose votes were not counted.")
    #expect(verdict.rescue(of: 0, at: 0) == "With S2 or S3 among the voters, S4 would have kept it.")
    #expect(verdict.fate(of: 0, at: 0) == "S2 will send it again.")
    #expect(verdict.safety?.isSafe == true)
  }

  @Test func verdictSaysHowATieWasBroken() throws {
    let verdict = try verdict(Story("nodes=5 fast", Self.contest + "\ncampaign 4 with 3 5"))
    let text = verdict.outcome.explanation(verdict.outcome.choices[0], at: verdict.indexes[0])
    #expect(text.hasPrefix("‘x’ tied with ‘y’"))
    #expect(text.hasSuffix("S2 before S4."))
  }

  /// `FASTRAFT_SEEDS=170` makes it 2,040 states.
  @Test("Every row equals an election held message by message, and none is missing", arguments: RandomRun.Kind.allCases)
  func random(kind: RandomRun.Kind) throws {
    var rowCount = 0
    var jointCount = 0
    for seed in Seeds.range(usual: 8, sample: 1) {
      var random = RandomRun(kind, seed: seed)
      for _ in 0..<25 + seed * 37 % 110 { random.step() }
      let forecast = ElectionForecast(completing: random.run.cluster)
      let witness = ElectionWitness(random.run.cluster)
      let results = witness.results
      let keys = forecast.rows.map { [$0.ballot.candidate] + $0.outcome.voters }
      let firstRoundKeys = zip(keys, forecast.rows).filter { $1.earlierRounds.isEmpty }.map { $0.0 }
      #expect(Set(firstRoundKeys) == Set(results.keys), "seed \(seed)")
      #expect(forecast.untried.map(\.reason) == [], "seed \(seed)")
      for (key, row) in zip(keys, forecast.rows) {
        guard let result = results[key] else { continue }
        #expect(differences(row, in: forecast, from: result) == [], "seed \(seed): \(row.ballot.command)")
        var run = random.run
        for command in forecast.commands(for: row.ballot) { try run.perform(line: command) }
        while run.cluster.node(row.ballot.candidate)?.isWriting == true { run.apply(.persist(row.ballot.candidate)) }
        let log = run.cluster.node(row.ballot.candidate)?.logEntries(from: result.winner.firstLogIndex).map(\.data)
        #expect(run.cluster.running(row.ballot.candidate)?.role == .leader, "seed \(seed): \(row.ballot.command)")
        #expect(log == result.winner.logEntries(from: 1).map(\.data), "seed \(seed): \(row.ballot.command)")
      }
      rowCount += keys.count
      jointCount += witness.hasJointConfiguration ? 1 : 0
    }
    #expect(rowCount > 0)
    if kind == .joint { #expect(jointCount > 0) }
  }

  private func differences(_ row: ElectionForecast.Row, in forecast: ElectionForecast, from result: ElectionWitness.Result) -> [String] {
    var differences: [String] = []
    let noopIndex = result.winner.raft?.replica.leadership.map { forecast.isFastPath ? $0.fast.noop : result.winner.lastLogIndex } ?? 0
    for (open, choice) in zip(forecast.indexes, row.outcome.choices) where open.index >= result.winner.firstLogIndex {
      let entry = result.winner.logEntry(at: open.index)
      let isOwnSlot = entry.map { result.reports[result.winner.id]?.map(\.content).contains($0.content) == true } ?? false
      let kept = open.index < noopIndex || isOwnSlot ? entry : nil
      let predicted = choice.kept.map { open.values[$0].entry }
      if predicted?.data != kept?.data || predicted?.content != kept?.content { differences.append("entry \(open.index)") }
      guard choice.usesReports else { continue }
      let reports = result.voters.map { voter in result.reports[voter]?.first { $0.index == open.index }?.content }
      if reports != result.voters.map({ choice.reports[$0].map { open.values[$0].entry.content } }) {
        differences.append("reports \(open.index)")
      }
      let hasMajority = open.index < noopIndex && 2 * reports.count { $0 == kept?.content } > reports.count
      if (choice.reason == .majority) != hasMajority { differences.append("must \(open.index)") }
    }
    return differences
  }
}
