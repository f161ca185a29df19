/// What an event means by what was so around it.
extension ToldAsItWasTests {
  private static let slow = "nodes=3 classic message=0 slow-disks"
  private static let lying = "campaign 1; settle; lie 2; propose 1 x; deliver 1>2 MsgApp; persist 2"
  private static let lease = "campaign 1; settle; put 1 k old; settle; isolate 1; "

  static let circumstances = [
    // Ticks, and messages that are answered.
    Case(
      lines: "campaign 1; settle; tick 1", line: "all clocks tick",
      said: ["S1 sends MsgHeartbeat to S2 and S3. A leader does so every tick"], unsaid: ["run out", "no message"]),
    Case(lines: "tick 1", line: "all clocks tick", said: ["Nobody starts an election by it, and no message is sent."]),
    Case(
      lines: "campaign 1; settle; tick 1; deliver 1>2", line: "gets MsgHeartbeat",
      said: ["waits a whole election timeout again", "S2 sends MsgHeartbeatResp to S1."], unsaid: ["Nothing else came of it"]),
    // Who has no vote starts no election.
    Case(
      cluster: "nodes=3 classic learners=1", lines: "campaign 1; settle; crash 4; restart 4", line: "RESTARTS",
      said: ["It starts no election: it is a learner."], unsaid: ["timeout"]),
    Case(
      lines: "campaign 1; settle; remove 3; settle; crash 3; restart 3", line: "RESTARTS",
      said: ["It starts no election: as far as it knows it is no member."], unsaid: ["timeout"]),
    Case(
      lines: "campaign 1; settle; joint add 4 remove 3 explicit; settle; crash 3; restart 3", line: "RESTARTS",
      said: ["If it hears from none for an election timeout, it starts an election."]),
    Case(
      cluster: "nodes=3 classic learners=1", lines: "campaign 1; settle; tick 1; deliver 1>4", line: "gets MsgHeartbeat",
      said: ["S4 is a learner, and never starts an election."], unsaid: ["waits a whole"]),
    // Who has been made a voter and does not know it.
    Case(
      cluster: "nodes=3 classic message=0 learners=1",
      lines: "campaign 1; settle; isolate 4; add 4; deliver all; deliver all; deliver all; campaign 4", line: "starts no election",
      said: ["it is a voter for S1, but has not applied that change yet"], unsaid: ["nobody would count"]),
    Case(
      lines: "campaign 1; settle; add 4; isolate 4; settle; campaign 4", line: "starts no election",
      said: ["it is a voter for S1, but has not applied that change yet"], unsaid: ["Nobody would count"]),
    // Who has a successor and does not know it.
    Case(
      lines: "campaign 1; settle; isolate 1; campaign 2; settle; campaign 1", line: "starts no election",
      said: ["has not heard that S2 was elected in term 2", "takes itself for the leader"], unsaid: ["nobody has deposed"]),
    Case(
      lines: "campaign 1; settle; isolate 1; campaign 2; settle; crash 2; campaign 1", line: "starts no election",
      said: ["has not heard that S2 was elected in term 2"]),
    Case(
      lines: "campaign 1; settle; isolate 1; campaign 2; settle; propose 1 x", line: "appends ‘x’",
      said: ["S2 has been elected in term 2 since, and S1 has not heard of that yet."], unsaid: ["It is committed once"]),
    Case(
      lines: "campaign 1; settle; isolate 1; campaign 2; settle; transfer 3 from 1", line: "begins to hand leadership over",
      said: ["S2 has been elected in term 2 since, and S1 has not heard of that yet."]),
    // Who applies a change need not lead.
    Case(
      cluster: "nodes=1 classic learners=1", lines: "campaign 1; settle; remove 1; settle", line: "keeps its members",
      said: ["S2 keeps its members", "leave the membership as it is. To end"], unsaid: ["leads on"]),
    // Answers to leaders of old terms.
    Case(
      cluster: "nodes=3 classic message=0 checkquorum", lines: "campaign 1; settle; remove 3; deliver all; campaign 3; settle",
      line: "ignores MsgApp from S1", said: ["S3 is no member for S1, which takes no answer from it and carries on"],
      unsaid: ["stops leading"]),
    Case(
      cluster: "nodes=3 classic message=0 prevote",
      lines: "campaign 1; settle; isolate 1; campaign 2; settle; heal; tick; deliver 1>2 MsgHeartbeat",
      line: "ignores MsgHeartbeat from S1",
      said: ["The answer tells S1 of the newer term, so that it stops leading."]),
    Case(
      cluster: "nodes=3 classic message=0 prevote",
      lines: "campaign 1; settle; tick 1; campaign 2; deliver all MsgPreVote; deliver all MsgPreVoteResp; deliver 2>3 MsgVote; crash 1; "
        + "deliver 1>3 MsgHeartbeat",
      line: "ignores MsgHeartbeat from S1", said: ["but S1 is down"], unsaid: ["stops leading"]),
    Case(
      cluster: "nodes=4 classic message=0", lines: "campaign 1; settle; remove 1; settle",
      line: "does not need the answer: it leads term 1 no more",
      said: ["S1 leads no more"], unsaid: ["does not lead"]),
    // To forget a leader where there is no lease, and where there is one.
    Case(
      lines: "campaign 1; settle; forget-leader 2", line: "forgets that S1 leads",
      said: ["It only forgets where to send proposals and reads"], unsaid: ["lease ran", "may vote"]),
    Case(
      cluster: "nodes=3 classic checkquorum", lines: "campaign 1; settle; tick 3; forget-leader 2", line: "forgets that S1 leads",
      said: ["may vote for another", "as long as S1's lease ran, for "]),
    Case(
      cluster: "nodes=3 classic checkquorum learners=1", lines: "campaign 1; settle; forget-leader 4", line: "forgets that S1 leads",
      said: ["S4 has no vote."], unsaid: ["may vote"]),
    Case(
      lines: "campaign 1; settle; forget-leader 2; read 2 k", line: "drops it", said: ["S2 knows none in term 1"],
      unsaid: ["heard of none", "election"]),
    Case(
      lines: "campaign 1; settle; crash 3; restart 3", line: "is a follower in term 1", said: ["who leads stands on no disk"],
      unsaid: ["heard of no leader"]),
    // Writes: who counts itself, and what a disk only says.
    Case(
      cluster: slow, lines: "campaign 1; settle; propose 1 x; deliver 1>2 MsgApp; persist 2", line: "has written ‘x’ at index 2",
      said: ["outlives a crash. So what waited for it leaves: MsgAppResp"], unsaid: ["count"]),
    Case(
      cluster: slow, lines: "campaign 1; settle; propose 1 x; persist 1", line: "has written ‘x’ at index 2",
      said: ["S1 leads, and counts itself among those that have all up to 2."]),
    Case(cluster: slow, lines: "campaign 1; persist 1", line: "has written its vote", said: ["S1 counts its own vote now."]),
    Case(
      cluster: slow, lines: lying, line: "has a disk that only pretends to have written ‘x’ at index 2",
      said: ["the next crash takes that back"],
      unsaid: ["is on S2's disk", "outlives"]),
    Case(
      cluster: slow, lines: lying + "; deliver 2>1 MsgAppResp; persist 1", line: "COMMITS 2",
      said: ["This would be certain if disks kept", "S2's disk had not written"]),
    Case(
      cluster: slow, lines: lying + "; crash 2; restart 2; drop all; campaign 3; settle; propose 3 y; deliver 3>2 MsgApp; persist 2",
      line: "has written ‘y’ at index 3",
      said: ["outlives a crash"]),
    // A disk that has lost an entry has lost no vote, and one that has lost a vote has lost it in that term only.
    Case(
      cluster: "nodes=3 classic message=0",
      lines: "campaign 1; settle; lie 3; propose 1 x; deliver 1>3; crash 3; restart 3; crash 1; campaign 2; deliver 2>3; deliver 3>2",
      line: "BECOMES LEADER", said: ["A quorum granted S2 its vote in term 2"], unsaid: ["would be certain"]),
    Case(
      cluster: "nodes=3 classic message=0",
      lines: "campaign 1; settle; crash 3; wipe 3; restart 3; crash 1; campaign 2; deliver 2>3; deliver 3>2",
      line: "BECOMES LEADER of term 2",
      unsaid: ["would be certain"]),
    Case(
      cluster: "nodes=3 classic message=0", lines: "campaign 1; deliver 1>3; crash 3; wipe 3; restart 3; deliver 3>1",
      line: "BECOMES LEADER of term 1",
      said: ["This would be certain if disks kept"]),
    // What a leader's full tail consists of.
    Case(
      cluster: "nodes=3 classic message=0 uncommitted=10 slow-disks",
      lines: "campaign 1; settle; apply 1 off; propose 1 abcdef; settle; propose 1 gh", line: "drops the proposal",
      said: ["that are committed but not applied", "apply 1 on lets it continue"], unsaid: ["uncommitted"]),
    // A follower's log is sent to nobody.
    Case(
      lines: "campaign 1; settle; snapshot 2; compact 2", line: "cuts its log", said: ["S2 does not lead"],
      unsaid: ["gets the snapshot from S2"]),
    Case(lines: "campaign 1; settle; snapshot 1; compact 1", line: "cuts its log", said: ["gets the snapshot from S1 instead"]),
    // A change that is refused goes nowhere.
    Case(
      lines: "campaign 1; settle; remove 3; add 3", line: "puts an empty entry",
      said: ["an earlier change, at 2 or before, may not be applied yet"]),
    // Why a lease did not hold.
    Case(
      cluster: "nodes=3 classic message=0 checkquorum lease-reads",
      lines: lease
        + "crash 2; crash 3; restart 2; restart 3; campaign 2; deliver all; deliver all; deliver all; deliver all; put 2 k new; deliver all; "
        + "deliver all; read 1 k",
      line: "the answer is of the past", said: ["S3 had been restarted, did not know of it any more, and voted for S2"],
      unsaid: ["rests on clocks"]),
    Case(
      cluster: "nodes=3 classic message=0 checkquorum lease-reads",
      lines: lease
        + "tick 10 at 2; tick 10 at 3; campaign 2; deliver all; deliver all; deliver all; deliver all; put 2 k new; deliver all; deliver all; "
        + "read 1 k",
      line: "the answer is of the past", said: ["That rests on clocks"], unsaid: ["had been restarted"]),
    // What is so already is not altered.
    Case(lines: "heal", line: "nothing happens", said: ["all links let everything pass already"]),
    Case(cluster: slow, lines: "stall 2 off", line: "nothing happens", said: ["the disk of S2 is not stalled"]),
    Case(lines: "latency 1>2 0", line: "nothing happens", said: ["no message is slower there"]),
    Case(lines: "clock 2 100", line: "nothing happens", said: ["the clock of S2 is right already"]),
    Case(lines: "latency 1>2 40; latency 1>2 0", line: "S1>S2: a message takes no longer than it did at first"),
    // A question before an election asks for no vote.
    Case(
      cluster: "nodes=3 classic message=0 prevote",
      lines: "campaign 1; settle; isolate 3; propose 1 x; settle; heal; campaign 3; deliver all; deliver all", line: "gets MsgPreVoteResp",
      said: ["which asked how S"], unsaid: ["asked for its vote"]),
  ]

  /// Lines that there must not be.
  static let untold = [
    Case(lines: "campaign 1; settle; remove 3; add 3; settle", line: "has its members that way already"),
    Case(lines: "campaign 1; settle; joint add 2 explicit; settle", line: "has its members that way already"),
    Case(lines: "campaign 1; settle; learner 3; add 3; settle", line: "has its members that way already"),
  ]
}
