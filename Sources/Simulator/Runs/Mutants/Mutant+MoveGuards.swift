import Raft
import Simulation

extension Mutant {
  /// The guards of rule E10.
  static let moveGuards: [Mutant] = [
    Mutant(
      rule: "E10.1", .movedEntryRecovered, nodes: 5, "a moved entry is kept, reported and recovered like any other",
      "one leader recovers the proposal, and the next its moved entry"),
    Mutant(
      rule: "E10.4", .movedTwice, nodes: 3, "the leader moves a proposal each time that it arrives",
      "a retransmitted proposal commits twice"),
    Mutant(
      rule: "E10.4", .laterLeaderMoves, nodes: 3, "a leader moves a proposal from an earlier term",
      "the proposer hands it over too, and it commits twice"),
    Mutant(
      rule: "E10.5", .handoverFollowsLostIndex, nodes: 3, "a proposer hands over as soon as another value commits at its index",
      "both the moved entry and the handover commit"),
    Mutant(
      rule: "E10.5", .handoverFollowsNewTerm, nodes: 3, "a proposer hands over in a new term, before an entry of that term commits",
      "the new leader commits both the moved entry and the handover"),
    Mutant(
      rule: "E10.2", .movesOfferedWithoutQuorum, nodes: 4, verdict: .robustnessOnly,
      "a leader offers moves before a fast quorum has answered it", "proposals use the fast track although their votes cannot commit them"),
    Mutant(
      rule: "E10.2", .movesOfferedDespiteObjection, nodes: 5, verdict: .robustnessOnly,
      "a leader offers moves although a member has answered without the setting",
      "that member, if it is of an older release, recovers a moved entry"),
    Mutant(
      rule: "E10.2", .silenceAllowsMoves, nodes: 4, verdict: .robustnessOnly,
      "with rules=0.11, a leader presumes that a silent member allows moves",
      "an older release without bounded proposals recovers a moved entry"),
  ]
}
