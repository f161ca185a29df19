import Explanations
import Raft
import Runs
import Simulation
import Testing

/// An explanation must describe the specific message and nodes involved, rather than the typical case.
@Suite("Explanations of single events") struct EventReasonTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var cluster = "nodes=3 classic"
    let lines: String
    let present: [String]
    var absent: [String] = []
    var testDescription: String { "\(cluster); \(lines)" }
  }

  private static let snapshot =
    "campaign 1; settle; crash 3; propose 1 x; settle; tick 1; settle; snapshot 1; compact 1; restart 3; drop all; tick 1; "
    + "deliver 1>3 MsgHeartbeat; deliver 3>1 MsgHeartbeatResp; deliver 1>3 MsgApp; deliver 3>1 MsgAppResp; cut 3>1; deliver 1>3 MsgSnap"

  static let cases = [
    // Replies that a candidate does not count.
    Case(
      cluster: "nodes=3 classic prevote", lines: "campaign 1; settle",
      present: ["ignores the reply: it is already past the pre-vote"], absent: ["is over, and it is a follower"]),
    Case(
      cluster: "nodes=5 fast message=0",
      lines: "campaign 1; settle; propose 2 a; propose 2 b; deliver all MsgFastProp 2; drop all; crash 1; campaign 5; deliver 5>3 MsgVote; "
        + "deliver 5>2 MsgVote; deliver all MsgVoteResp; deliver all MsgVoteResp",
      present: ["has received part 1 of S2's 2-part reply; the vote counts once all parts have arrived"], absent: ["already counted"]),
    // A snapshot arrives, but the response to it cannot be delivered.
    Case(
      lines: snapshot,
      present: [
        "gets no confirmation of its snapshot from S3", "replaces its log with the snapshot at index 2",
        "S3 needs entries that S1 has compacted, so S1 sends a snapshot",
      ], absent: ["did not reach"]),
    // A follower commits only up to the last index at which its log is known to match the leader's.
    Case(
      cluster: "nodes=3 classic message=0", lines: "campaign 1; settle; add 4; settle",
      present: ["S1 is the leader, and reported that the log is committed up to index 2.", "so S4 stops at index 1"]),
    // An empty append.
    Case(
      lines: "campaign 1; settle; isolate 1; propose 1 x; tick 12; settle",
      present: ["An append without entries checks that the logs match"]),
    Case(
      cluster: "nodes=5 fast",
      lines: "campaign 1; settle; contend 2 a 3 b; drop all; crash 1; campaign 5; deliver 5>3 MsgVote; deliver 5>2 MsgVote; "
        + "deliver all MsgVoteResp",
      present: ["none was committed at this index. The most frequently reported value then wins, and ties go to the lowest content ID"]),
    Case(
      cluster: "nodes=5 fast",
      lines: "campaign 1; settle; propose 2 a; deliver all MsgFastProp; deliver all MsgFastVote; compact 1",
      present: ["S1 cannot compact its log yet: a snapshot at index 2 can only be used once the commit index, now 1, reaches it"],
      absent: ["nothing to compact"]),
    // A proposer that backs off under contention sends its retry only to the leader.
    Case(
      cluster: "nodes=3 fast yields", lines: "campaign 1; settle; propose 2 w; settle; contend 1 y 2 x; step 10; settle",
      present: ["to S1 only (attempt 2)", "sent this retry to the leader only"], absent: ["to all nodes (attempt 2)"]),
    // The text reports the votes cast out of the total number of voters: "3 of 5", not "3 of 3".
    Case(
      cluster: "nodes=5 fast",
      lines: "campaign 1; settle; propose 2 x; deliver 2>3 MsgFastProp; deliver 2>4 MsgFastProp; deliver all MsgFastVote",
      present: ["puts ‘x’ at index 2: 3 of 5 voters have voted"], absent: ["3 of 3 vote"]),
    // A membership change has no content ID, so the explanation must not look it up by ID.
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; remove 3; propose 2 x; deliver 2>1 MsgFastVote",
      present: ["S1 has already put the membership change ‘remove S3’ at that index"], absent: ["‘none’"]),
    // A snapshot replaces the whole log, including entries that conflict with it.
    Case(
      lines: "campaign 1; settle; isolate 1; propose 1 a; drop all; campaign 2; play until commit 3 2; compact 2; heal; drop all; settle",
      present: ["replaces its log with the snapshot at index 2 (term 2) and discards ‘a’ at index 2"]),
  ]

  @Test("The explanation describes the specific event", arguments: cases) func reasons(example: Case) throws {
    let run = try Story(example.cluster, example.lines.replacingOccurrences(of: "; ", with: "\n")).run
    let text = (1...run.cursor).flatMap { run.answer(.event($0, part: nil)).lines }.joined(separator: "\n")
    for words in example.present { #expect(text.contains(words), "\(text)") }
    for words in example.absent { #expect(!text.contains(words), "\(text)") }
  }
}
