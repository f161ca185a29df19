/// Why a proposal was dropped. etcd/raft has one text for all of them, which ``RaftError`` keeps.
public enum ProposalRefusal: Hashable, Sendable, CustomStringConvertible {
  /// No leader is known. Try again after the next election.
  case noLeader
  /// This node does not pass proposals on (``Config/disableProposalForwarding``). Propose at the leader.
  case forwardingDisabled(leader: NodeID)
  /// The node leads, but has left the membership.
  case removed
  /// The leadership is being transferred. Try again at the new leader.
  case transferUnderWay(to: NodeID)
  /// The leader's uncommitted tail has as many bytes as ``Config/uncommittedEntriesSizeMax`` allows. Try again when some of it is committed.
  case uncommittedTailFull(sizeInBytesMax: UInt64)

  /// The reason in words.
  public var description: String {
    switch self {
    case .noLeader: "there is no leader"
    case .forwardingDisabled(let leader): "proposals are not passed on to the leader, node \(leader)"
    case .removed: "the leader has left the membership"
    case .transferUnderWay(let successor): "the leadership is being transferred to node \(successor)"
    case .uncommittedTailFull(let size): "the leader's uncommitted entries have reached \(size) bytes"
    }
  }
}
