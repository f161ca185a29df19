import Explanations

/// Test cases in which the parts of an answer could contradict each other: the per-node status, the prediction and the search result.
extension WhyNotEndTests {
  static let predictionCases = [
    Case(
      cluster: "nodes=4 fast", lines: "campaign 1; settle; propose 2 x; deliver all MsgFastProp; deliver 2>1 MsgFastVote",
      subject: .commit(index: 2, content: nil), present: ["S3: MsgFastVote #24 from S3 to S1 (a vote for ‘x’ at index 2) is in flight"],
      absent: ["is in flight between"]),
    Case(
      cluster: "nodes=4 fast",
      lines: "campaign 1; settle; contend 2 x 3 y; deliver 3>1 MsgFastProp; deliver 2>4 MsgFastProp; deliver 2>1 MsgFastVote",
      subject: .commit(index: 2, content: nil),
      present: ["S1 has not chosen a value for index 2 yet", "Waiting is enough"],
      absent: ["cannot commit", "S1 voted"]),
    Case(
      lines: "campaign 1; settle; propose 1 x", subject: .elect(2),
      present: [
        "After `campaign 2`, S2 would not win", "Run `transfer 2`",
        "would refuse if delivery continued in order, because by then its own log would be more up to date",
      ],
      absent: ["overwrite", "lost"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; crash 2; crash 3", subject: .fastTrack,
      present: ["did not commit fast", "S2 is down", "S3 is down"]),
    Case(
      lines: "campaign 3; campaign 3; crash 1; drop all", subject: .elect(2),
      present: ["is in term 2, which is later than term 1", "Run `campaign 2`, `campaign 2`, `campaign 2` and"], absent: ["MsgVote #6"]),
    Case(
      cluster: "nodes=3 fast", lines: "block 1>3 MsgApp; campaign 1; play 60", subject: .fastTrack,
      present: ["missed the fast track", "no vote came from S3", "link from S1 to S3 blocks MsgApp"]),
    Case(
      lines: "campaign 1; settle; propose 1 a; drop all; propose 1 b", subject: .commit(index: 2, content: nil),
      present: ["S2 is missing entry 2, although S1 has sent it", "Waiting is enough"]),
    Case(
      lines:
        "campaign 1; settle; propose 1 x; deliver 1>2 MsgApp; deliver 2>1 MsgAppResp; crash 1; drop all; campaign 2; deliver 2>3 MsgVote; "
        + "deliver 3>2 MsgVoteResp", subject: .commit(index: 2, content: nil),
      present: ["Index 2 is committed", "S2, does not know yet", "will treat it as committed once index 3 commits"]),
    // A granted vote that is in flight counts, even if the voter has since moved to a higher term.
    Case(
      lines: "crash 3; campaign 1; deliver 1>2; campaign 2; drop 2>1 MsgVote; restart 3; campaign 3; drop 3>1 MsgVote", subject: .elect(1),
      present: ["It would win"], absent: ["cannot win"]),
  ]
}
