import Raft
import Simulation

extension Mutant {
  /// Mutants that have an effect only with direct commits.
  static let directGuards: [Mutant] = [
    Mutant(
      rule: "E6.2", .leaderAppendAcknowledges, nodes: 3, "a proposer counts the leader's append as the leader's acknowledgement",
      "the leader crashes before its write, and a committed entry is lost"),
    Mutant(
      rule: "E6.3", .votesCountAsAcknowledgements, nodes: 3, "a proposer counts votes toward the classic quorum",
      "too few nodes hold the entry for the next leader to recover it"),
    Mutant(
      rule: "E6.3", .directCommitOutOfOrder, nodes: 3, "a proposer commits an index by votes before the earlier ones",
      "the next leader lacks an earlier entry that the proposer has applied"),
    Mutant(
      rule: "E6.3", .votesCommitWithoutEntry, nodes: 4, "a proposer commits an index by votes without the leader's entry",
      "the leader appends another value there, which the proposer takes for committed"),
    Mutant(
      rule: "E6.1", .releasesWhileClosed, nodes: 4, "the leader allows direct commits while the fast track is closed",
      "a leader that the old configuration elects misses a committed value"),
    Mutant(
      rule: "E6.3", .countsWithLaggingConfiguration, nodes: 3, "a proposer counts before it has applied a membership change",
      "a quorum of the old configuration commits an entry that the new one loses"),
    Mutant(
      rule: "E6.4", .readsIgnoreRelease, nodes: 3, "the leader serves reads at its own commit index despite direct commits",
      "a read misses a write that a follower has already acknowledged"),
    Mutant(
      rule: "E6.5", .ownSlotUnwritten, nodes: 4, "a proposer keeps its proposal in a slot that it does not write",
      "it votes for the slot and crashes, and the next leader gets too few reports"),
    Mutant(
      rule: "E6.5", .proposerCountedTwice, nodes: 5, "a proposer counts both its vote and its acknowledgement",
      "too few nodes hold the entry for the next leader to recover it"),
    Mutant(
      rule: "E7.1", .votesNeverExpire, nodes: 3, verdict: .livenessOnly, "the leader keeps the votes for an undecided index forever",
      "an expired write is applied when the leader's log has room again"),
    Mutant(
      rule: "E7.2", .handoversNotHeld, nodes: 3, verdict: .livenessOnly, "a handover is dropped during a leadership transfer",
      "a proposal that classic Raft commits is lost"),
    Mutant(
      rule: "E7.3", .compactionEndsProposal, nodes: 3, verdict: .livenessOnly, "one compacted log makes a proposal's outcome unknown",
      "a proposal that classic Raft commits is lost"),
    Mutant(
      rule: "E7.3", .compactedProposalCalledLost, nodes: 3, "the leader reports every proposal for a compacted index as lost",
      "a committed value is handed over, and commits twice"),
  ]
}
