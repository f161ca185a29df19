import Raft
import Simulation

extension Mutant {
  /// Mutants that have an effect only with timed leases.
  static let leaseGuards: [Mutant] = [
    Mutant(
      rule: "T1", .campaignDespitePromise, nodes: 3, "a node campaigns while its leader's timed lease depends on it",
      "a deposed leader serves a stale read"),
    Mutant(
      rule: "T2", .leaseStartsAtResponse, nodes: 3, "a timed lease starts when the reply to a heartbeat arrives",
      "a delayed reply extends the lease beyond the next election"),
    Mutant(
      rule: "T3", .restartForgetsPromise, nodes: 3, "a restarted node votes although a timed lease may depend on it",
      "a deposed leader serves a stale read"),
    Mutant(
      rule: "T4", .transferKeepsLease, nodes: 3, "a leader keeps its timed lease during a leadership transfer",
      "the leader serves a stale read after its successor has taken over"),
  ]
}
