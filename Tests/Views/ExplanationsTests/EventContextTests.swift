import Explanations
import Runs
import Simulation
import Testing

/// An event log line and its explanation must describe what actually happened, even if the message is stale or a safety rule is disabled.
@Suite("Explanations in context") struct EventContextTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var cluster = "nodes=3 classic"
    let lines: String
    /// The start of the event log line to check.
    let line: String
    /// Phrases that must, and must not, appear in the line or its explanation.
    var present: [String] = []
    var absent: [String] = []
    var testDescription: String { line }
  }

  private static let deposed =
    "campaign 1; settle; propose 1 a; deliver 1>2 MsgApp; tick 1; deliver 1>2 MsgHeartbeat; campaign 3; deliver 3>2 MsgVote; "
    + "deliver 3>1 MsgVote; "

  static let cases = [
    // Messages from older terms, and replies to a former leader.
    Case(
      lines: deposed + "tick 1; deliver 1>3 MsgApp", line: "receives MsgApp", absent: ["This append starts"]),
    Case(lines: deposed + "deliver 2>1 MsgAppResp", line: "receives MsgAppResp", absent: ["acknowledged"]),
    Case(
      lines: deposed + "deliver 2>1 MsgHeartbeatResp", line: "receives MsgHeartbeatResp", absent: ["which nodes are up"]),
    // An append response commits a membership change that removes the response's sender or receiver.
    Case(
      lines: "campaign 1; settle; remove 1; deliver 1>2 MsgApp; deliver 2>1 MsgAppResp", line: "receives MsgAppResp",
      present: ["acknowledgement of index 2"], absent: ["ignores"]),
    Case(
      cluster: "nodes=2 classic", lines: "campaign 1; settle; remove 2; deliver 1>2 MsgApp; deliver 2>1 MsgAppResp",
      line: "receives MsgAppResp",
      present: ["acknowledgement of index 2"], absent: ["ignores"]),
    // A pre-candidate ignores MsgTimeoutNow because it is already campaigning, not because of a snapshot.
    Case(
      cluster: "nodes=3 classic prevote", lines: "campaign 1; settle; transfer 2; campaign 2; deliver 1>2 MsgTimeoutNow",
      line: "ignores the request: it is already campaigning"),
    // The node crashes before its write completes.
    Case(
      cluster: "nodes=3 classic slow-disks",
      lines: "campaign 1; settle; propose 1 a; crash 2 before write; deliver 1>2 MsgApp; persist 2", line: "starts writing ‘a’ at index 2",
      absent: ["can now", "sends MsgAppResp"]),
    // Why a proposal takes the classic track.
    Case(
      cluster: "nodes=3 fast yields", lines: "campaign 1; settle; propose 2 b", line: "forwards the proposal",
      present: ["after 1 uncontended proposal in a row, and has had 0 so far"]),
    Case(
      cluster: "nodes=3 fast proposals=1", lines: "campaign 1; settle; propose 2 b; propose 2 c", line: "forwards the proposal",
      present: ["its limit of 1 pending fast proposal"], absent: ["window"]),
    Case(
      cluster: "nodes=3 classic checkquorum", lines: "campaign 1; settle; campaign 2; deliver 2>1 MsgVote", line: "ignores S2's request",
      present: ["and check-quorum is on"], absent: ["more tick"]),
    // Effects that the user did not request: retransmissions, discarded self-approved entries and data loss.
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; propose 2 a; drop all; tick 3",
      line: "broadcasts its proposal again: ‘a’ for index 2",
      present: ["Rule L1"]),
    Case(
      cluster: "nodes=3 fast",
      lines: "campaign 1; settle; contend 2 a 3 b; deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote; deliver 1>3 MsgApp",
      line: "discards its self-approved ‘b’ at index 2", present: ["S1, the leader, has chosen"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; lie 3; propose 2 x; deliver 2>3 MsgFastProp; crash 3",
      line: "S3's disk lost writes", present: ["its fast vote for ‘x’ at index 2 is lost"], absent: ["last log index"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; contend 2 a 3 b; settle",
      line: "proposes ‘b’ for index 3 to all nodes (attempt 2)",
      present: ["Another value won the index"]),
    Case(
      cluster: "nodes=5 fast learners=1", lines: "campaign 1; settle; propose 6 v", line: "self-approves ‘v’ at index 2",
      present: ["S6 is not a voter in its own configuration, and a leader counts only voters."], absent: ["votes for it", "may vote"]),
    Case(
      cluster: "nodes=5 classic prevote",
      lines: "campaign 1; settle; cut 1 5; cut 2 5; propose 1 a; settle; campaign 5; deliver 5>4 MsgPreVote; deliver 4>5 MsgPreVoteResp",
      line: "receives MsgPreVoteResp", present: ["pre-vote refused in term 1"], absent: ["vote refused for"]),
    // Tallies in runs that have a safety rule disabled.
    Case(
      cluster: "nodes=5 fast break=M2 message=0",
      lines: "campaign 1; settle; propose 3 x; deliver 3>2 MsgFastProp; deliver 3>1 MsgFastProp; deliver 3>1 MsgFastVote",
      line: "counts S3's vote", present: ["3 matching votes for a fast commit", "2 of 3 for a fast commit"]),
    Case(
      cluster: "nodes=3 classic break=electionByUnion",
      lines:
        "campaign 1; settle; joint add 4 add 5 remove 2 remove 3 explicit; deliver 1>2 MsgApp 2; deliver 2>1 MsgAppResp 2; "
        + "deliver 1>3 MsgApp 2; "
        + "deliver 1>3 MsgApp; deliver 1>2 MsgApp; campaign 2",
      line: "counts its own vote", present: ["with the rule off, one combined majority is enough", "A correct node would need"],
      absent: ["needs a majority of both"]),
  ]

  @Test(
    "The line and its explanation match the event",
    arguments: EventContextTests.cases + EventContextTests.circumstances + EventContextTests.moments) func wording(
      _ example: Case
    ) throws
  {
    let story = try Story(example.cluster, example.lines.replacingOccurrences(of: "; ", with: "\n"))
    let line = try story.line { $0.hasPrefix(example.line) }
    let why = try #require(story.run.explainWhy(event: line.event, part: line.part))
    let text = ([line.text] + why.lines).joined(separator: "\n")
    for words in example.present { #expect(text.contains(words), "\(text)") }
    for words in example.absent { #expect(!text.contains(words), "\(text)") }
  }

  @Test("A line that does not apply is absent", arguments: EventContextTests.roundTrips) func absence(_ changes: String) throws {
    let story = try Story("nodes=3 classic", "campaign 1; settle; \(changes); settle".replacingOccurrences(of: "; ", with: "\n"))
    #expect(!story.texts.contains { $0.hasPrefix("already has that configuration") })
  }
}
