/// Answers that have to look at more than the moment: an entry that has no future, a leader whose term is over, a change of the membership that is
/// under way, a handover that only needs its messages.
extension WhyNotEndTests {
  static let standingCases = handovers + oldLeaders + changes

  private static let abandonment = "S2 is elected, but its log lacks 2 ‘x’, which its followers cut"

  private static let handovers = [
    // A leader that hands over needs no campaign, which would leave entries behind.
    Case(
      lines: "campaign 1; settle; propose 1 x; transfer 2", subject: .elect(2),
      said: ["13 MsgApp S1>S2 with what follows from it: S2 is elected"], unsaid: ["campaign 2", "its log lacks"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; propose 1 x; transfer 2", subject: .elect(2), said: ["S1 hands over to it"],
      unsaid: ["campaign 2"]),
    Case(
      lines: "campaign 1; settle; propose 1 x; transfer 2; drop all", subject: .elect(2), isPossible: false,
      said: ["but time does", "S2 is elected, if"], unsaid: ["campaign 2"]),
    // Where only a campaign does it, what it costs is said.
    Case(
      lines: "campaign 1; settle; propose 1 x; drop all; crash 1", subject: .elect(2), said: ["after campaign 2", abandonment]),
    Case(
      cluster: "nodes=5 classic", lines: "campaign 1; settle; propose 1 x; drop all; crash 1", subject: .elect(2), said: [abandonment]),
    Case(lines: "campaign 1; settle; propose 1 x; deliver 1>2 MsgApp", subject: .elect(2), unsaid: ["its log lacks"]),
  ]

  private static let oldLeaders = [
    Case(
      lines: "campaign 1; settle; isolate 1; propose 1 x; propose 1 y; campaign 2; settle; crash 2; heal", subject: .lag(1),
      isPossible: false, said: ["nobody leads but S1, whose term is over (S2 and S3 have seen a higher term than its 1)"],
      unsaid: ["the others follow"]),
    Case(
      lines: "campaign 1; settle; isolate 1; propose 1 x; propose 1 y; campaign 2; settle; crash 2; heal",
      subject: .commit(index: 3, content: nil), isPossible: false, said: ["whose term is over", "in the place of ‘y’"],
      unsaid: ["1 more", "which leads now"]),
    Case(
      lines: "campaign 1; settle; isolate 1; propose 1 x; campaign 2; settle; crash 2; crash 3; heal", subject: .lag(2), isPossible: false,
      said: ["whose term is over"], unsaid: ["differs from S1's log"]),
    Case(
      cluster: "nodes=3 fast", lines: "campaign 1; settle; isolate 1; campaign 2; settle; crash 2; heal", subject: .fastTrack,
      isPossible: false, said: ["whose term is over"], unsaid: ["can vote", "is open"]),
    Case(
      lines: "campaign 1; settle; isolate 1; read 1 k; campaign 2; settle; crash 2", subject: .read(1), isPossible: false,
      said: ["that it still leads, but it does not any more: S2 and S3 have seen a higher term than its 1"]),
    // An old leader that still reaches a quorum leads.
    Case(lines: "campaign 1; settle; propose 1 x; isolate 3; campaign 3", subject: .commit(index: 2, content: nil), unsaid: ["over"]),
    // An entry that an old leader holds is in a log, and has no future there.
    Case(
      lines: "campaign 1; settle; propose 1 x; drop all; crash 1; campaign 2; settle; restart 1", subject: .commit(index: 3, content: nil),
      isPossible: false, said: ["‘x’, which a client proposed in event 14, stands only at 2 in S1's log, which cuts it to follow S2"],
      unsaid: ["in no log"]),
    Case(
      lines: "campaign 1; settle; propose 1 w; propose 1 x; drop all; crash 1; campaign 2; settle; crash 2; restart 1",
      subject: .commit(index: 4, content: nil), isPossible: false,
      said: ["stands only at 3 in S1's log, which will cut it, since another entry is committed at 2"], unsaid: ["in no log"]),
  ]

  private static let changes = [
    Case(
      lines: "campaign 1; settle; add 4", subject: .lag(4),
      said: ["S4 is no member yet, and is sent nothing: +S4 stands at 2, and is not committed yet", "13 MsgApp S1>S2 with what follows"]),
    Case(
      lines: "campaign 1; settle; add 4", subject: .elect(4), isPossible: false,
      said: ["S4 is still no member, and only voters can be elected: +S4 stands at 2"]),
    Case(
      cluster: "nodes=3 classic learners=1", lines: "campaign 1; settle; add 4", subject: .elect(4), isPossible: false,
      said: ["S4 is still a learner, and only voters can be elected: +S4 stands at 2"]),
    Case(
      cluster: "nodes=3 classic slow-disks", lines: "campaign 1; settle; apply 1 off; add 4; settle", subject: .lag(4), isPossible: false,
      said: ["+S4 stands at 2, and S1 has not applied it yet", "apply 1 on lets it go on"]),
    Case(
      lines: "campaign 1; settle; joint add 4 add 5", subject: .lag(5), said: ["+S4, +S5 stands at 2", "has all of S1's log"]),
    Case(
      lines: "campaign 1; settle; propose 1 x; remove 3", subject: .lag(3), isPossible: false,
      said: ["once -S3 at 3 has taken effect, it is no member, and is sent nothing more"]),
    // What a change before an index will ask for is said beside what is asked for now.
    Case(
      lines: "campaign 1; settle; add 4; propose 1 x", subject: .commit(index: 3, content: nil),
      said: ["1 of 2 acknowledgements of 3 (S1), 1 more; once +S4 at 2 has taken effect, it takes 3 of 4"]),
    Case(
      lines: "campaign 1; settle; joint add 4 add 5 explicit; propose 1 x", subject: .commit(index: 3, content: nil),
      said: ["has taken effect, it takes 3 of 5 in the incoming half and 2 of 3 in the outgoing half"]),
    Case(
      lines: "campaign 1; settle; learner 4; propose 1 x", subject: .commit(index: 3, content: nil), unsaid: ["has taken effect"]),
  ]
}
