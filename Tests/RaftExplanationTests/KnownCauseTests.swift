import RaftExplanation
import RaftSession
import RaftSimulation
import Testing

/// Where an event shows why something happened, its reason names that, and nothing else that could have been.
@Suite("Causes that are known") struct KnownCauseTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let lines: String
    let line: String
    let paragraph: String
    var cluster = "nodes=3 classic"
    var testDescription: String { line }
  }

  static let cases = [
    Case(lines: "campaign 2", line: "is a candidate in term 1", paragraph: "S2 was told to start an election. It takes term 1"),
    Case(lines: "tick 20", line: "is a candidate in term 1", paragraph: "heard from no leader for an election timeout. It takes term 1"),
    Case(
      lines: "campaign 1\nsettle\ntransfer 2\ndeliver 1>2 MsgTimeoutNow", line: "campaigns for term 2",
      paragraph: "S1 hands leadership over, and told S2 to start an election. It asks for term 2."),
    Case(
      lines: "campaign 2\nsettle", line: "is a candidate in term 1", paragraph: "A quorum said that it would vote for S2.",
      cluster: "nodes=3 classic prevote"),
    Case(
      lines: "campaign 1\nsettle\ncrash 2\nrestart 2", line: "now has voters S1, S2 and S3", paragraph: "S2 has these members from its disk"
    ),
    Case(
      lines: "campaign 1\nsettle\ntransfer 2\nadd 4", line: "now has voters S1, S2 and S3",
      paragraph: "S4 is new, and begins with the members"),
    Case(lines: "campaign 1\nsettle\nadd 4\nsettle", line: "now has voters S1, S2, S3 and S4", paragraph: "has applied the change"),
    Case(
      lines:
        "campaign 1\nsettle\nisolate 3\npropose 1 a\nsettle\ndrop all\ncompact 1\nheal\nplay until messages 1 MsgSnap\ndrop 1>3 MsgSnap",
      line: "MsgSnap", paragraph: "its transport tells S1 how the transfer has ended"),
    Case(lines: "campaign 1\nsettle\npropose 1 a\ndrop 1>3 MsgApp", line: "MsgApp", paragraph: "S1 is not told."),
    Case(
      lines: "campaign 1\npersist 1", line: "has nothing new to write; what waited behind its disk continues",
      paragraph: "there was nothing new to write",
      cluster: "nodes=3 classic slow-disks prevote"),
    Case(
      lines: "campaign 1\nsettle\nremove 3\nsettle\ntransfer 3", line: "remains the leader: S3 is no member",
      paragraph: "S3 is no member for S1: it was removed."),
  ]

  @Test("The reason names it", arguments: cases) func told(_ cause: Case) throws {
    let story = try Story(cause.cluster, cause.lines)
    let line = try story.line { $0.hasPrefix(cause.line) }
    let why = try #require(story.run.explainWhy(event: line.event, part: line.part))
    #expect(why.paragraph.contains(cause.paragraph), "\(why.paragraph)")
    #expect(!why.paragraph.contains("or was"), "\(why.paragraph)")
  }

  // MARK: - Conflicts

  @Test("Only where the leader has another entry is it said to have one") func conflict() throws {
    let story = try Story(
      "nodes=3 classic",
      "campaign 1\nsettle\nisolate 1\npropose 1 a\npropose 1 b\ncampaign 2\ndeliver 2>3\ndeliver 3>2\nheal\ndeliver 2>1 MsgVote\ndeliver 2>1 MsgApp"
    )
    let line = try story.line { $0.hasPrefix("cuts ") }
    #expect(line.text == "cuts its uncommitted 2 ‘a’, 3 ‘b’ (term 1): S2, which leads, has another entry at 2")
  }

  @Test("Entries of several terms are told with the term of each") func terms() throws {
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
    let line = try story.line { $0.hasPrefix("cuts ") }
    #expect(line.text.hasPrefix("cuts its uncommitted 2 ‘a’ (term 1), 3 no-op (term 2): S2, which leads, has "), "\(line.text)")
  }
}
