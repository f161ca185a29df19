/// Test cases for advice on electing a node. The advice must prefer the option that loses the fewest entries. The options are transferring
/// leadership, delivering entries first, campaigning again, and waiting for leases to expire.
extension WhyNotEndTests {
  static let adviceCases = elections + prices + waysBack + others + leaderless + fastTracks

  private static let elections = [
    // In a healthy cluster, the advice is a leadership transfer, which works regardless of leases.
    Case(
      cluster: "nodes=3 classic checkquorum", lines: "campaign 1; settle", subject: .elect(2),
      present: ["Run `transfer 2`", "Then S2 is elected", "until S1's lease expires"]),
    Case(
      cluster: "nodes=5 fast prevote checkquorum", lines: "campaign 1; settle", subject: .elect(4), present: ["Run `transfer 4`"]),
    // A node that has already voted can vote again in a later term, so a second campaign can succeed.
    Case(
      lines: "campaign 1; settle; crash 1; campaign 2; drop all", subject: .elect(3),
      present: ["Run `campaign 3`, `campaign 3` and", "S3 is elected"]),
    Case(
      lines: "campaign 2; campaign 3; settle; crash 1; campaign 2; campaign 3; deliver all", subject: .elect(3), present: ["S3 is elected"]),
    // The old leader's lease has to expire first.
    Case(
      cluster: "nodes=3 seed=3 classic checkquorum", lines: "campaign 1; settle; crash 1", subject: .elect(3),
      present: ["until S1's lease expires", "S3 is elected"]),
    Case(
      cluster: "nodes=5 classic checkquorum prevote", lines: "campaign 1; settle; crash 1", subject: .elect(5), present: ["S5 is elected"]),
    // The advice summarizes the steps of a pre-vote round in the same way as those of an election.
    Case(
      cluster: "nodes=5 classic prevote", lines: "campaign 1; settle", subject: .elect(3),
      present: ["Run `campaign 3`", "Then S3 is elected."],
      absent: ["Waiting is enough"]),
    Case(
      cluster: "nodes=5 classic prevote", lines: "campaign 1; settle; propose 1 a; deliver all; tick 2", subject: .elect(3),
      present: ["S3 is elected", "S3 would hear from S1, the leader of term 1"],
      absent: ["The search found no", "Waiting is enough"]),
  ]

  private static let prices = [
    Case(
      lines: "campaign 1; settle; propose 1 a", subject: .elect(2),
      present: ["S2 would not win", "Run `transfer 2`"], absent: ["could overwrite"]),
    Case(
      lines: "campaign 1; settle; propose 1 a; hold S1>S2 MsgApp 2; hold S1>S3 MsgApp 2; crash 1", subject: .elect(2),
      present: ["does not have ‘a’ at index 2, and could overwrite it"]),
    Case(
      cluster: "nodes=3 classic inflight=2",
      lines: "campaign 1; settle; propose 1 a; propose 1 b; propose 1 c; propose 1 d; hold all to 3; deliver all to 2; deliver all to 1",
      subject: .elect(3), present: ["transfer 3"], absent: ["could overwrite"]),
    Case(
      cluster: "nodes=3 classic break=logsNotCompared", lines: "campaign 1; settle; isolate 3; propose 1 x; settle; heal",
      subject: .elect(3), present: ["lacks the committed ‘x’ at index 2", "Run `transfer 3`"]),
    Case(
      cluster: "nodes=3 classic break=logsNotCompared",
      lines: "campaign 1; settle; isolate 3; propose 1 x; settle; drop all; crash 1; heal",
      subject: .elect(3), present: ["lacks the committed ‘x’ at index 2, so safety is violated"]),
    Case(
      cluster: "nodes=3 classic prevote", lines: "campaign 1; settle; cut 1 2; propose 1 a", subject: .elect(2),
      present: ["Run `reconnect 1 2`, `transfer 2`"]),
  ]

  private static let waysBack = [
    Case(
      lines: "campaign 1; settle; cut 1>2; cut 3>2", subject: .elect(2),
      present: [
        "S1 would grant S2 its vote for term 2. The link from S1 to S2 is cut (fix: `reconnect 1>2`)",
        "link from S3 to S2 is cut (fix: `reconnect 3>2`)",
      ]),
    Case(
      lines: "campaign 1; settle; block 1>2 MsgVoteResp; block 3>2 MsgVoteResp", subject: .elect(2),
      present: ["link from S1 to S2 blocks MsgVoteResp (fix: `unblock 1>2 MsgVoteResp`)"]),
    Case(
      cluster: "nodes=3 classic prevote", lines: "campaign 1; settle; block 2>1 MsgVote; block 2>3 MsgVote", subject: .elect(2),
      present: ["pre-vote for term 2. The link from S2 to S1 blocks MsgVote"]),
    Case(
      cluster: "nodes=3 classic prevote", lines: "campaign 1; settle; block 1>2 MsgVoteResp; block 3>2 MsgVoteResp", subject: .elect(2),
      present: ["link from S1 to S2 blocks MsgVoteResp"]),
    // If a node ignores a vote request, the answer must not blame the network.
    Case(
      cluster: "nodes=3 classic prevote checkquorum", lines: "campaign 1; settle; cut 1>2; campaign 2; deliver S2>S1 MsgPreVote",
      subject: .elect(2), present: ["S1 ignores vote requests outside a leadership transfer while it leads"], absent: ["would grant"]),
    Case(
      cluster: "nodes=3 seed=3 classic prevote checkquorum", lines: "campaign 1; settle; crash 1; campaign 2; deliver S2>S3 MsgPreVote",
      subject: .elect(2), present: ["S3 ignores vote requests outside a leadership transfer until S1's lease expires"]),
    // A removed node may not know that it was removed, and a removed leader's read index is ignored.
    Case(
      cluster: "nodes=3 classic", lines: "campaign 1; settle; isolate 3; remove 3; settle", subject: .elect(3),
      present: ["not a member of S1's configuration"]),
    Case(
      cluster: "nodes=3 classic leads-when-removed", lines: "campaign 2; settle; remove 2; settle; read 1 k", subject: .read(1),
      present: ["S2 is not a member of S1's configuration", "`transfer 1`"]),
    // The answer still gives the reason for a vote that was refused earlier.
    Case(
      lines:
        "campaign 1; settle; cut 1 2; propose 1 a; deliver S1>S3 MsgApp 2; campaign 2; deliver S2>S3 MsgVote; deliver S3>S2 MsgVoteResp",
      subject: .elect(2),
      present: ["has refused to vote for S2. It has a more up-to-date log: it ends at index 2 (term 1), while S2's ends at index 1"]),
    Case(
      lines: "campaign 1; settle; crash 1; campaign 2; campaign 3; deliver all; deliver all", subject: .elect(2),
      present: ["has refused to vote for S2. It voted for itself in term 2", "Then S2 is elected"]),
    // A link is not blamed for a message that was never sent.
    Case(
      lines: "campaign 1; settle; loss 1 2 50", subject: .elect(2), present: ["the link from S2 to S1 loses 50% of its messages"],
      absent: ["was lost"]),
  ]

  private static let others = [
    // A node that has not applied a membership change yet has an outdated view of the membership.
    Case(
      lines: "campaign 1; settle; isolate 3; remove 2; settle", subject: .elect(2),
      present: ["is not a member of the cluster", "`add 2`"], absent: ["not applied", "The search found no"]),
    Case(
      cluster: "nodes=3 classic learners=1", lines: "campaign 1; settle; joint add 4 remove 3 explicit; deliver all; deliver all; crash 1",
      subject: .elect(4), present: ["is a learner", "the membership change ‘add S4, remove S3’"]),
    // Many unrelated messages are in flight.
    Case(
      lines: "campaign 1; settle; propose 1 a; deliver S1>S2 MsgApp 2; cut 1 3; cut 1>2; propose 1 b",
      subject: .commit(index: 3, content: nil), present: ["S2: the link from S1 to S2 is cut"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; joint add 4 explicit; settle; propose 2 x; deliver S2>S1 MsgFastProp",
      subject: .commit(index: 4, content: nil), present: ["S2: MsgApp #37 from S1 to S2"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; add 4; read 3 k", subject: .fastTrack,
      present: ["S3: MsgApp #14 from S1 to S3"], absent: ["MsgReadIndex"]),
    Case(
      cluster: "nodes=3 classic slow-disks",
      lines: "campaign 1; settle; propose 1 a; deliver S1>S2 MsgApp 2; tick 1; deliver S1>S2 MsgHeartbeat; deliver S2>S1 MsgHeartbeatResp",
      subject: .commit(index: 2, content: nil), present: ["S2 has not written ‘a’ at index 2 to disk yet"]),
    Case(
      lines: "campaign 1; settle; propose 1 a; deliver S1>S2 MsgApp 2; tick 2", subject: .lag(3), present: ["MsgApp #14 from S1 to S3"],
      absent: ["S1→S2", "from S1 to S2", "MsgHeartbeat"]),
    // A pending proposal is mentioned only in the answer about the index that it would occupy.
    Case(
      lines: "campaign 1; settle; cut 2>1; propose 2 d", subject: .commit(index: 5, content: nil), absent: ["‘d’"]),
    Case(
      lines: "campaign 1; settle; cut 2>1; propose 2 d", subject: .commit(index: 2, content: nil),
      present: ["MsgProp #13 from S2 to S1 (‘d’) cannot be delivered"]
    ),
    Case(
      cluster: "nodes=3 classic slow-disks", lines: "campaign 1; settle; stall 2 on; propose 1 b; deliver S1>S2 MsgApp 2",
      subject: .elect(2), present: ["(1 write queued)"], absent: ["2 writes"]),
  ]

  private static let leaderless = [
    Case(
      lines: "campaign 1; settle; crash 1; crash 3", subject: .commit(index: 2, content: nil),
      present: ["Votes after `campaign 2`: 1 of the 2 needed (S2)", "S1 is down", "S3 is down"]),
    Case(
      lines: "campaign 1; settle; crash 1; cut 2 3", subject: .lag(3),
      present: ["Votes after `campaign 2`", "the link between S2 and S3 is cut"]),
    Case(
      lines: "campaign 1; settle; campaign 2; hold S2>S1 MsgVote; deliver S2>S3 MsgVote; drop S3>S2 MsgVoteResp",
      subject: .commit(index: 2, content: nil), present: ["MsgVote #13 from S2 to S1 is held back", "has started an election"],
      absent: ["not enough"]),
    Case(
      lines: "campaign 1; settle; propose 1 a; hold S1>S2 MsgApp 2; hold S1>S3 MsgApp 2; crash 1", subject: .commit(index: 2, content: nil),
      present: ["Run `release 13`", "‘a’ commits at index 2"], absent: ["The search found no"]),
    Case(
      lines: "campaign 1; settle; remove 1; deliver all; deliver all; deliver all; deliver all", subject: .lag(1),
      present: ["is not a member of the cluster", "`add 1`"]),
  ]

  private static let fastTracks = [
    // A fast vote needs working links only from the proposer to the voter and from the voter to the leader.
    Case(cluster: "nodes=3 fast", lines: "campaign 1; settle; cut 1>2", subject: .fastTrack, absent: ["missed the fast track"]),
    Case(
      cluster: "nodes=5 fast", lines: "campaign 1; settle; cut 1>2; cut 1>3; cut 1>4; cut 1>5", subject: .fastTrack,
      absent: ["missed the fast track"]
    ),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; block 3>1 MsgFastVote", subject: .fastTrack,
      present: ["no vote came from S3", "S3: the link from S3 to S1 blocks MsgFastVote (fix: `unblock 3>1 MsgFastVote`)"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; fast off", subject: .fastTrack,
      present: ["Fast proposals are switched off (fix: `fast on`)"]),
  ]
}
