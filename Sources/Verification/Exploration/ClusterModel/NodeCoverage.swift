import Raft

/// Coverage statistics for a search of a ``ClusterModel``.
struct NodeCoverage: Sendable {
  /// The distinct states of individual nodes.
  var nodeStates: Set<Fingerprint> = []
  /// The fingerprints of the cluster states, indexed by state number. Only filled if the bounds set `keepsFingerprints`.
  var states: [Fingerprint] = []
  /// The number of states in which an entry is committed on the fast track but not yet on the classic track.
  var statesFastAhead = 0
}
