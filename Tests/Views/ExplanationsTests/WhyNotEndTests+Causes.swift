/// Test cases in which the answer must name a cause that the quorum counts alone do not show.
extension WhyNotEndTests {
  private static let settled = "campaign 1; settle; "

  static let causeCases = [
    // Shrunk from classic seed 552: the append that lets S2 win overwrites an entry that only S2 has.
    Case(
      lines: "campaign 2; settle; propose 2 x; drop all; campaign 1; deliver 1>2; drop 2>1; deliver 1>3; deliver 3>1; deliver 1>3; crash 1",
      subject: .elect(2), present: ["S2 is elected. S2 does not have ‘x’ at index 2"]),
    Case(
      lines: settled + "propose 1 a; deliver all; drop all", subject: .commit(index: 2, content: nil),
      present: ["S2 has stored index 2, but its acknowledgement has not reached S1"]),
    Case(
      cluster: "nodes=5 fast", lines: settled + "propose 2 x; deliver all MsgFastProp; drop 3>1 MsgFastVote",
      subject: .commit(index: 2, content: nil), present: ["S3 has stored a value at index 2, but its vote has not reached S1"]),
    Case(
      lines: settled + "crash 1", subject: .lag(2),
      present: ["There is no leader. S1, which led term 1, is down."], absent: ["has not caught up"]),
    Case(
      lines: settled + "propose 1 a; deliver all; deliver all; drop all", subject: .lag(2),
      present: ["It does not know yet that index 2 is committed"]),
    Case(
      lines: settled + "crash 3; propose 1 a; settle; compact 1; drop all; restart 3", subject: .lag(3), present: ["S3 needs a snapshot"]),
    Case(
      cluster: "nodes=3 classic learners=1", lines: settled + "crash 2; crash 3; propose 1 x; deliver 1>4; deliver 4>1",
      subject: .commit(index: 2, content: nil), present: ["S4 has acknowledged index 2, but is a learner"]),
    Case(
      lines: settled + "propose 1 x; deliver all; deliver 2>1; crash 1; drop all", subject: .commit(index: 2, content: nil),
      present: ["No running node knows of that commit."]),
    Case(
      cluster: "nodes=3 classic uncommitted=4", lines: settled + "propose 1 aaaa; propose 1 bbbb", subject: .commit(index: 3, content: nil),
      present: ["its uncommitted entries have reached their limit", "`propose 1 bbbb`"]),
    Case(
      lines: settled + "propose 2 a; drop all", subject: .commit(index: 2, content: nil),
      present: ["Run `propose 2 a` and `step 4`. Then ‘a’ commits at index 2."]),
    // Another node's pending fast proposal does not keep a lost proposal alive.
    Case(
      cluster: "nodes=3 fast", lines: settled + "propose 2 a; drop all; fast off; propose 3 b; drop all; crash 3; restart 3; crash 1",
      subject: .commit(index: 2, content: nil), present: ["is lost: "]),
    Case(cluster: "nodes=3 fast yields", lines: settled, subject: .fastTrack, present: ["a node's first proposal goes through the leader"]),
    Case(
      cluster: "nodes=3 fast", lines: settled + "contend 1 y 2 x", subject: .commit(index: 2, content: nil), absent: ["Fast votes"]),
    Case(
      lines: settled + "propose 1 a; drop 1>2; deliver 1>3; propose 1 b; drop 1>2", subject: .elect(2),
      present: ["S3 has a more up-to-date log: it ends at index 2"], absent: ["because by then"]),
    // The deposed leader still has the fast track open.
    Case(
      cluster: "nodes=3 fast", lines: settled + "campaign 2; deliver 2>3", subject: .fastTrack,
      present: ["The fast track cannot open without a current leader. S1 is a stale leader"], absent: ["closed"]),
    // A voter that crashes right after persisting its vote never sends the response.
    Case(lines: settled + "crash 3 after write", subject: .elect(2), present: ["S3 is set to crash"], absent: ["S3 would grant"]),
    Case(
      lines: settled + "propose 1 a; deliver all; deliver all; drop all; campaign 3; drop all", subject: .lag(3),
      present: ["S3 is in term 2, which is later than term 1"]),
  ]
}
