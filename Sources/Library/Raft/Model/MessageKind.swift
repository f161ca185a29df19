/// The message types: those of etcd/raft in the same order, followed by the two fast-track types.
public enum MessageKind: UInt8, Hashable, Sendable, CaseIterable {
  /// Local: start an election.
  case hup
  /// Local: tells the leader to send heartbeats.
  case beat
  /// A proposal for the leader to append.
  case propose
  /// Entries to append after a matching log position.
  case append
  /// The response to ``append`` or ``snapshot``.
  case appendResponse
  /// A candidate's request for a vote.
  case vote
  /// The response to ``vote``. With the fast track, it carries the entries that the voter holds beyond the end of the candidate's log.
  case voteResponse
  /// A snapshot to restore.
  case snapshot
  /// The leader's periodic heartbeat.
  case heartbeat
  /// The response to ``heartbeat``.
  case heartbeatResponse
  /// Local: the transport could not reach a peer.
  case unreachable
  /// Local: reports whether a snapshot was delivered.
  case snapshotStatus
  /// Local: tells the leader to check that a quorum is active.
  case checkQuorum
  /// Asks the leader to transfer its leadership.
  case transferLeader
  /// Tells the target of a leadership transfer to campaign immediately.
  case timeoutNow
  /// A request for a linearizable read index.
  case readIndex
  /// The response to ``readIndex``.
  case readIndexResponse
  /// A pre-candidate's request for a pre-vote.
  case preVote
  /// The response to ``preVote``.
  case preVoteResponse
  /// Local: a write for the append thread.
  case storageAppend
  /// Local: the append thread's acknowledgement.
  case storageAppendResponse
  /// Local: committed entries for the apply thread.
  case storageApply
  /// Local: the apply thread's acknowledgement.
  case storageApplyResponse
  /// Local: forget the current leader.
  case forgetLeader
  /// Fast track: a proposal for a specific index, sent directly to every node.
  case fastProposal
  /// Fast track: a vote that tells the leader which entries the sender holds. With `reject` set, it tells a proposer which entry already
  /// occupies the proposal's index.
  case fastVote
}

extension MessageKind: CustomStringConvertible {
  /// The name used by etcd/raft, such as `MsgAppResp`.
  public var description: String {
    switch self {
    case .hup: "MsgHup"
    case .beat: "MsgBeat"
    case .propose: "MsgProp"
    case .append: "MsgApp"
    case .appendResponse: "MsgAppResp"
    case .vote: "MsgVote"
    case .voteResponse: "MsgVoteResp"
    case .snapshot: "MsgSnap"
    case .heartbeat: "MsgHeartbeat"
    case .heartbeatResponse: "MsgHeartbeatResp"
    case .unreachable: "MsgUnreachable"
    case .snapshotStatus: "MsgSnapStatus"
    case .checkQuorum: "MsgCheckQuorum"
    case .transferLeader: "MsgTransferLeader"
    case .timeoutNow: "MsgTimeoutNow"
    case .readIndex: "MsgReadIndex"
    case .readIndexResponse: "MsgReadIndexResp"
    case .preVote: "MsgPreVote"
    case .preVoteResponse: "MsgPreVoteResp"
    case .storageAppend: "MsgStorageAppend"
    case .storageAppendResponse: "MsgStorageAppendResp"
    case .storageApply: "MsgStorageApply"
    case .storageApplyResponse: "MsgStorageApplyResp"
    case .forgetLeader: "MsgForgetLeader"
    case .fastProposal: "MsgFastProp"
    case .fastVote: "MsgFastVote"
    }
  }

  /// Creates the kind with the given etcd/raft name, or returns nil if the name is unknown.
  public init?(name: String) {
    guard let kind = Self.allCases.first(where: { $0.description == name }) else { return nil }
    self = kind
  }
}

extension MessageKind {
  /// Whether this kind is local to a node and is rejected if received from the network (etcd/raft's `IsLocalMsg`).
  public var isLocal: Bool {
    switch self {
    case .hup, .beat, .unreachable, .snapshotStatus, .checkQuorum, .storageAppend, .storageAppendResponse, .storageApply,
      .storageApplyResponse:
      true
    case .propose, .append, .appendResponse, .vote, .voteResponse, .snapshot, .heartbeat, .heartbeatResponse, .transferLeader, .timeoutNow,
      .readIndex, .readIndexResponse, .preVote, .preVoteResponse, .forgetLeader, .fastProposal, .fastVote:
      false
    }
  }

  /// Whether this kind is a response to another message (etcd/raft's `IsResponseMsg`).
  public var isResponse: Bool {
    switch self {
    case .appendResponse, .voteResponse, .heartbeatResponse, .unreachable, .readIndexResponse, .preVoteResponse, .storageAppendResponse,
      .storageApplyResponse, .fastVote:
      true
    case .hup, .beat, .propose, .append, .vote, .snapshot, .heartbeat, .snapshotStatus, .checkQuorum, .transferLeader, .timeoutNow,
      .readIndex,
      .preVote, .storageAppend, .storageApply, .forgetLeader, .fastProposal:
      false
    }
  }
}
