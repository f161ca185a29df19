import Raft

/// What a search of a ``ClusterModel`` has met beside the number of states.
struct NodeCoverage: Sendable {
  /// The states that single nodes were in.
  var nodeStates: Set<Fingerprint> = []
  /// The states of the cluster, by their numbers, where the bounds ask for them.
  var states: [Fingerprint] = []
  /// How many states have something committed fast that is not committed classically.
  var statesFastAhead = 0
}
