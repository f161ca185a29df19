/// Test cases for explanations that depend on the state of the cluster at the time of the event, such as its votes, leader, writes,
/// applied entries and disabled rules.
extension EventContextTests {
  private static let uncontended = "campaign 1; settle; propose 2 x; "

  static let moments = [
    // The leader's own self-approved entry does not count as a vote until the leader has chosen a value.
    Case(
      cluster: "nodes=3 fast slow-disks",
      lines: uncontended
        + "persist 2; deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote; deliver 2>3 MsgFastProp; persist 3; deliver 3>1 MsgFastVote",
      line: "puts ‘x’ at index 2", present: ["2 of 3 voters have voted, enough to choose", "and S1's own vote goes to ‘x’", "2 ≥ 2"],
      absent: ["3 of 3", "because of event 32"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; joint add 4 explicit; settle; propose 2 x; deliver 2>1 MsgFastProp",
      line: "puts ‘x’ at index 4",
      present: ["S1's own vote goes to ‘x’"], absent: ["1 of 1"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; joint add 4 explicit; settle; propose 2 x; deliver 2>1 MsgFastProp",
      line: "notes that it has ‘x’ at index 4", present: ["the configuration is joint, so it does not wait for votes"],
      absent: ["learns that S1"]),
    // The leader has enough votes, but cannot act on them yet.
    Case(
      cluster: "nodes=3 fast",
      lines: uncontended
        + "propose 2 y; deliver 2>1 MsgFastProp 3; deliver 2>1 MsgFastVote nth 2; deliver 2>3 MsgFastProp 3; deliver 3>1 MsgFastVote",
      line: "counts S3's vote for ‘y’ at index 3",
      present: ["; index 2 has to be decided first", "That is enough, but index 2 has to be decided first."]),
    Case(
      cluster: "nodes=3 fast", lines: uncontended + "transfer 3; deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote",
      line: "counts S2's vote for ‘x’ at index 2",
      present: ["; it cannot decide while it is transferring leadership to S3"]),
    Case(
      cluster: "nodes=3 fast", lines: uncontended + "deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote",
      line: "counts S2's vote for ‘x’ at index 2",
      present: ["2 of 2 to choose"], absent: ["That is enough, but", "first"]),
    Case(
      cluster: "nodes=3 fast",
      lines: "campaign 1; settle; contend 2 x 1 y; deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote",
      line: "counts S2's vote for ‘x’ at index 2",
      present: ["S1 has already put ‘y’ at that index"], absent: ["to choose"]),
    // A node that stores a value without knowing the leader.
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; crash 3; restart 3; propose 2 a; deliver 2>3 MsgFastProp",
      line: "self-approves ‘a’ at index 2",
      present: ["but cannot vote until it learns who the leader is"], absent: ["votes for it"]),
    // A node learns of a commit, but has already applied the entries or cannot apply them yet.
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; propose 2 a; deliver all; deliver all; deliver all; deliver all; deliver all",
      line: "learns from S1 that the log is committed up to index 2",
      present: [" had already applied the entries up to index 2"],
      absent: ["can now apply"]),
    Case(
      cluster: "nodes=3 classic slow-disks",
      lines:
        "campaign 1; settle; stall 2 on; propose 1 b; deliver 1>2 MsgApp 2; deliver 1>3 MsgApp 2; persist 1; persist 3; "
        + "deliver 3>1 MsgAppResp; "
        + "deliver 1>2 MsgApp",
      line: "learns from S1 that the log is committed up to index 2",
      present: [" applies only entries that are on disk, and its log on disk ends at index 1."],
      absent: ["can now apply"]),
    Case(
      cluster: "nodes=2 classic slow-disks", lines: "campaign 1; settle; apply 2 off; propose 1 b; settle",
      line: "learns from S1 that the log is committed up to index 2", present: ["S2 has stopped applying entries"]),
    Case(
      lines: "campaign 1; settle; propose 1 b; settle", line: "learns from S1 that the log is committed up to index 2",
      present: [" can now apply the committed entries."]),
    // A sender that is no longer the leader.
    Case(
      lines: "campaign 1; settle; propose 1 a; crash 1; deliver 1>2 MsgApp 2", line: "receives MsgApp",
      present: ["S1 was the leader of term 1 when it sent this. This append starts at index 2"], absent: ["S1 is the leader"]),
    Case(
      cluster: "nodes=3 fast",
      lines: "campaign 1; settle; contend 2 a 3 b; deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote; crash 1; deliver 1>3 MsgApp",
      line: "discards its self-approved ‘b’", present: ["S1, the former leader of term 1, has chosen another value"],
      absent: [", the leader,", "S1 is the leader"]),
    // A duplicate append.
    Case(
      lines: "campaign 1; settle; propose 1 a; duplicate 1>2 MsgApp 2; deliver 1>2 MsgApp 2; deliver 1>2 MsgApp 2",
      line: "already has the entry that S1 sent for index 2",
      present: ["The log does not change", "which the network duplicated"], absent: ["accepts"]),
    // Commands that do not apply to a leader.
    Case(
      lines: "campaign 1; settle; forget-leader 1", line: "has no leader to forget", present: ["it is the leader of term 1 itself"],
      absent: ["does not campaign", "leadership transfer"]),
    Case(lines: "campaign 1; settle; campaign 1", line: "does not campaign", present: ["it is already the leader of term 1"]),
    Case(
      lines: "campaign 1; settle; transfer 1", line: "is already the leader", present: ["so there is nothing to transfer"],
      absent: ["the node"]),
    // If a mutant lets a node reply before its write is durable, the explanation must not say that replies wait for the write.
    Case(
      cluster: "nodes=3 classic slow-disks break=acknowledgementBeforeDurable",
      lines: "campaign 1; persist 1; deliver 1>2 MsgVote; persist 2; deliver 2>1 MsgVoteResp; persist 1; deliver 1>2 MsgApp",
      line: "queues a disk write of the no-op at index 1",
      present: ["This run has an injected bug"],
      absent: ["have to wait"]),
    // An explanation cites an event number only when it refers to a different event.
    Case(
      lines: "campaign 1; settle; propose 1 a; settle; crash 2; wipe 2", line: "S2's disk came back empty;", absent: ["(see event"]),
    Case(
      lines: "campaign 1; settle; backup 2; propose 1 a; settle; crash 2; rollback 2",
      line: "S2's disk was rolled back to its state at event 14;",
      absent: ["earlier"]),
    // Automatic snapshots.
    Case(
      lines: "campaign 1; settle; snapshot 1; compact 1; add 4; settle", line: "takes a new snapshot at index 2",
      present: ["because the membership has changed", "may reject one that does not list it as a member"]),
    // Proposals for an index that is already taken.
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; contend 2 x 3 y; deliver 3>2 MsgFastProp",
      line: "rejects ‘y’: it already has ‘x’ at index 2, so it votes for ‘x’"),
    Case(
      cluster: "nodes=3 fast",
      lines: uncontended + "deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote; deliver 1>3 MsgApp 2; deliver 2>3 MsgFastProp",
      line: "already has ‘x’ at index 2", present: ["from the leader"], absent: ["is rejected", "rejects"]),
    Case(
      cluster: "nodes=3 fast",
      lines: "campaign 1; settle; contend 2 x 3 y; deliver 2>1 MsgFastProp; deliver 2>1 MsgFastVote; deliver 3>1 MsgFastProp",
      line: "rejects ‘y’ for index 2", present: ["its log already has ‘x’ there"]),
    // Why a message is lost, and how the protocol recovers.
    Case(
      lines: "campaign 1; settle; transfer 3; crash 3; tick 2", line: "MsgTimeoutNow",
      present: ["S3 was down", "The message is not resent. If S3 does not take over within an election timeout"]),
    Case(
      lines: "campaign 1; settle; isolate 3; tick 3", line: "MsgHeartbeat",
      present: ["is lost: the link is cut"]),
    Case(lines: "campaign 1; drop all", line: "MsgVote", present: ["starts another election"]),
    // Membership changes are described by what they do.
    Case(lines: "campaign 1; settle; remove 3", line: "appends the membership change ‘remove S3’"),
    Case(lines: "campaign 1; settle; learner 2", line: "appends the membership change ‘make S2 a learner’"),
  ]
}
