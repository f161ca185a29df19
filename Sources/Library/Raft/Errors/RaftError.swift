/// An error returned when a node rejects an input.
public enum RaftError: Error, Hashable, Sendable {
  /// A local-only message was received from the network (etcd/raft's `ErrStepLocalMsg`).
  case stepLocalMessage
  /// A response came from a node that is not in the configuration (etcd/raft's `ErrStepPeerNotFound`).
  case stepPeerNotFound
  /// The proposal was dropped. Reporting this lets the proposer fail fast (etcd/raft's `ErrProposalDropped`).
  case proposalDropped(ProposalRefusal)
  /// The configuration change was refused.
  case confChangeRefused(ConfChangeRefusal)
  /// The leadership transfer was rejected.
  case transferRefused(TransferRefusal)
  /// The read index request was rejected.
  case readRefused(ReadRefusal)
  /// No correct peer could have sent the message. The node's state is unchanged.
  case malformedMessage(String)
  /// The node halted after detecting an invariant violation. Recovery requires operator intervention.
  case halted(String)
  /// The node has found that it has lost state, and takes no more input. Go on processing its `Ready`s: it halts once you have stored that.
  case halting(String)
  /// The application stopped the node (etcd/raft's `ErrStopped`).
  case stopped
  /// The configuration change cannot be applied to the current configuration.
  case invalidConfChange(String)
  /// The node cannot tell the membership at the requested index.
  case membershipUnknown(String)
  /// Bootstrap was called with no peers or with non-empty storage.
  case invalidBootstrap(String)
  /// A storage operation failed.
  case storage(StorageError)
  /// Storage was written with a different value of ``Config/enableFastPath``, or the leader has a different one (rule R17).
  case fastPathMismatch(String)
}

extension RaftError: CustomStringConvertible {
  /// A description of the error, using etcd/raft's wording where it exists.
  public var description: String {
    switch self {
    case .stepLocalMessage: "raft: cannot step raft local message"
    case .stepPeerNotFound: "raft: cannot step as peer not found"
    case .proposalDropped(let reason): "raft proposal dropped: \(reason)"
    case .confChangeRefused(let reason): "raft: the membership change was refused: \(reason)"
    case .transferRefused(let reason): "raft: leadership transfer refused: \(reason)"
    case .readRefused(let reason): "raft: read index request refused: \(reason)"
    case .malformedMessage(let reason): "raft: malformed message: \(reason)"
    case .halted(let reason): "raft: node stopped: \(reason)"
    case .halting(let reason): "raft: node is stopping: \(reason)"
    case .stopped: "raft: stopped"
    case .invalidConfChange(let reason): reason
    case .membershipUnknown(let reason): "raft: the membership is unknown: \(reason)"
    case .invalidBootstrap(let reason): reason
    case .storage(let error): error.description
    case .fastPathMismatch(let reason): "raft: \(reason)"
    }
  }

  /// The description exactly as etcd/raft prints it, which gives no reason for a dropped proposal.
  package var etcdDescription: String {
    if case .proposalDropped = self { return "raft proposal dropped" }
    return description
  }
}
