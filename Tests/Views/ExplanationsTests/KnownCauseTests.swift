import Explanations
import Runs
import Simulation
import Testing

/// When the cause of an event is known, the explanation must name that cause rather than list possible causes.
@Suite("Known causes") struct KnownCauseTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let lines: String
    let line: String
    let paragraph: String
    var cluster = "nodes=3 classic"
    var testDescription: String { line }
  }

  static let cases = [
    Case(lines: "campaign 2", line: "becomes a candidate in term 1", paragraph: "S2 was asked to start an election. S2 moves to term 1"),
    Case(
      lines: "tick 20", line: "becomes a candidate in term 1",
      paragraph: "has not heard from a leader for an election timeout. S1 moves to term 1"),
    Case(
      lines: "campaign 1\nsettle\ntransfer 2\ndeliver 1>2 MsgTimeoutNow", line: "campaigns for term 2",
      paragraph: "S1 told S2 to start an election, in order to transfer leadership."),
    Case(
      lines: "campaign 2\nsettle", line: "becomes a candidate in term 1", paragraph: "S2 has won the pre-vote",
      cluster: "nodes=3 classic prevote"),
    Case(
      lines: "campaign 1\nsettle\ncrash 2\nrestart 2", line: "now uses a configuration with voters S1, S2 and S3",
      paragraph: "S2 loaded its configuration from disk"
    ),
    Case(
      lines: "campaign 1\nsettle\ntransfer 2\nadd 4", line: "now uses a configuration with voters S1, S2 and S3",
      paragraph: "S4 is new, so it starts with the cluster's initial configuration"),
    Case(
      lines: "campaign 1\nsettle\nadd 4\nsettle", line: "now uses a configuration with voters S1, S2, S3 and S4",
      paragraph: "has applied a membership change"),
    Case(
      lines:
        "campaign 1\nsettle\nisolate 3\npropose 1 a\nsettle\ndrop all\ncompact 1\nheal\nplay until messages 1 MsgSnap\ndrop 1>3 MsgSnap",
      line: "MsgSnap", paragraph: "the transport reports the failure to S1"),
    Case(lines: "campaign 1\nsettle\npropose 1 a\ndrop 1>3 MsgApp", line: "MsgApp", paragraph: "S1 is not notified."),
    Case(
      lines: "campaign 1\npersist 1", line: "completes a queued write that has no new data",
      paragraph: "go through the disk's queue",
      cluster: "nodes=3 classic slow-disks prevote"),
    Case(
      lines: "campaign 1\nsettle\nremove 3\nsettle\ntransfer 3", line: "remains the leader: S3 is not in its configuration",
      paragraph: "Only the members of a node's configuration"),
  ]

  @Test("The explanation names the actual cause", arguments: cases) func wording(_ cause: Case) throws {
    let story = try Story(cause.cluster, cause.lines)
    let line = try story.line { $0.hasPrefix(cause.line) }
    let why = try #require(story.run.explainWhy(event: line.event, part: line.part))
    #expect(why.paragraph.contains(cause.paragraph), "\(why.paragraph)")
    #expect(!why.paragraph.contains("or was"), "\(why.paragraph)")
  }

  // MARK: - Conflicts

  @Test("The leader is said to have a different entry only where it has one") func conflict() throws {
    let story = try Story(
      "nodes=3 classic",
      "campaign 1\nsettle\nisolate 1\npropose 1 a\npropose 1 b\ncampaign 2\ndeliver 2>3\ndeliver 3>2\nheal\ndeliver 2>1 "
        + "MsgVote\ndeliver 2>1 MsgApp"
    )
    let line = try story.line { $0.hasPrefix("discards ") }
    #expect(line.text == "discards ‘a’ and ‘b’ at indexes 2–3 (term 1): S2, the leader, has a different entry at index 2")
  }

  @Test("Entries of several terms are reported with their range of terms") func terms() throws {
    let story = try Story(
      "nodes=3 classic",
      """
      campaign 1
      settle
      isolate 1
      propose 1 a
      crash 1
      restart 1
      heal
      drop all
      campaign 1
      deliver 1>2 MsgVote
      deliver 2>1 MsgVoteResp
      isolate 1
      drop all
      campaign 2
      deliver 2>3 MsgVote
      deliver 3>2 MsgVoteResp
      propose 2 kept
      settle
      heal
      settle
      """)
    let line = try story.line { $0.hasPrefix("discards ") }
    #expect(
      line.text.hasPrefix("discards ‘a’ and the no-op at indexes 2–3 (terms 1 to 2): S2, the leader, has "), "\(line.text)")
  }
}
