import ClusterViewBuilder
import Raft
import Runs
import Simulation
import Testing

@testable import Explanations

@Suite("Claims") struct ClaimTests {
  private static func run(_ cluster: String, _ lines: String) throws -> Run { try Story(cluster, lines.replacing("; ", with: "\n")).run }

  @Test("Wrong claims are caught, and their correct twins are accepted") func wrongClaims() throws {
    // The append for index 2 is lost, the append for index 3 is in flight, and S3 is down.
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
    shortened.steps[0].includesCascade = false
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
    let wrong: [Claim] = [
      .lastLeaderDown(node: 1, term: 1), .noLeaderToFollow(node: 2), .unknownToRunningNodes(index: 1), .wouldDropProposal(leader: 1),
      .replyMissing(node: 2, receiver: 1, quorum: .acknowledgements(index: 2)), .commitUnknown(node: 2, leader: 1, index: 1),
      .learnerNotCounted(node: 2, leader: 1, index: 1), .needsSnapshot(node: 2, leader: 1, compacted: 0),
    ]
    #expect(wrong.filter { $0.holds(in: cluster) } == [])
  }

  @Test("The answer stops suggesting the leave command once that change is in the log") func leaving() throws {
    let joint = "campaign 1; settle; joint add 4 explicit; settle"
    #expect(try Self.run("nodes=3 fast", joint).whyNot(.fastTrack).headline.contains("until you run `leave`"))
    #expect(try !Self.run("nodes=3 fast", joint + "; leave").whyNot(.fastTrack).headline.contains("`leave`"))
  }

  @Test("An obstacle cites only replies that would count towards the quorum") func unrelatedReplies() throws {
    let reads = try Self.run("nodes=3 classic", "campaign 1; settle; read 1 k; deliver 1>2; read 1 k").whyNot(.read(2))
    #expect(reads.obstacles.first?.text.hasPrefix("MsgHeartbeat ") == true, "\(reads.lines)")
    let votes = try Self.run("nodes=3 classic prevote", "campaign 1; deliver all; deliver 2>1").whyNot(.elect(1))
    #expect(votes.obstacles.count == 2 && !votes.lines.joined().contains("MsgPreVoteResp"), "\(votes.lines)")
  }

  @Test("Claims are exported with their kind and their fields") func statements() throws {
    let statements = try Self.run("nodes=3 classic", "campaign 1; settle; propose 1 a; drop all; crash 3").whyNot(.lag(3)).statements
    let lacks = try #require(statements.first { $0.kind == "lacks" })
    #expect(lacks.fields == ["node": .number(3), "leader": .number(1), "first": .number(2), "last": .number(2)])
    #expect(lacks.text == "S3 is missing entry 2")
    #expect(statements.first { $0.kind == "fault" }?.fields == ["fix": .text("`restart 3`")])
  }

  @Test("The why-not questions on offer depend on the cluster's state") func openQuestions() throws {
    #expect(try Self.run("nodes=3 classic", "campaign 1; settle").openQuestions(about: 2) == [.elect(2)])
    #expect(
      try Self.run("nodes=3 fast", "campaign 1; settle; propose 1 x; read 3 k").openQuestions(about: 2) == [
        .commit(index: 2, content: nil), .lag(2), .read(1), .elect(2), .fastTrack,
      ])
    #expect(
      try Self.run("nodes=3 classic", "campaign 1; settle; propose 2 x").openQuestions(about: 1).first == .commit(index: 2, content: nil))
  }

  /// Applies the remedy that `answer` suggests, as a user would. Returns a description of what went wrong, or nil if nothing did.
  static func incompleteness(of answer: WhyNot, in start: Run) -> String? {
    guard !answer.hasHappened, !answer.isImpossible, answer.ways.isEmpty, answer.wait == nil || answer.remedy != nil else { return nil }
    guard let remedy = answer.remedy else {
      // No remedy is expected for a pending read on a node that is scheduled to crash. The only fix for a scheduled crash restarts the
      // node, which loses the read.
      if case .read(let number) = answer.subject, let node = start.cluster.pendingRead(number)?.node,
        answer.claims.contains(.fault(fault: .armedCrash(node)))
      {
        return nil
      }
      return "it is stuck, and no remedy is named (faults: \(start.cluster.faults))"
    }
    if let fault = remedy.faults.first(where: { !answer.claims.contains(.fault(fault: $0)) }) { return "\(fault) is not named" }
    var run = start
    for input in remedy.faults.flatMap(\.fix) { run.apply(input) }
    for (pause, action) in zip(remedy.pauses, remedy.actions) {
      for _ in 0..<pause {
        AnswerWitness.deliverAll(&run)
        run.apply(.tick(nil))
      }
      if pause > 0 { AnswerWitness.deliverAll(&run) }
      run.apply(action)
    }
    for _ in 0..<70 {
      AnswerWitness.deliverAll(&run)
      if AnswerWitness.hasHappened(answer.subject, in: run.cluster) { return nil }
      run.apply(.tick(nil))
    }
    return "the remedy does not help"
  }
}
