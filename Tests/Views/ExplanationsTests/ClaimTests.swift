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
      (
        .after(inputs: [.campaign(2)], claim: .wouldWin(candidates: [2], winner: nil)),
        .after(inputs: [.campaign(2)], claim: .wouldWin(candidates: [2], winner: 2))
      ),
    ]
    for (right, wrong) in pairs {
      #expect(right.holds(in: cluster), "\(right)")
      #expect(!wrong.holds(in: cluster), "\(wrong)")
    }
    let wrong: [Claim] = [
      .lastLeaderDown(node: 1, term: 1), .unknownToRunningNodes(index: 1), .wouldDropProposal(leader: 1),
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

  /// Says what is wrong with an answer that is stuck, or whose advice undoes a fault that it does not name.
  static func incompleteness(of answer: WhyNot, in start: Run) -> String? {
    guard !answer.hasHappened, !answer.isImpossible else { return nil }
    guard let remedy = answer.remedy else {
      // The only fix for a scheduled crash restarts the node, which loses its read.
      if case .read(let number) = answer.subject, let node = start.cluster.pendingRead(number)?.node,
        answer.claims.contains(.fault(fault: .armedCrash(node)))
      {
        return nil
      }
      return "it is stuck, and no remedy is named (faults: \(start.cluster.faults))"
    }
    return remedy.faults.first { !answer.claims.compactMap(\.namedFault).contains($0) }.map { "\($0) is not named" }
  }
}
