/// Why a proposal was dropped.
public enum ProposalRefusal: Hashable, Sendable, CustomStringConvertible {
  /// No leader is known. Try again after the next election.
  case noLeader
  /// Forwarding is disabled on this node (``Config/disableProposalForwarding``). Send the proposal to the leader.
  case forwardingDisabled(leader: NodeID)
  /// The node is the leader but has been removed from the configuration.
  case removed
  /// A leadership transfer is in progress. Retry on the new leader.
  case transferUnderWay(to: NodeID)
  /// The leader's uncommitted entries have reached ``Config/uncommittedEntriesSizeMax``. Retry after some of them commit.
  case uncommittedTailFull(sizeInBytesMax: UInt64)

  /// A human-readable description of the reason.
  public var description: String {
    switch self {
    case .noLeader: "there is no leader"
    case .forwardingDisabled(let leader): "proposals are not forwarded to the leader, node \(leader)"
    case .removed: "the leader has been removed from the cluster"
    case .transferUnderWay(let successor): "leadership is being transferred to node \(successor)"
    case .uncommittedTailFull(let size): "the leader's uncommitted entries have reached \(size) bytes"
    }
  }
}
