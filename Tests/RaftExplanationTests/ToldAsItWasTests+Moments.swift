/// What is told of a moment, by what there was in it: the votes that had come, who led, what was written and applied, which rule was off.
extension ToldAsItWasTests {
  private static let uncontended = "campaign 1; settle; propose 2 x; "

  static let moments = [
    // Votes that the leader has, and its own slot, which is none yet.
    Case(
      cluster: "nodes=3 fast slow-disks",
      lines: uncontended
        + "persist 2; deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote; deliver 2>3 MsgFastProp; persist 3; deliver 3>1 MsgFastVote",
      line: "DECIDES 2", said: ["‘x’ has 2 of 2 votes (S1 itself holds ‘x’)", "2 of 3 voters have told S1", "2 ≥ 2"],
      unsaid: ["3 of 3", "because of event 32"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; joint add 4 explicit; settle; propose 2 x; deliver 2>1 MsgFastProp",
      line: "DECIDES 4",
      said: ["S1 itself holds ‘x’", "no vote has come"], unsaid: ["1 of 1"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; joint add 4 explicit; settle; propose 2 x; deliver 2>1 MsgFastProp",
      line: "notes that it holds ‘x’ at 4", said: ["the configuration is joint, so it waits for no votes"], unsaid: ["hears that S1"]),
    // Enough votes that lead to nothing yet.
    Case(
      cluster: "nodes=3 fast",
      lines: uncontended
        + "propose 2 y; deliver 2>1 MsgFastProp 3; deliver 2>1 MsgFastVote nth 2; deliver 2>3 MsgFastProp 3; deliver 3>1 MsgFastVote",
      line: "counts S3's vote at 3", said: ["; 2 has to be decided first", "That is enough, but 2 has to be decided first."]),
    Case(
      cluster: "nodes=3 fast", lines: uncontended + "transfer 3; deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote",
      line: "counts S2's vote at 2",
      said: ["; it hands over to S3, and decides nothing meanwhile"]),
    Case(
      cluster: "nodes=3 fast", lines: uncontended + "deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote", line: "counts S2's vote at 2",
      said: ["2 of 2 to decide"], unsaid: ["That is enough, but", "first"]),
    Case(
      cluster: "nodes=3 fast",
      lines: "campaign 1; settle; contend 2 x 1 y; deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote", line: "counts S2's vote at 2",
      said: ["S1 has placed another value there before, ‘y’"], unsaid: ["to decide", "let it decide"]),
    // A value is stored where nobody can be told.
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; crash 3; restart 3; propose 2 a; deliver 2>3 MsgFastProp",
      line: "finds index 2 free",
      said: ["and tells nobody yet, since it knows no leader", "votes once it has heard from one"], unsaid: ["may count"]),
    // What was committed and applied before, and what cannot be applied yet.
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; propose 2 a; deliver all; deliver all; deliver all; deliver all; deliver all",
      line: "learns from S1 that all up to 2 is committed", said: ["It has applied all up to 2 before", "may also cut it from its log"],
      unsaid: ["may apply them", "So it applies"]),
    Case(
      cluster: "nodes=3 classic slow-disks",
      lines:
        "campaign 1; settle; stall 2 on; propose 1 b; deliver 1>2 MsgApp 2; deliver 1>3 MsgApp 2; persist 1; persist 3; deliver 3>1 MsgAppResp; "
        + "deliver 1>2 MsgApp",
      line: "learns from S1 that all up to 2 is committed", said: ["It applies only what is on its disk, and its log ends at 1 there."],
      unsaid: ["may apply", "So it applies"]),
    Case(
      cluster: "nodes=2 classic slow-disks", lines: "campaign 1; settle; apply 2 off; propose 1 b; settle",
      line: "learns from S1 that all up to 2 is committed", said: ["its application is held up"]),
    Case(
      lines: "campaign 1; settle; propose 1 b; settle", line: "learns from S1 that all up to 2 is committed", said: ["So it applies them."]),
    // Who led when a message was sent, and does no more.
    Case(
      lines: "campaign 1; settle; propose 1 a; crash 1; deliver 1>2 MsgApp 2", line: "gets MsgApp",
      said: ["S1 led term 1 when it sent this: what follows index 1"], unsaid: ["S1 leads"]),
    Case(
      cluster: "nodes=3 fast",
      lines: "campaign 1; settle; contend 2 a 3 b; deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote; crash 1; deliver 1>3 MsgApp",
      line: "gives up ‘b’", said: ["S1, which led term 1, has placed another value"], unsaid: ["which leads", "S1 leads"]),
    // A copy, which brings nothing.
    Case(
      lines: "campaign 1; settle; propose 1 a; duplicate 1>2 MsgApp 2; deliver 1>2 MsgApp 2; deliver 1>2 MsgApp 2",
      line: "has 2 from S1 already",
      said: ["so nothing changes", "which the network has doubled"], unsaid: ["accepts", "So it takes"]),
    // Orders that have no object.
    Case(
      lines: "campaign 1; settle; forget-leader 1", line: "has nobody to forget", said: ["A leader follows nobody"],
      unsaid: ["nothing to win", "leadership transfer"]),
    Case(lines: "campaign 1; settle; campaign 1", line: "has nothing to do", unsaid: ["leadership transfer"]),
    Case(
      lines: "campaign 1; settle; transfer 1", line: "is the leader already", said: ["S1 leads already, so nobody has to take over."],
      unsaid: ["the node"]),
    // What a rule that is off does not hold back.
    Case(
      cluster: "nodes=3 classic slow-disks break=acknowledgementBeforeDurable",
      lines: "campaign 1; persist 1; deliver 1>2 MsgVote; persist 2; deliver 2>1 MsgVoteResp; persist 1; deliver 1>2 MsgApp",
      line: "holds the no-op at index 1 in memory", said: ["So this is not certain: until that is on its disk"],
      unsaid: ["so does what it promises"]),
    // Each thing is told by the event in which it was, but for the one that is told of.
    Case(
      lines: "campaign 1; settle; propose 1 a; settle; crash 2; wipe 2", line: "S2's disk came back empty;", unsaid: ["(event"]),
    Case(
      lines: "campaign 1; settle; backup 2; propose 1 a; settle; crash 2; rollback 2",
      line: "S2's disk came back as it had been in event 14;",
      unsaid: ["earlier"]),
    // Snapshots that nobody has asked for.
    Case(
      lines: "campaign 1; settle; snapshot 1; compact 1; add 4; settle", line: "has a new snapshot of all up to 2",
      said: ["since its members have changed", "takes none in which it is no member"]),
    // What a value is kept for, and one that has come in the leader's log before.
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; contend 2 x 3 y; deliver 3>2 MsgFastProp",
      line: "votes for ‘x’, which it keeps at 2, and does not take ‘y’"),
    Case(
      cluster: "nodes=3 fast",
      lines: uncontended + "deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote; deliver 1>3 MsgApp 2; deliver 2>3 MsgFastProp",
      line: "has ‘x’ at 2 already", said: ["So this proposal comes late"], unsaid: ["is not taken", "does not store"]),
    Case(
      cluster: "nodes=3 fast",
      lines: "campaign 1; settle; contend 2 x 3 y; deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote; deliver 3>1 MsgFastProp",
      line: "does not store ‘y’ at 2", said: ["its leader has placed ‘x’ there"]),
    // Why a message is lost, and what makes up for that.
    Case(
      lines: "campaign 1; settle; transfer 3; crash 3; tick 2", line: "MsgTimeoutNow",
      said: ["S3 is down", "It is not sent again: where S3 is not elected within an election timeout"], unsaid: ["Networks may"]),
    Case(
      lines: "campaign 1; settle; isolate 3; tick 3", line: "MsgHeartbeat", said: ["No message passes this link now."],
      unsaid: ["Networks may"]),
    Case(lines: "campaign 1; drop all", line: "MsgVote", said: ["Networks may lose any message.", "begins another election"]),
    // Changes of the membership as sentences name them.
    Case(lines: "campaign 1; settle; remove 3", line: "appends the membership change -S3"),
    Case(lines: "campaign 1; settle; learner 2", line: "appends the membership change ‘S2 as a learner’"),
  ]
}
