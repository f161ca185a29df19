#if RealNodes
  import Raft

  /// A node has found that acknowledged state is gone, and has stopped to keep the cluster consistent. Restarting it does not help.
  public struct DataLossError: Error, Hashable, Sendable, CustomStringConvertible {
    /// What happened and what to do about it.
    public let description: String

    /// This node's storage is empty or older than what it has acknowledged.
    static func ownState(of node: NodeID, evidence: String) -> DataLossError {
      DataLossError(
        description: "node \(node) has lost acknowledged state: \(evidence). If its real data directory still exists, start the node from "
          + "that. Otherwise remove node \(node) from the cluster, and add a node with a new id and an empty directory")
    }

    /// The leader lacks an entry that this node knows to be committed.
    static func clusterState(leader: NodeID, index: LogIndex) -> DataLossError {
      DataLossError(
        description:
          "the log of leader \(leader) conflicts with entries up to \(index) that were committed here, so other members have lost "
          + "acknowledged writes. Keep this data directory: it may hold the only copy")
    }
  }
#endif
