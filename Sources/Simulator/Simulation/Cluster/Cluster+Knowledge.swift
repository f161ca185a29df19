import Raft

// Measurements ask these after every event. They go by position, which copies no node.
extension Cluster {
  /// Whether exactly these nodes are up. They must be sorted.
  package func hasRunningNodes(_ ids: [NodeID]) -> Bool {
    let nodes = nodes
    return nodes.indices.lazy.filter { nodes[$0].isAlive }.map { nodes[$0].id }.elementsEqual(ids)
  }

  /// The highest index that every running node knows to be committed.
  package var commitKnownToAll: LogIndex {
    let nodes = nodes
    return nodes.indices.lazy.filter { nodes[$0].isAlive }.map { nodes[$0].observed.knownCommit }.min() ?? 0
  }

  package func observedCommit(at id: NodeID) -> LogIndex { position(of: id).map { nodes[$0].observed.knownCommit } ?? 0 }

  func appliedIndex(at id: NodeID) -> LogIndex { position(of: id).map { nodes[$0].application.appliedIndex } ?? 0 }
}
