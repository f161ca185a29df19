/// Advice that knows every way to an end and takes the one that loses least: a transfer, entries that arrive first, another campaign, leases that run out;
/// and what stands in the way is named with what ends it, on the way back as well.
extension WhyNotEndTests {
  static let adviceCases = elections + prices + waysBack + others + leaderless + fastTracks

  private static let elections = [
    // A healthy cluster hands over, whatever the leases.
    Case(
      cluster: "nodes=3 classic checkquorum", lines: "campaign 1; settle", subject: .elect(2),
      said: ["S1 can hand over to it", "after transfer 2", "MsgTimeoutNow S1>S2"]),
    Case(
      cluster: "nodes=5 fast prevote checkquorum", lines: "campaign 1; settle", subject: .elect(4), said: ["after transfer 4"]),
    // Votes that are given are given for one term.
    Case(
      lines: "campaign 1; settle; crash 1; campaign 2; drop all", subject: .elect(3), said: ["after campaign 3 twice", "S3 is elected"]),
    Case(
      lines: "campaign 2; campaign 3; settle; crash 1; campaign 2; campaign 3; deliver all", subject: .elect(3), said: ["S3 is elected"]),
    // A lease ends.
    Case(
      cluster: "nodes=3 seed=3 classic checkquorum", lines: "campaign 1; settle; crash 1", subject: .elect(3),
      said: ["after tick 10 and campaign 3", "S3 is elected"]),
    Case(
      cluster: "nodes=5 classic checkquorum prevote", lines: "campaign 1; settle; crash 1", subject: .elect(5), said: ["S5 is elected"]),
    // Promises of a vote are told as short as votes.
    Case(
      cluster: "nodes=5 classic prevote", lines: "campaign 1; settle", subject: .elect(3),
      said: ["after campaign 3, any 2 of these 4 would do it: S3 is elected"], unsaid: ["everything"]),
    Case(
      cluster: "nodes=5 classic prevote", lines: "campaign 1; settle; propose 1 a; deliver all; tick 2", subject: .elect(3),
      said: ["S3 is elected"], unsaid: ["too many", "everything"]),
  ]

  private static let prices = [
    Case(
      lines: "campaign 1; settle; propose 1 a", subject: .elect(2),
      said: ["If it campaigned now, 2 ‘a’ would be lost", "after transfer 2"], unsaid: ["its log lacks"]),
    Case(
      lines: "campaign 1; settle; propose 1 a; hold S1>S2 MsgApp 2; hold S1>S3 MsgApp 2; crash 1", subject: .elect(2),
      said: ["after deliver 13 and campaign 2"], unsaid: ["its log lacks"]),
    // What is held back can be released, and then the leader can hand over.
    Case(
      cluster: "nodes=3 classic inflight=2",
      lines: "campaign 1; settle; propose 1 a; propose 1 b; propose 1 c; propose 1 d; hold all to 3; deliver all to 2; deliver all to 1",
      subject: .elect(3), said: ["release", "transfer 3"], unsaid: ["its log lacks"]),
    Case(
      cluster: "nodes=3 classic break=logsNotCompared", lines: "campaign 1; settle; isolate 3; propose 1 x; settle; heal",
      subject: .elect(3), said: ["2 ‘x’ would be lost", "after transfer 3"]),
    Case(
      cluster: "nodes=3 classic break=logsNotCompared",
      lines: "campaign 1; settle; isolate 3; propose 1 x; settle; drop all; crash 1; heal",
      subject: .elect(3), said: ["its log lacks 2 ‘x’, which is committed: that breaks safety"]),
    Case(
      cluster: "nodes=3 classic prevote", lines: "campaign 1; settle; cut 1 2; propose 1 a", subject: .elect(2),
      said: ["S2 is elected, but its log lacks 2 ‘a’, which its followers cut"]),
  ]

  private static let waysBack = [
    Case(
      lines: "campaign 1; settle; cut 1>2; cut 3>2", subject: .elect(2), isPossible: false,
      said: [
        "but its answer cannot come back: the link S1>S2 is cut (mend 1>2 ends that)",
        "but its answer cannot come back: the link S3>S2 is cut (mend 3>2 ends that)",
      ]),
    Case(
      lines: "campaign 1; settle; block 1>2 MsgVoteResp; block 3>2 MsgVoteResp", subject: .elect(2), isPossible: false,
      said: ["cannot come back: the link S1>S2 lets no MsgVoteResp pass (unblock 1>2 MsgVoteResp ends that)"]),
    Case(
      cluster: "nodes=3 classic prevote", lines: "campaign 1; settle; block 2>1 MsgVote; block 2>3 MsgVote", subject: .elect(2),
      isPossible: false, said: ["but it cannot be asked for the vote itself: the link S2>S1 lets no MsgVote pass"]),
    Case(
      cluster: "nodes=3 classic prevote", lines: "campaign 1; settle; block 1>2 MsgVoteResp; block 3>2 MsgVoteResp", subject: .elect(2),
      isPossible: false, said: ["but the vote itself cannot come back"]),
    // A node that gives no answer is not behind a link.
    Case(
      cluster: "nodes=3 classic prevote checkquorum", lines: "campaign 1; settle; cut 1>2; campaign 2; deliver S2>S1 MsgPreVote",
      subject: .elect(2), said: ["S1: has not answered, and would not now: it leads term 1 itself"], unsaid: ["hears S2"]),
    Case(
      cluster: "nodes=3 seed=3 classic prevote checkquorum", lines: "campaign 1; settle; crash 1; campaign 2; deliver S2>S3 MsgPreVote",
      subject: .elect(2), isPossible: false, said: ["S3: has not answered, and would not now: it follows S1, whose lease runs"]),
    // A refusal keeps its reason.
    Case(
      lines:
        "campaign 1; settle; cut 1 2; propose 1 a; deliver S1>S3 MsgApp 2; campaign 2; deliver S2>S3 MsgVote; deliver S3>S2 MsgVoteResp",
      subject: .elect(2), isPossible: false, said: ["has refused, and would again: its log ends at 2 of term 1, S2's at 1 of term 1"]),
    Case(
      lines: "campaign 1; settle; crash 1; campaign 2; campaign 3; deliver all; deliver all", subject: .elect(2),
      said: ["has refused: it voted for itself in term 2; another campaign asks in a new term", "after campaign 2"]),
    // Nobody has sent what a link would lose.
    Case(
      lines: "campaign 1; settle; loss 1 2 50", subject: .elect(2), said: ["the link S2>S1 loses 50 of 100 messages"],
      unsaid: ["has lost"]),
  ]

  private static let others = [
    // Who has applied less does not know better who is a member.
    Case(
      lines: "campaign 1; settle; isolate 3; remove 2; settle", subject: .elect(2), isPossible: false,
      said: ["S2 is no member, and only voters can be elected (add 2 makes it one)"], unsaid: ["not applied", "too many"]),
    Case(
      cluster: "nodes=3 classic learners=1", lines: "campaign 1; settle; joint add 4 remove 3 explicit; deliver all; deliver all; crash 1",
      subject: .elect(4), isPossible: false, said: ["S4 is still a learner", "+S4, -S3 stands at 2"]),
    // Much is on its way that is about something else.
    Case(
      lines: "campaign 1; settle; propose 1 a; deliver S1>S2 MsgApp 2; cut 1 3; cut 1>2; propose 1 b",
      subject: .commit(index: 3, content: nil), isPossible: false, said: ["S2: hears nothing from S1: the link S1>S2 is cut"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; joint add 4 explicit; settle; propose 2 x; deliver S2>S1 MsgFastProp",
      subject: .commit(index: 4, content: nil), said: ["S2: 37 MsgApp S1>S2 is on its way"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; add 4; read 3 k", subject: .fastTrack,
      said: ["S3: 14 MsgApp S1>S3 is on its way"], unsaid: ["MsgReadIndex"]),
    Case(
      cluster: "nodes=3 classic slow-disks",
      lines: "campaign 1; settle; propose 1 a; deliver S1>S2 MsgApp 2; tick 1; deliver S1>S2 MsgHeartbeat; deliver S2>S1 MsgHeartbeatResp",
      subject: .commit(index: 2, content: nil), said: ["S2: holds 2 ‘a’ in memory only"]),
    Case(
      lines: "campaign 1; settle; propose 1 a; deliver S1>S2 MsgApp 2; tick 2", subject: .lag(3), said: ["14 MsgApp S1>S3"],
      unsaid: ["S1>S2", "MsgHeartbeat S"]),
    // One proposal is on its way to one index.
    Case(
      lines: "campaign 1; settle; cut 2>1; propose 2 d", subject: .commit(index: 5, content: nil), isPossible: false, unsaid: ["‘d’"]),
    Case(
      lines: "campaign 1; settle; cut 2>1; propose 2 d", subject: .commit(index: 2, content: nil), isPossible: false, said: ["‘d’ is in 13"]
    ),
    Case(
      cluster: "nodes=3 classic slow-disks", lines: "campaign 1; settle; stall 2 on; propose 1 b; deliver S1>S2 MsgApp 2",
      subject: .elect(2),
      isPossible: false, said: ["1 write waits for its disk"], unsaid: ["2 writes"]),
  ]

  private static let leaderless = [
    Case(
      lines: "campaign 1; settle; crash 1; crash 3", subject: .commit(index: 2, content: nil), isPossible: false,
      said: ["S2 cannot be elected as it is", "1 of 2 votes (S2), 1 more", "S1: is down", "S3: is down"]),
    Case(
      lines: "campaign 1; settle; crash 1; cut 2 3", subject: .lag(3), isPossible: false,
      said: ["cannot be elected as it is", "is cut"]),
    Case(
      lines: "campaign 1; settle; campaign 2; hold S2>S1 MsgVote; deliver S2>S3 MsgVote; drop S3>S2 MsgVoteResp",
      subject: .commit(index: 2, content: nil), said: ["13 MsgVote S2>S1", "which has to be won first"],
      unsaid: ["nothing that is on its way"]),
    Case(
      lines: "campaign 1; settle; propose 1 a; hold S1>S2 MsgApp 2; hold S1>S3 MsgApp 2; crash 1", subject: .commit(index: 2, content: nil),
      said: ["after deliver 13 and campaign 2", "2 = a commits"], unsaid: ["too many"]),
    Case(
      lines: "campaign 1; settle; remove 1; deliver all; deliver all; deliver all; deliver all", subject: .lag(1), isPossible: false,
      said: ["S1 is no member, and no leader sends it anything"]),
  ]

  private static let fastTracks = [
    // A voter has to hear the proposer, and the leader the voter.
    Case(cluster: "nodes=3 fast", lines: "campaign 1; settle; cut 1>2", subject: .fastTrack, unsaid: ["nothing new"]),
    Case(
      cluster: "nodes=5 fast", lines: "campaign 1; settle; cut 1>2; cut 1>3; cut 1>4; cut 1>5", subject: .fastTrack, unsaid: ["nothing new"]
    ),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; block 3>1 MsgFastVote", subject: .fastTrack,
      said: ["only S1 and S2 can vote", "S3: its votes do not arrive", "unblock 3>1 MsgFastVote ends that"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; fast off", subject: .fastTrack,
      said: ["new proposals go the classic way (fast on ends that)"]),
  ]
}
