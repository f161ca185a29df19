/// Test cases for nodes that do not respond. The answer must take a reply in flight into account even if its sender has crashed, and must
/// report a faulty link along with the command that fixes the link.
extension WhyNotEndTests {
  static let silenceCases = filters + senders + windows + waits + idleQuestions

  private static let filters = [
    Case(
      lines: "campaign 1; settle; crash 1; cut 3>2 MsgVoteResp; campaign 2; deliver all", subject: .elect(2),
      present: [
        "MsgVoteResp #15 from S3 to S2 (vote granted) cannot be delivered. The link from S3 to S2 blocks MsgVoteResp (fix: `unblock 3>2 MsgVoteResp`)"
      ],
      absent: [") is in flight"]),
    Case(
      lines: "campaign 1; settle; crash 1; loss 3>2 100; campaign 2; deliver all", subject: .elect(2),
      present: ["(vote granted) was lost on the link"], absent: [") is in flight"]),
    Case(
      lines: "campaign 1; settle; cut 2>1 MsgAppResp; cut 3>1 MsgAppResp; propose 1 x; deliver all MsgApp",
      subject: .commit(index: 2, content: nil),
      present: ["MsgAppResp #15 from S2 to S1 (an acknowledgement of index 2) cannot be delivered"]),
    // A read waits for a round of heartbeats, so the explanation names the links that block the heartbeats.
    Case(
      lines: "campaign 1; settle; cut 1>2 MsgHeartbeat; cut 1>3 MsgHeartbeat; read 1 k", subject: .read(1),
      present: ["link from S1 to S2 blocks MsgHeartbeat (fix: `unblock 1>2 MsgHeartbeat`)"], absent: ["no heartbeat"]),
    Case(
      lines: "campaign 1; settle; block 2>1 MsgHeartbeatResp; block 3>1 MsgHeartbeatResp; read 1 k; deliver all", subject: .read(1),
      present: ["cannot be delivered", "blocks MsgHeartbeatResp"]),
    Case(
      lines: "campaign 1; settle; block 1>2 MsgReadIndexResp; read 2 k", subject: .read(1),
      present: ["MsgReadIndex #13 from S2 to S1 is in flight", "link from S1 to S2 blocks MsgReadIndexResp"]),
    Case(
      lines: "campaign 1; settle; block 1>2 MsgReadIndexResp; read 2 k; deliver 2>1", subject: .read(1),
      present: ["needs a quorum to confirm", "blocks MsgReadIndexResp"]),
  ]

  private static let senders = [
    Case(
      lines: "campaign 1; settle; propose 1 x; deliver all MsgApp; crash 2; crash 3", subject: .commit(index: 2, content: nil),
      present: ["S2: MsgAppResp #15 from S2 to S1", "S3: MsgAppResp #16 from S3 to S1"], absent: ["is down"]),
    Case(
      lines: "campaign 1; settle; propose 1 x; deliver 1>2 MsgApp; crash 2; crash 3", subject: .commit(index: 2, content: nil),
      present: ["S2: MsgAppResp #15 from S2 to S1", "S3 is down"]),
    Case(
      lines: "campaign 1; settle; crash 1; campaign 2; deliver all; crash 3", subject: .elect(2),
      present: ["S3: MsgVoteResp #15 from S3 to S2 (vote granted) is in flight"], absent: ["S3 is down"]),
    Case(
      lines: "campaign 1; settle; read 1 k; deliver 1>2 MsgHeartbeat; crash 2", subject: .read(1),
      present: ["MsgHeartbeatResp #15 from S2 to S1 is in flight"],
      absent: ["S2 is down"]),
    // A stalled disk is reported even if it has nothing to write yet.
    Case(
      cluster: "nodes=3 classic slow-disks", lines: "campaign 1; settle; propose 1 x; stall 3 on", subject: .lag(3),
      present: ["has a stalled disk (fix: `stall 3 off`)"], absent: [") is in flight"]),
    Case(
      cluster: "nodes=3 classic slow-disks", lines: "campaign 1; settle; propose 1 x; stall 3 on", subject: .commit(index: 2, content: nil),
      present: ["S3 has a stalled disk"]),
    // A fast vote that was already cast counts, but a future vote counts only if it can reach the leader.
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; cut 2>1 MsgFastVote", subject: .fastTrack,
      present: ["fast needs 3 votes; no vote came from S2"]),
    // A candidate sends no vote requests until its own vote is persisted.
    Case(
      cluster: "nodes=3 classic slow-disks", lines: "campaign 1; settle; stall 2 on; campaign 2", subject: .elect(2),
      present: ["has to write its own vote to disk before it can ask for votes"], absent: ["is in flight between"]),
  ]

  private static let windows = [
    Case(
      cluster: "nodes=3 classic inflight=2", lines: "campaign 1; settle; propose 1 a; propose 1 b; propose 1 c; drop all",
      subject: .lag(2),
      present: [
        "has reached its flow-control limit for S2, with 2 unacknowledged appends", "although S1 has sent it",
        "Waiting is enough",
      ],
      absent: ["(‘a’ at index 2) is in flight"]),
    Case(
      cluster: "nodes=3 classic inflight=2", lines: "campaign 1; settle; propose 1 a; propose 1 b; propose 1 c", subject: .lag(2),
      present: ["has reached its flow-control limit for S2", "(‘a’ at index 2) is in flight"]),
    Case(
      cluster: "nodes=3 classic inflight=2",
      lines: "campaign 1; settle; propose 1 a; propose 1 b; propose 1 c; drop all; cut 1>2 MsgHeartbeat", subject: .lag(2),
      present: ["link from S1 to S2 blocks MsgHeartbeat"]),
  ]

  private static let waits = [
    // With CheckQuorum, a leader that gets no responses steps down, and its successor commits the entries that it had replicated.
    Case(
      cluster: "nodes=3 classic checkquorum", lines: "campaign 1; settle; cut 2>1; cut 3>1; propose 1 x",
      subject: .commit(index: 2, content: nil), present: ["Waiting is enough"]),
    Case(
      lines: "campaign 1; settle; cut 2>1; cut 3>1; propose 1 x", subject: .commit(index: 2, content: nil),
      absent: ["Waiting is enough"]),
    // Messages that cannot reach the reading node are irrelevant.
    Case(
      lines:
        "campaign 1; settle; partition 1 | 2 3; campaign 2; settle; transfer 3 from 1; add 4 at 1; propose 1 z; read 1 k; "
        + "transfer 2 from 1; tick 10",
      subject: .read(1), absent: ["The search"]),
  ]

  private static let idleQuestions = [
    Case(lines: "", subject: .read(1), present: ["There is no read 1"], absent: ["not enough"]),
    Case(lines: "campaign 1; settle", subject: .fastTrack, present: ["has no fast track"], absent: ["not enough"]),
  ]
}
