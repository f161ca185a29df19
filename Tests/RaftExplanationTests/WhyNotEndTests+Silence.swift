/// Answers about who has not been heard of: what is on its way counts, whatever has become of its sender, and a link that lets something not pass is
/// named with what ends that.
extension WhyNotEndTests {
  static let silenceCases = filters + senders + windows + waits + idleQuestions

  private static let filters = [
    Case(
      lines: "campaign 1; settle; crash 1; cut 3>2 MsgVoteResp; campaign 2; deliver all", subject: .elect(2), isPossible: false,
      said: [
        "has answered, but 15 MsgVoteResp S3>S2 cannot arrive, since the link S3>S2 lets no MsgVoteResp pass (unblock 3>2 MsgVoteResp ends"
      ],
      unsaid: ["is on its way"]),
    Case(
      lines: "campaign 1; settle; crash 1; loss 3>2 100; campaign 2; deliver all", subject: .elect(2), isPossible: false,
      said: ["has answered, but", "cannot arrive"], unsaid: ["is on its way"]),
    Case(
      lines: "campaign 1; settle; cut 2>1 MsgAppResp; cut 3>1 MsgAppResp; propose 1 x; deliver all MsgApp",
      subject: .commit(index: 2, content: nil), isPossible: false, said: ["has answered, but 15 MsgAppResp S2>S1 cannot arrive"]),
    // A read is about heartbeats.
    Case(
      lines: "campaign 1; settle; cut 1>2 MsgHeartbeat; cut 1>3 MsgHeartbeat; read 1 k", subject: .read(1), isPossible: false,
      said: ["the link S1>S2 lets no MsgHeartbeat pass (unblock 1>2 MsgHeartbeat ends that)"], unsaid: ["nothing of it is on its way"]),
    Case(
      lines: "campaign 1; settle; block 2>1 MsgHeartbeatResp; block 3>1 MsgHeartbeatResp; read 1 k; deliver all", subject: .read(1),
      isPossible: false, said: ["has answered, but", "lets no MsgHeartbeatResp pass"]),
    Case(
      lines: "campaign 1; settle; block 1>2 MsgReadIndexResp; read 2 k", subject: .read(1), isPossible: false,
      said: ["is on its way, but its answer cannot come back: the link S1>S2 lets no MsgReadIndexResp pass"]),
    Case(
      lines: "campaign 1; settle; block 1>2 MsgReadIndexResp; read 2 k; deliver 2>1", subject: .read(1), isPossible: false,
      said: ["has to hear from a quorum that it still leads, but its answer cannot come back"]),
  ]

  private static let senders = [
    Case(
      lines: "campaign 1; settle; propose 1 x; deliver all MsgApp; crash 2; crash 3", subject: .commit(index: 2, content: nil),
      said: ["S2: 15 MsgAppResp S2>S1 is on its way", "S3: 16 MsgAppResp S3>S1 is on its way"], unsaid: ["is down"]),
    Case(
      lines: "campaign 1; settle; propose 1 x; deliver 1>2 MsgApp; crash 2; crash 3", subject: .commit(index: 2, content: nil),
      said: ["S2: 15 MsgAppResp S2>S1 is on its way", "S3: is down"]),
    Case(
      lines: "campaign 1; settle; crash 1; campaign 2; deliver all; crash 3", subject: .elect(2),
      said: ["S3: 15 MsgVoteResp S3>S2 is on its way"], unsaid: ["S3: is down"]),
    Case(
      lines: "campaign 1; settle; read 1 k; deliver 1>2 MsgHeartbeat; crash 2", subject: .read(1),
      said: ["MsgHeartbeatResp S2>S1 is on its way"],
      unsaid: ["S2: is down"]),
    // A disk that is stalled and has nothing to write yet.
    Case(
      cluster: "nodes=3 classic slow-disks", lines: "campaign 1; settle; propose 1 x; stall 3 on", subject: .lag(3), isPossible: false,
      said: ["its disk is stalled (stall 3 off lets it go on)"], unsaid: ["catches up"]),
    Case(
      cluster: "nodes=3 classic slow-disks", lines: "campaign 1; settle; propose 1 x; stall 3 on", subject: .commit(index: 2, content: nil),
      said: ["S3: answers nothing that it has to write first"]),
    // A fast vote that was given counts, and new ones need a way to the leader.
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; cut 2>1 MsgFastVote", subject: .fastTrack,
      said: ["nothing new can commit fast now: that takes 3 of 3 votes, and only S1 and S3 can vote"]),
    // Nobody is asked before the candidate's own vote is written.
    Case(
      cluster: "nodes=3 classic slow-disks", lines: "campaign 1; settle; stall 2 on; campaign 2", subject: .elect(2), isPossible: false,
      said: ["is not asked yet: the request leaves S2 only once its own vote is written"], unsaid: ["nothing of it"]),
  ]

  private static let windows = [
    Case(
      cluster: "nodes=3 classic inflight=2", lines: "campaign 1; settle; propose 1 a; propose 1 b; propose 1 c; drop all",
      subject: .lag(2), isPossible: false,
      said: [
        "2 of at most 2 messages not acknowledged", "is sent more once it answers a heartbeat: nothing of what it was sent is on its way",
      ],
      unsaid: ["2 messages in flight"]),
    Case(
      cluster: "nodes=3 classic inflight=2", lines: "campaign 1; settle; propose 1 a; propose 1 b; propose 1 c", subject: .lag(2),
      said: ["is sent more when it acknowledges some of that, or answers a heartbeat"]),
    Case(
      cluster: "nodes=3 classic inflight=2",
      lines: "campaign 1; settle; propose 1 a; propose 1 b; propose 1 c; drop all; cut 1>2 MsgHeartbeat", subject: .lag(2),
      isPossible: false,
      said: ["the link S1>S2 lets no MsgHeartbeat pass"]),
  ]

  private static let waits = [
    // A leader that checks its quorum steps down, and the next one commits what it has sent.
    Case(
      cluster: "nodes=3 classic checkquorum", lines: "campaign 1; settle; cut 2>1; cut 3>1; propose 1 x",
      subject: .commit(index: 2, content: nil), isPossible: false, said: ["but time does"]),
    Case(
      lines: "campaign 1; settle; cut 2>1; cut 3>1; propose 1 x", subject: .commit(index: 2, content: nil), isPossible: false,
      unsaid: ["time does"]),
    // What cannot reach the node that asks is no reason to doubt.
    Case(
      lines:
        "campaign 1; settle; partition 1 | 2 3; campaign 2; settle; transfer 3 from 1; add 4 at 1; propose 1 z; read 1 k; transfer 2 from 1; tick 10",
      subject: .read(1), isPossible: false, unsaid: ["too many messages", "nothing was found"]),
  ]

  private static let idleQuestions = [
    Case(lines: "", subject: .read(1), isPossible: false, said: ["there is no read 1"], unsaid: ["can do it"]),
    Case(lines: "campaign 1; settle", subject: .fastTrack, isPossible: false, said: ["the fast path is off"], unsaid: ["can do it"]),
  ]
}
