import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Runs
import Simulation
import Testing

/// A sentence is printed only where it is true: under these settings, for this role and in this membership.
@Suite("Sentences that depend on a condition") struct ConditionTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let cluster: String
    let lines: String
    /// The arguments of `why`.
    let question: String
    let expected: [String]
    var testDescription: String { "\(cluster); \(lines); why \(question)" }

    init(_ cluster: String, _ lines: String, _ question: String, _ expected: String...) {
      (self.cluster, self.lines, self.question, self.expected) = (cluster, lines, question, expected)
    }
  }

  private static let stalled = "stall 3 on; put 1 k a; play until value 2 k a"

  static let cases = [
    Case(
      "nodes=5 tuned", "propose 2 x", "not commit 2",
      "S1 has not chosen a value for index 2 yet. It is eager, so it does not wait for votes"),
    Case("nodes=5 tuned", "propose 2 x; drop all MsgFastProp; deliver 2>1", "", "‘x’ has 1 vote. A fast commit needs 4 matching votes."),
    Case(
      "nodes=5 tuned", "propose 2 x; drop all MsgFastProp; deliver 2>1 MsgFastVote; crash 2; tick 2", "",
      "after waiting 2 ticks. It has 1 vote, but only by ID, and has received no value"),
    Case(
      "nodes=3 classic slow-disks", stalled, "not lag 3",
      "S3 has not written ‘k=a’ at index 2 to disk yet (1 write queued). It has a stalled disk"),
    // Under later rules the node halts, so there is no advice.
    Case("nodes=3 classic rules=0.11", "lie 3; propose 1 x; settle; crash 3; restart 3", "not lag", "S3 has not caught up"),
    Case(
      "nodes=7 seed=22 fast bound-proposals prevote", "contend 6 i 7 j; step 4; crash 6; restart 6; step 4", "not elect 4",
      "give up its campaign"),
    Case("nodes=3 classic slow-disks", stalled + "; crash 3; restart 3", "not lag 3", "although S1 has sent it"),
    Case(
      "nodes=3 classic drop-when-down", "crash 3; propose 1 x; restart 3", "not lag 3", "although S1 has sent it"),
    Case(
      "nodes=3 classic", "propose 1 a; drop 1>3; propose 1 b; deliver 1>3; drop 3>1; propose 1 c", "not commit 3",
      "S3 is missing entry 2, although S1 has sent it"),
    Case("nodes=3 classic", "cut 1 3", "not commit 2", "No proposal for that index is under way.", "Run `propose 1 new`,"),
    Case(
      "nodes=3 classic", "cut 2>1; propose 2 x; tick", "not commit 2", "The link from S2 to S1 is cut",
      "Run `reconnect 2>1`, `propose 2 x` and"),
    Case(
      "nodes=3 fast", "remove 3; settle; propose 3 x; play 300", "not commit 4",
      "‘x’ is stranded: S3 is not a member"),
    Case("nodes=3 fast", "remove 3; settle; propose 3 x", "", "S3 self-approves ‘x’ at index 3 and reports it to the leader"),
    Case(
      "nodes=3 fast", "joint add 4 remove 3 explicit; settle; propose 2 x", "",
      "The fast track is closed at S1: the configuration is joint."),
    Case(
      "nodes=3 fast", "propose 2 x", "", "If this event is followed only by deliveries in order, ‘x’ commits at index 2 on the fast track."),
    Case(
      "nodes=4 seed=92 fast votes-by-id prevote",
      "crash 3; propose 1 a; step 9; propose 2 b; step 2; propose 2 c; propose 4 d; step 7; propose 2 e; remove 2; step 28", "not commit",
      "‘e’ is stranded: S2 is removed"),
    Case("nodes=3 fast", "isolate 3; propose 1 x; settle", "not lag 3", "It is missing leader-approved entry 2."),
    Case("nodes=3 fast", "crash 1", "not fast", "Then the fast track opens at S3, but faults leave too few voters for a fast commit."),
    Case("nodes=3 classic", "propose 1 x; drop all; crash 1; campaign 2; step 2", "not commit 2", "Then a no-op commits at index 2"),
    Case("nodes=3 classic", "lie 3; propose 1 x; settle; crash 3; restart 3; step 9", "not commit", "Run `propose 1 new`"),
    Case("nodes=3 fast", "read 1 k; drop all", "not read", "Read index rule"),
    Case("nodes=5 classic", "campaign 2; deliver 2>3; duplicate 3>2; deliver 3>2; deliver 3>2", "", "has already counted S3's vote: 2 for"),
    Case(
      "nodes=5 classic prevote", "campaign 2; deliver 2>3; duplicate 3>2; deliver 3>2; deliver 3>2", "",
      "has already counted S3's pre-vote: 2 for"),
  ]

  private static func run(_ cluster: String, _ lines: String) throws -> Run {
    try Story(cluster, "campaign 1; settle; \(lines)".replacing("; ", with: "\n")).run
  }

  @Test("The answer says what is true here, and its claims and its advice hold", arguments: cases) func wording(_ example: Case) throws {
    let run = try Self.run(example.cluster, example.lines)
    let answer = run.answer(try WhyQuestion(words: example.question.split(separator: " ").map(String.init), in: run))
    let text = answer.lines.joined(separator: "\n")
    for words in example.expected { #expect(text.contains(words), "\(text)") }
    var (witness, kinds) = (AnswerWitness(), [String: Int]())
    if case .missing(let answer) = answer {
      #expect(answer.advice != nil && witness.objection(to: answer, in: run) == nil, "\(text)")
    } else {
      #expect(EventClaimTests.falseClaims(inWhole: run, kinds: &kinds) == [])
    }
  }

  @Test("Advice works at every past event, where step replays the journal") func rewound() throws {
    var run = try Self.run("nodes=5 fast", "propose 2 x; drop 2>3; tick; drop all; crash 1; play 60")
    for event in stride(from: 0, to: run.eventCount, by: 4) {
      run.seek(to: event)
      let answer = run.whyNot(.commit(index: run.cluster.commits.lastIndex + 1, content: nil))
      #expect(AnswerWitness.typing(answer, in: run) == nil, "event \(event)")
    }
  }

  @Test(
    "The fast track is shown as open only if a fast quorum can vote",
    arguments: [
      ("crash 5", FastTrackState.open), ("crash 4; crash 5", .withoutQuorum), ("crash 5; cut 4>1", .withoutQuorum),
      ("crash 5; cut 1>4", .open),
    ])
  func fastTrack(lines: String, state: FastTrackState) throws {
    #expect(try Self.run("nodes=5 fast", lines).clusterView().fastTrack == state)
  }

  @Test("The entry that took an index is tallied above the votes that lost it") func lostIndex() throws {
    let tallies = try Self.run("nodes=5 fast", "propose 2 x; propose 1 y; deliver 2>1; deliver 2>1").clusterView().tallies
    #expect(tallies.prefix(2).map(\.purpose) == [.replication, .fastTrack] && tallies[0].options.map(\.label) == ["y"], "\(tallies)")
  }

  @Test("A queued write is described by what it changes") func queuedWrite() throws {
    let run = try Self.run("nodes=3 classic slow-disks", "stall 3 on; propose 1 x; step 12")
    #expect(run.clusterView().nodes[2].pendingWrites == ["x at 2", "commit 2"])
  }

  @Test("A stale leader that can reach its voters is not shown as short of acks only") func staleLeader() throws {
    let tallies = try Self.run("nodes=3 classic", "propose 1 x to none; campaign 2 with 3").clusterView().tallies
    #expect(tallies.filter { $0.counter == 1 && $0.outcome == .open }.map(\.reservations) == [["it is a stale leader"]], "\(tallies)")
  }

  @Test("Copies of an entry from an older term are not shown as enough to commit it") func olderTerm() throws {
    let lines =
      "propose 1 x; deliver 1>2; drop all; crash 1; campaign 2; deliver 2>3; deliver 3>2; deliver 2>3; deliver 3>2; deliver 2>3; deliver 3>2"
    let tally = try #require(Self.run("nodes=3 classic message=0", lines).clusterView().tallies.first)
    #expect(tally.options.map(\.count) == [2] && tally.thresholds.map(\.text) == ["needs 2 acks of index 3 to commit"], "\(tally)")
  }
}
