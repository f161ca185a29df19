/// Test cases in which the answer must look ahead: entries that will be overwritten, deposed leaders, membership changes and transfers.
extension WhyNotEndTests {
  static let lookaheadCases = handovers + oldLeaders + changes

  private static let abandonment = "S2 is elected. S2 does not have ‘x’ at index 2, and could overwrite it"

  private static let handovers = [
    // The "why not" answer prefers a leadership transfer to a campaign, because a campaign could overwrite entries.
    Case(
      lines: "campaign 1; settle; propose 1 x; transfer 2", subject: .elect(2),
      present: ["Waiting is enough"], absent: ["campaign 2", "could overwrite"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; propose 1 x; transfer 2", subject: .elect(2),
      present: ["S1 is transferring leadership to S2"],
      absent: ["campaign 2"]),
    Case(
      lines: "campaign 1; settle; propose 1 x; transfer 2; drop all", subject: .elect(2),
      present: ["Waiting is enough.", "Then S2 is elected."], absent: ["campaign 2"]),
    // If the node must start an election to become leader, the "why not" answer warns about entries that it lacks and could overwrite.
    Case(
      lines: "campaign 1; settle; propose 1 x; drop all; crash 1", subject: .elect(2), present: ["After `campaign 2`", abandonment]),
    Case(
      cluster: "nodes=5 classic", lines: "campaign 1; settle; propose 1 x; drop all; crash 1", subject: .elect(2), present: [abandonment]),
    Case(lines: "campaign 1; settle; propose 1 x; deliver 1>2 MsgApp", subject: .elect(2), absent: ["could overwrite"]),
  ]

  private static let oldLeaders = [
    Case(
      lines: "campaign 1; settle; isolate 1; propose 1 x; propose 1 y; campaign 2; settle; crash 2; heal", subject: .lag(1),
      present: ["is a stale leader, because S2 and S3 have moved past term 1"],
      absent: ["is the leader"]),
    Case(
      lines: "campaign 1; settle; isolate 1; propose 1 x; propose 1 y; campaign 2; settle; crash 2; heal",
      subject: .commit(index: 3, content: nil), present: ["is a stale leader", "instead of ‘y’"],
      absent: ["needed", "The leader,"]),
    Case(
      lines: "campaign 1; settle; isolate 1; propose 1 x; campaign 2; settle; crash 2; crash 3; heal", subject: .lag(2),
      present: ["is a stale leader"], absent: ["conflict"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; isolate 1; campaign 2; settle; crash 2; heal", subject: .fastTrack,
      present: ["is a stale leader"], absent: ["missed the fast track", "is open"]),
    Case(
      lines: "campaign 1; settle; isolate 1; read 1 k; campaign 2; settle; crash 2", subject: .read(1),
      present: ["needs a quorum to confirm that it is still the leader", "S2 and S3 have moved past term 1"]),
    // A leader that can still reach a quorum is treated as the leader, even if an isolated node has a higher term.
    Case(
      lines: "campaign 1; settle; propose 1 x; isolate 3; campaign 3", subject: .commit(index: 2, content: nil), absent: ["stale leader"]
    ),
    // An entry in a deposed leader's log cannot commit.
    Case(
      lines: "campaign 1; settle; propose 1 x; drop all; crash 1; campaign 2; settle; restart 1", subject: .commit(index: 3, content: nil),
      present: ["‘x’, proposed in event 14, is lost: index 2 went to S2's no-op"],
      absent: ["in no log"]),
    Case(
      lines: "campaign 1; settle; propose 1 w; propose 1 x; drop all; crash 1; campaign 2; settle; crash 2; restart 1",
      subject: .commit(index: 4, content: nil),
      present: ["S2, which led term 2, is down"], absent: ["in no log"]),
  ]

  private static let changes = [
    Case(
      lines: "campaign 1; settle; add 4", subject: .lag(4),
      present: [
        "S4 is not a member of S1's configuration. Index 2, the membership change ‘add S4’, is not committed yet",
        "Waiting is enough",
      ]),
    Case(
      lines: "campaign 1; settle; add 4", subject: .elect(4),
      present: ["is not a member of the cluster", "Index 2, the membership change ‘add S4’"]),
    Case(
      cluster: "nodes=3 classic learners=1", lines: "campaign 1; settle; add 4", subject: .elect(4),
      present: ["is a learner, and only voters can be elected", "Index 2, the membership change ‘add S4’"]),
    Case(
      cluster: "nodes=3 classic slow-disks", lines: "campaign 1; settle; apply 1 off; add 4; settle", subject: .lag(4),
      present: ["is committed, but S1 has not applied it yet", "`apply 1 on`"]),
    Case(
      lines: "campaign 1; settle; joint add 4 add 5", subject: .lag(5),
      present: ["the membership change ‘add S4, add S5’", "S5 catches up"]),
    Case(
      lines: "campaign 1; settle; propose 1 x; remove 3", subject: .lag(3),
      present: ["Index 3, the membership change ‘remove S3’, is not committed yet"]),
    // A pending membership change at a lower index alters the quorum, and the answer must say so.
    Case(
      lines: "campaign 1; settle; add 4; propose 1 x", subject: .commit(index: 3, content: nil),
      present: ["1 of the 2 needed (S1)", "the membership change ‘add S4’, is not committed yet"]),
    Case(
      lines: "campaign 1; settle; joint add 4 add 5 explicit; propose 1 x", subject: .commit(index: 3, content: nil),
      present: ["the membership change ‘add S4, add S5’, is not committed yet"]),
    Case(
      lines: "campaign 1; settle; learner 4; propose 1 x", subject: .commit(index: 3, content: nil), absent: ["the membership change"]),
  ]
}
