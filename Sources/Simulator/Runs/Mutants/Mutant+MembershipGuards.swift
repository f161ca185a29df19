import Raft
import Simulation

extension Mutant {
  static let membershipGuards = [
    Mutant(
      rule: "thesis 4.1, R14.1", .confChangeDespitePending, nodes: 3, "a membership change is appended before the previous one is applied",
      "two configurations that differ by two voters have disjoint quorums"),
    Mutant(
      rule: "R14.1", .inheritedConfChangesForgotten, nodes: 3, "a new leader ignores pending membership changes in its log",
      "two unapplied changes lead to disjoint quorums"),
    Mutant(
      rule: "R14.1", .confChangeBeforeNoop, nodes: 4, verdict: .safeWhereSearched,
      "a membership change is appended before the leader's no-op has committed",
      "only the wait for a new leader to apply its whole log delays the change (no search has found a violation)"),
    Mutant(
      rule: "thesis 4.1", .severalVotersAtOnce, nodes: 4, verdict: .safeWhereSearched,
      "a membership change can add or remove several voters without joint consensus",
      "such a change leads to disjoint quorums (the simulation never proposes one, since it uses joint consensus)"),
    Mutant(
      rule: "R14.2", .fastWhileJoint, nodes: 3, "the fast track stays open in a joint configuration",
      "the old voters elect a leader that never learns of the fast commit"),
    Mutant(
      rule: "R14.2", .fastDespiteConfChange, nodes: 3, "the fast track stays open while a membership change is waiting to be applied",
      "a leader elected under a different configuration misses a fast commit"),
    Mutant(
      rule: "R14.2", .fastDespiteInheritedConfChange, nodes: 4,
      "the fast track can open before a membership change from a previous leader is applied",
      "a leader elected under a different configuration misses a fast commit"),
    Mutant(
      rule: "R14.3", .barrierUnheeded, nodes: 3, "the fast track reopens before the no-op that follows a membership change has committed",
      "fast commits resume before a quorum of the new configuration has the earlier entries"),
  ]

  static let readGuards = [
    Mutant(
      rule: "thesis 6.4", .readsUnconfirmed, nodes: 3, "a read is served without a round of heartbeats",
      "a deposed leader serves a stale value"),
    Mutant(
      rule: "thesis 6.4", .loneVoterReadsAtOnce, nodes: 2,
      "the leader serves reads immediately whenever the configuration has only one voter",
      "a leader that was removed, or has just restarted, serves a stale value"),
    Mutant(
      rule: "thesis 6.4", .readsBeforeFirstCommit, nodes: 3, "the leader serves a read before it has committed an entry from its own term",
      "the read misses entries that earlier leaders committed"),
    Mutant(
      rule: "R16", .readsAtClassicCommit, nodes: 3, "reads use the classic commit index instead of the fast commit index",
      "the read misses writes that were committed on the fast track"),
    Mutant(
      rule: "thesis 6.4", .oneAnswerConfirmsReads, nodes: 5, "a single heartbeat reply confirms a read",
      "a deposed leader serves a stale value"),
    Mutant(
      rule: "thesis 6.4", .olderRoundsConfirmReads, nodes: 3, "a reply to an earlier heartbeat confirms a read",
      "a deposed leader serves a stale value"),
  ]

  static let identityGuards = [
    Mutant(
      rule: "identity", .payloadsNotCompared, nodes: 3, verdict: .robustnessOnly,
      "a node does not notice when two different values have the same content ID",
      "a faulty peer reuses a content ID unnoticed (correct peers never reuse one)"),
    Mutant(
      rule: "R17", .otherFastPathAccepted, nodes: 3,
      "a node starts with a fast track setting that differs from the one stored on its disk",
      "the node does not report its self-approved entries"),
  ]
}
