import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import Testing

/// What is told of an event, and why it happened: about this message and these nodes, not about what is usual.
@Suite("The reasons of single events") struct EventReasonTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var cluster = "nodes=3 classic"
    let lines: String
    let said: [String]
    var unsaid: [String] = []
    var testDescription: String { "\(cluster); \(lines)" }
  }

  private static let snapshot =
    "campaign 1; settle; crash 3; propose 1 x; settle; tick 1; settle; snapshot 1; compact 1; restart 3; drop all; tick 1; "
    + "deliver 1>3 MsgHeartbeat; deliver 3>1 MsgHeartbeatResp; deliver 1>3 MsgApp; deliver 3>1 MsgAppResp; cut 3>1; deliver 1>3 MsgSnap"

  static let cases = [
    // Answers that a candidate does not count.
    Case(
      cluster: "nodes=3 classic prevote", lines: "campaign 1; settle",
      said: ["does not need the answer: a quorum has said already that it would vote for S1"], unsaid: ["election is over, and"]),
    Case(
      cluster: "nodes=5 fast message=0",
      lines: "campaign 1; settle; propose 2 a; propose 2 b; deliver all MsgFastProp 2; drop all; crash 1; campaign 5; deliver 5>3 MsgVote; "
        + "deliver 5>2 MsgVote; deliver all MsgVoteResp; deliver all MsgVoteResp",
      said: ["gets part 1 of 2 of S2's answer; the vote counts once all parts are there"], unsaid: ["election is over"]),
    // A snapshot that has arrived, and whose sender cannot hear of it.
    Case(
      lines: snapshot,
      said: [
        "cannot hear how its snapshot to S3 has ended", "The snapshot stands for all of them up to 2",
        "S3 lacks what S1 has cut from its log, so S1 sends a snapshot",
      ], unsaid: ["did not reach", "so it sends"]),
    // A follower takes no more than its log is known to match, whatever its leader has said.
    Case(
      cluster: "nodes=3 classic message=0", lines: "campaign 1; settle; add 4; settle",
      said: ["S1 leads, and said that it has committed up to 2. S4's log is known to be the leader's up to 1"],
      unsaid: ["said how far it has committed: 1. S4"]),
    // A message without entries brings none.
    Case(
      lines: "campaign 1; settle; isolate 1; propose 1 x; tick 12; settle", said: ["sends no entry, and asks whether S"]),
    Case(
      cluster: "nodes=5 fast",
      lines: "campaign 1; settle; contend 2 a 3 b; drop all; crash 1; campaign 5; deliver 5>3 MsgVote; deliver 5>2 MsgVote; "
        + "deliver all MsgVoteResp",
      said: ["any reported value will do: the one with most reports, and of several the one with the lowest identifier"]),
    Case(
      cluster: "nodes=5 fast",
      lines: "campaign 1; settle; propose 2 a; deliver all MsgFastProp; deliver all MsgFastVote; compact 1",
      said: ["S1 cannot drop its log yet: a snapshot would be at 2, and may be used only once commit, now 1, has reached it"],
      unsaid: ["nothing to drop"]),
  ]

  @Test("Each says what is so", arguments: cases) func reasons(example: Case) throws {
    let run = try Story(example.cluster, example.lines.replacingOccurrences(of: "; ", with: "\n")).run
    let text = (1...run.cursor).flatMap { run.answer(.event($0, part: nil)).lines }.joined(separator: "\n")
    for words in example.said { #expect(text.contains(words), "\(text)") }
    for words in example.unsaid { #expect(!text.contains(words), "\(text)") }
  }
}
