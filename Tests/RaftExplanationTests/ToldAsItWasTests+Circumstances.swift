/// What an event means by what was so around it.
extension ToldAsItWasTests {
  private static let slow = "nodes=3 classic message=0 slow-disks"
  private static let lying = "campaign 1; settle; lie 2; propose 1 x; deliver 1>2 MsgApp; persist 2"
  private static let lease = "campaign 1; settle; put 1 k old; settle; isolate 1; "

  static let circumstances = [
    // Ticks, and messages that are answered.
    Case(
      lines: "campaign 1; settle; tick 1", line: "all clocks tick",
      said: ["S1 sends MsgHeartbeat to S2 and S3. A leader does this every tick"], unsaid: ["run out", "no message"]),
    Case(lines: "tick 1", line: "all clocks tick", said: ["No election starts, and no message is sent."]),
    Case(
      lines: "campaign 1; settle; tick 1; deliver 1>2", line: "receives MsgHeartbeat",
      said: ["resets its election timer", "S2 sends MsgHeartbeatResp to S1."], unsaid: ["Nothing else happens"]),
    // Who has no vote starts no election.
    Case(
      cluster: "nodes=3 classic learners=1", lines: "campaign 1; settle; crash 4; restart 4", line: "restarts",
      said: ["It will not start an election, because it is a learner."], unsaid: ["timeout"]),
    Case(
      lines: "campaign 1; settle; remove 3; settle; crash 3; restart 3", line: "restarts",
      said: ["because as far as it knows, it is not a member."], unsaid: ["timeout"]),
    Case(
      lines: "campaign 1; settle; joint add 4 remove 3 explicit; settle; crash 3; restart 3", line: "restarts",
      said: ["If it hears nothing for an election timeout, it starts an election."]),
    Case(
      cluster: "nodes=3 classic learners=1", lines: "campaign 1; settle; tick 1; deliver 1>4", line: "receives MsgHeartbeat",
      said: ["S4 is a learner, so it never starts an election."], unsaid: ["resets its election timer"]),
    // Who has been made a voter and does not know it.
    Case(
      cluster: "nodes=3 classic message=0 learners=1",
      lines: "campaign 1; settle; isolate 4; add 4; deliver all; deliver all; deliver all; campaign 4", line: "cannot campaign",
      said: ["it is a voter in S1's configuration, but has not applied that change yet"], unsaid: ["not part of any quorum"]),
    Case(
      lines: "campaign 1; settle; add 4; isolate 4; settle; campaign 4", line: "cannot campaign",
      said: ["it is a voter in S1's configuration, but has not applied that change yet"], unsaid: ["not eligible"]),
    // Who has a successor and does not know it.
    Case(
      lines: "campaign 1; settle; isolate 1; campaign 2; settle; campaign 1", line: "does not campaign",
      said: ["unaware that S2 was elected in term 2", "still believes that it is the leader"], unsaid: ["nobody has deposed"]),
    Case(
      lines: "campaign 1; settle; isolate 1; campaign 2; settle; crash 2; campaign 1", line: "does not campaign",
      said: ["unaware that S2 was elected in term 2"]),
    Case(
      lines: "campaign 1; settle; isolate 1; campaign 2; settle; propose 1 x", line: "appends ‘x’",
      said: ["S2 has since been elected in term 2, but S1 does not know that yet."], unsaid: ["The entry commits once"]),
    Case(
      lines: "campaign 1; settle; isolate 1; campaign 2; settle; transfer 3 from 1", line: "starts transferring leadership",
      said: ["S2 has since been elected in term 2, but S1 does not know that yet."]),
    // Who applies a change need not lead.
    Case(
      cluster: "nodes=1 classic learners=1", lines: "campaign 1; settle; remove 1; settle", line: "keeps its configuration",
      said: ["S2 keeps its configuration", "every node keeps its configuration. To shut"], unsaid: ["remains the leader"]),
    // Answers to leaders of old terms.
    Case(
      cluster: "nodes=3 classic message=0 checkquorum", lines: "campaign 1; settle; remove 3; deliver all; campaign 3; settle",
      line: "ignores MsgApp from S1", said: ["S3 is not in S1's configuration, so S1 will ignore the reply"],
      unsaid: ["step down"]),
    Case(
      cluster: "nodes=3 classic message=0 prevote",
      lines: "campaign 1; settle; isolate 1; campaign 2; settle; heal; tick; deliver 1>2 MsgHeartbeat",
      line: "ignores MsgHeartbeat from S1",
      said: ["The reply tells S1 about the newer term, which will make it step down."]),
    Case(
      cluster: "nodes=3 classic message=0 prevote",
      lines: "campaign 1; settle; tick 1; campaign 2; deliver all MsgPreVote; deliver all MsgPreVoteResp; deliver 2>3 MsgVote; crash 1; "
        + "deliver 1>3 MsgHeartbeat",
      line: "ignores MsgHeartbeat from S1", said: ["but S1 is down"], unsaid: ["step down"]),
    Case(
      cluster: "nodes=4 classic message=0", lines: "campaign 1; settle; remove 1; settle",
      line: "ignores the reply: it is no longer the leader of term 1",
      said: ["S1 is no longer the leader"], unsaid: ["is not the leader"]),
    // To forget a leader where there is no lease, and where there is one.
    Case(
      lines: "campaign 1; settle; forget-leader 2", line: "forgets that S1 is the leader",
      said: ["It only forgets where to send proposals and reads"], unsaid: ["lease expired", "may vote"]),
    Case(
      cluster: "nodes=3 classic checkquorum", lines: "campaign 1; settle; tick 3; forget-leader 2", line: "forgets that S1 is the leader",
      said: ["may now vote for another", "until S1's lease expired in "]),
    Case(
      cluster: "nodes=3 classic checkquorum learners=1", lines: "campaign 1; settle; forget-leader 4",
      line: "forgets that S1 is the leader",
      said: ["S4 is not a voter."], unsaid: ["may vote"]),
    Case(
      lines: "campaign 1; settle; forget-leader 2; read 2 k", line: "drops the request", said: ["S2 does not know of one in term 1"],
      unsaid: ["heard of none", "election"]),
    Case(
      lines: "campaign 1; settle; crash 3; restart 3", line: "is a follower in term 1",
      said: ["The leader's identity is not stored on disk"],
      unsaid: ["heard of no leader"]),
    // Writes: who counts itself, and what a disk only says.
    Case(
      cluster: slow, lines: "campaign 1; settle; propose 1 x; deliver 1>2 MsgApp; persist 2", line: "writes ‘x’ at index 2",
      said: ["survive a crash. It can now send what was waiting for the write: MsgAppResp"], unsaid: ["count"]),
    Case(
      cluster: slow, lines: "campaign 1; settle; propose 1 x; persist 1", line: "writes ‘x’ at index 2",
      said: ["As the leader, S1 now counts itself as having the entries up to index 2."]),
    Case(cluster: slow, lines: "campaign 1; persist 1", line: "writes its vote", said: ["S1 can now count its own vote."]),
    Case(
      cluster: slow, lines: lying, line: "believes it has written ‘x’ at index 2",
      said: ["the next crash will lose it"],
      unsaid: ["S2 has written", "survive"]),
    Case(
      cluster: slow, lines: lying + "; deliver 2>1 MsgAppResp; persist 1", line: "commits ‘x’",
      said: ["This would be guaranteed if disks never lost", "S2's disk had not written"]),
    Case(
      cluster: slow, lines: lying + "; crash 2; restart 2; drop all; campaign 3; settle; propose 3 y; deliver 3>2 MsgApp; persist 2",
      line: "writes ‘y’ at index 3",
      said: ["survive a crash"]),
    // A disk that has lost an entry has lost no vote, and one that has lost a vote has lost it in that term only.
    Case(
      cluster: "nodes=3 classic message=0",
      lines: "campaign 1; settle; lie 3; propose 1 x; deliver 1>3; crash 3; restart 3; crash 1; campaign 2; deliver 2>3; deliver 3>2",
      line: "becomes the leader", said: ["A quorum voted for S2 in term 2"], unsaid: ["would be guaranteed"]),
    Case(
      cluster: "nodes=3 classic message=0",
      lines: "campaign 1; settle; crash 3; wipe 3; restart 3; crash 1; campaign 2; deliver 2>3; deliver 3>2",
      line: "becomes the leader of term 2",
      unsaid: ["would be guaranteed"]),
    Case(
      cluster: "nodes=3 classic message=0", lines: "campaign 1; deliver 1>3; crash 3; wipe 3; restart 3; deliver 3>1",
      line: "becomes the leader of term 1",
      said: ["This would be guaranteed if disks never lost"]),
    // What a leader's full tail consists of.
    Case(
      cluster: "nodes=3 classic message=0 uncommitted=10 slow-disks",
      lines: "campaign 1; settle; apply 1 off; propose 1 abcdef; settle; propose 1 gh", line: "drops the proposal",
      said: ["are committed but not applied", "`apply 1 on` resumes it"], unsaid: ["uncommitted"]),
    // A follower's log is sent to nobody.
    Case(
      lines: "campaign 1; settle; snapshot 2; compact 2", line: "compacts its log", said: ["S2 is not the leader"],
      unsaid: ["gets the snapshot from S2"]),
    Case(lines: "campaign 1; settle; snapshot 1; compact 1", line: "compacts its log", said: ["gets the snapshot from S1 instead"]),
    // A change that is refused goes nowhere.
    Case(
      lines: "campaign 1; settle; remove 3; add 3", line: "replaces the membership change",
      said: ["an earlier change may still be pending"]),
    // Why a lease did not hold.
    Case(
      cluster: "nodes=3 classic message=0 checkquorum lease-reads",
      lines: lease
        + "crash 2; crash 3; restart 2; restart 3; campaign 2; deliver all; deliver all; deliver all; deliver all; put 2 k new; "
        + "deliver all; "
        + "deliver all; read 1 k",
      line: "the read is stale", said: ["S3 restarted, forgot the lease and voted for S2"],
      unsaid: ["depends on accurate clocks"]),
    Case(
      cluster: "nodes=3 classic message=0 checkquorum lease-reads",
      lines: lease
        + "tick 10 at 2; tick 10 at 3; campaign 2; deliver all; deliver all; deliver all; deliver all; put 2 k new; deliver all; "
        + "deliver all; "
        + "read 1 k",
      line: "the read is stale", said: ["That depends on accurate clocks"], unsaid: ["forgot the lease"]),
    // What is so already is not altered.
    Case(lines: "heal", line: "nothing happens", said: ["no link is cut or blocked"]),
    Case(cluster: slow, lines: "stall 2 off", line: "nothing happens", said: ["the disk of S2 is not stalled"]),
    Case(lines: "latency 1>2 0", line: "nothing happens", said: ["that link has no extra latency"]),
    Case(lines: "clock 2 100", line: "nothing happens", said: ["the clock of S2 already runs at normal speed"]),
    Case(lines: "latency 1>2 40; latency 1>2 0", line: "latency is back to normal on S1>S2"),
    // A question before an election asks for no vote.
    Case(
      cluster: "nodes=3 classic message=0 prevote",
      lines: "campaign 1; settle; isolate 3; propose 1 x; settle; heal; campaign 3; deliver all; deliver all",
      line: "receives MsgPreVoteResp",
      said: ["pre-vote request"], unsaid: ["'s vote request"]),
  ]

  /// Lines that there must not be.
  static let untold = [
    Case(lines: "campaign 1; settle; remove 3; add 3; settle", line: "already has that membership"),
    Case(lines: "campaign 1; settle; joint add 2 explicit; settle", line: "already has that membership"),
    Case(lines: "campaign 1; settle; learner 3; add 3; settle", line: "already has that membership"),
  ]
}
