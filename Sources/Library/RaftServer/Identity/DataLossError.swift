#if RealNodes
  import Raft

  /// A node detected the loss of acknowledged state and stopped in order to keep the cluster consistent. Restarting the node does not help.
  public struct DataLossError: Error, Hashable, Sendable, CustomStringConvertible {
    /// What happened and what to do about it.
    public let description: String

    /// The error for a node whose storage lacks state that the node has already acknowledged.
    static func ownState(of node: NodeID, evidence: String) -> DataLossError {
      DataLossError(
        description: "node \(node) has lost acknowledged state: \(evidence). If its real data directory still exists, start the node from "
          + "that directory. Otherwise remove node \(node) from the cluster, and add a node with a new id and a new directory. If no "
          + "majority is left, restore a backup made from a node that has lost nothing, such as the one that has noticed this loss")
    }

    /// The error for a node with a ``PeerLoss``, whose log the leader is about to replace.
    static func lastCopy(lostBy peer: NodeID, leader: NodeID) -> DataLossError {
      DataLossError(
        description: "node \(peer) has lost acknowledged state, so leader \(leader) may lack acknowledged writes, and it is about to "
          + "replace this node's log. Keep this data directory, and make a backup from it: it may hold the only copy")
    }

    /// The error that a node reports when the leader's log is missing an entry that the node has committed.
    static func clusterState(leader: NodeID, index: LogIndex) -> DataLossError {
      DataLossError(
        description:
          "the log of leader \(leader) conflicts with entries up to index \(index) that were committed here, so other members have lost "
          + "acknowledged writes. Keep this data directory: it may hold the only copy")
    }
  }
#endif
