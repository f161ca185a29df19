import Raft
import RaftSession
import RaftSimulation
import TestSupport
import Testing

@testable import RaftExplanation

@Suite("Claims") struct ClaimTests {
  private static func run(_ cluster: String, _ lines: String) throws -> Run { try Story(cluster, lines.replacing("; ", with: "\n")).run }

  @Test("Wrong claims are caught, and their correct twins are accepted") func wrongClaims() throws {
    // The append of index 2 is lost, the one of index 3 is in flight, and S3 is down.
    let run = try Self.run("nodes=3 classic", "campaign 1; settle; propose 1 a; drop all; propose 1 b; crash 3")
    let cluster = run.cluster
    let (toS2, toS3) = try (
      #require(cluster.network.messages.first { $0.link.to == 2 }), #require(cluster.network.messages.first { $0.link.to == 3 })
    )
    var renumbered = toS2
    renumbered.message.entries[0].index = 2
    let count = try #require(Quorum.acknowledgements(index: 2).counts(at: 1, in: cluster).first)
    var inflated = count
    inflated.counted = [1, 2]
    let entry = try #require(cluster.node(1)?.logEntry(at: 2))
    let goal = Goal(subject: .commit(index: 2, content: nil), expected: entry)
    let way = try #require(run.whyNot(goal.subject).ways.first)
    var shortened = way
    shortened.steps[0].isFollowed = false
    let lag = Goal(subject: .lag(3))
    let remedy = try #require(run.whyNot(lag.subject).remedy)
    let pairs: [(right: Claim, wrong: Claim)] = [
      (.fault(fault: .down(3)), .fault(fault: .down(2))),
      (.inFlight(message: toS2), .inFlight(message: renumbered)),
      (.undeliverable(message: toS3), .inFlight(message: toS3)),
      (.count(receiver: 1, count: count), .count(receiver: 1, count: inflated)),
      (.appendLost(node: 2, leader: 1, index: 2), .appendLost(node: 2, leader: 1, index: 3)),
      (
        .nothingInFlight(node: 2, receiver: 1, quorum: .acknowledgements(index: 2)),
        .nothingInFlight(node: 2, receiver: 1, quorum: .acknowledgements(index: 3))
      ),
      (.leads(node: 1, term: 1), .noLeader),
      (.votedFor(node: 2, candidate: 1, term: 1), .higherTerm(node: 2, term: 2, than: 1)),
      (.wouldCommit(entry: entry, commits: true), .wouldCommit(entry: entry, commits: false)),
      (
        .wouldCount(node: 2, receiver: 1, quorum: .acknowledgements(index: 2)),
        .wouldCount(node: 3, receiver: 1, quorum: .acknowledgements(index: 2))
      ),
      (
        .after(inputs: [.campaign(2)], claim: .wouldWin(candidates: [2], winner: nil)),
        .after(inputs: [.campaign(2)], claim: .wouldWin(candidates: [2], winner: 2))
      ),
      (.enough(goal: goal, opening: [], way: way), .enough(goal: goal, opening: [], way: shortened)),
      (.notEnough(goal: lag, opening: []), .notEnough(goal: goal, opening: [])),
      (.remedy(goal: lag, remedy: remedy), .remedy(goal: lag, remedy: Remedy(faults: [], actions: [], outcome: remedy.outcome))),
    ]
    for (right, wrong) in pairs {
      #expect(right.holds(in: cluster), "\(right)")
      #expect(!wrong.holds(in: cluster), "\(wrong)")
    }
  }

  @Test("Claims are exported with their kind and their fields") func statements() throws {
    let statements = try Self.run("nodes=3 classic", "campaign 1; settle; propose 1 a; drop all; crash 3").whyNot(.lag(3)).statements
    let lacks = try #require(statements.first { $0.kind == "lacks" })
    #expect(lacks.fields == ["node": .number(3), "leader": .number(1), "first": .number(2), "last": .number(2)])
    #expect(lacks.text == "S3 lacks index 2")
    #expect(statements.first { $0.kind == "fault" }?.fields == ["fix": .text("`restart 3`")])
  }

  @Test("The state decides which questions are open") func openQuestions() throws {
    #expect(try Self.run("nodes=3 classic", "campaign 1; settle").openQuestions(about: 2) == [.elect(2)])
    #expect(
      try Self.run("nodes=3 fast", "campaign 1; settle; propose 1 x; read 3 k").openQuestions(about: 2) == [
        .commit(index: 2, content: nil), .lag(2), .elect(2), .read(1), .fastTrack,
      ])
    #expect(
      try Self.run("nodes=3 classic", "campaign 1; settle; propose 2 x").openQuestions(about: 1).first == .commit(index: 2, content: nil))
  }

  /// `FASTRAFT_SEEDS=1000` runs that many seeds of each kind.
  @Test(
    "In random runs every claim holds, and removing the named obstacles unblocks whatever is stuck",
    arguments: TextWitnessTests.Kind.allCases)
  func random(kind: TextWitnessTests.Kind) {
    var witness = AnswerWitness()
    var (answers, remedies) = (0, 0)
    for seed in Seeds.range(usual: 3) {
      var run = Run(settings: kind.settings(seed: seed))
      var inputs = RandomInputs(seed: seed)
      run.act(.campaign(1))
      if seed % 4 != 0 { AnswerWitness.deliverAll(&run) }
      for event in 1...80 {
        run.act(Self.disturbance(event, seed, run) ?? TextWitnessTests.input(event, kind, run, &inputs))
        guard event % 16 == 0 else { continue }
        let subject = Self.subject(event / 16 + Int(seed), in: run.cluster)
        let answer = run.whyNot(subject)
        answers += 1
        remedies += answer.remedy == nil ? 0 : 1
        if let problem = witness.objection(to: answer, in: run) ?? Self.incompleteness(of: answer, in: run) {
          Issue.record("\(kind), seed \(seed), event \(run.cursor), \(subject): \(problem)\n\(answer.lines.joined(separator: "\n"))")
        }
      }
    }
    #expect(remedies > 0 && witness.counts["claims", default: 0] > answers)
    print("\(kind): \(answers) answers, \(witness.counts["claims", default: 0]) claims, \(remedies) remedies")
  }

  /// Follows the remedy as a user would. Returns what went wrong, if anything.
  static func incompleteness(of answer: WhyNot, in start: Run) -> String? {
    guard !answer.hasHappened, !answer.isOutOfQuestion, answer.ways.isEmpty, answer.wait == nil || answer.remedy != nil else { return nil }
    guard let remedy = answer.remedy else { return "it is stuck, and no remedy is named" }
    if let fault = remedy.faults.first(where: { !answer.claims.contains(.fault(fault: $0)) }) { return "\(fault) is not named" }
    var run = start
    var actions = remedy.actions[...]
    for input in remedy.faults.flatMap(\.fix) { run.act(input) }
    for tick in 1...70 * (1 + actions.count) {
      AnswerWitness.deliverAll(&run)
      if AnswerWitness.hasHappened(answer.subject, in: run.cluster) { return nil }
      run.act((run.cluster.isSettled || tick % 60 == 0 ? actions.popFirst() : nil) ?? .tick(nil))
    }
    return "the remedy does not help"
  }

  /// Reads, and the faults that ``RandomInputs`` does not inject.
  private static func disturbance(_ event: Int, _ seed: UInt64, _ run: Run) -> Input? {
    let turn = event / 7 + Int(seed)
    let (node, other) = (NodeID(1 + turn % 3), NodeID(1 + (turn + 1 + event % 2) % 3))
    if event % 15 == 14 { return .read(node: node, key: "k") }
    guard event % 23 == 9 else { return nil }
    let kinds: [MessageKind] = [.append, .appendResponse, .vote, .heartbeat, .fastVote, .voteResponse, .readIndexResponse]
    return switch (turn + event) % 6 {
    case 0: .block([Link(from: node, to: other)], kinds[turn % kinds.count])
    case 1: .loseMessages([Link(from: node, to: other)], percent: turn % 2 == 0 ? 100 : 50)
    case 2: run.cluster.network.messages.first.map { .hold($0.number) }
    case 3: run.settings.hasSlowDisks ? .stallDisk(node, true) : .crash(node, .now)
    case 4: run.settings.hasSlowDisks ? .holdApplication(node, true) : .compact(node, nil)
    default: .transfer(to: node)
    }
  }

  private static func subject(_ turn: Int, in cluster: Cluster) -> WhyNot.Subject {
    let node = cluster.nodes[turn / 5 % cluster.nodes.count].id
    switch turn % 5 {
    case 1: return .elect(node)
    case 2: return .lag(node)
    case 3: return .read(cluster.nodes.flatMap(\.reads).first?.number ?? 1)
    case 4 where cluster.settings.fastPath: return .fastTrack
    default: return .commit(index: cluster.commits.lastIndex + 1, content: nil)
    }
  }
}
