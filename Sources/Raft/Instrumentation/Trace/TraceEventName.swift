/// What a ``TraceEvent`` tells: by etcd/raft's names, and from ``start`` on in the form ``TraceForm/full`` only.
public enum TraceEventName: String, Hashable, Sendable, CaseIterable {
  /// A node is made, before it looks into its storage.
  case initState = "InitState"
  /// The node is a candidate from now on.
  case becomeCandidate = "BecomeCandidate"
  /// The node is a follower from now on, if only of another term.
  case becomeFollower = "BecomeFollower"
  /// The node leads from now on; its no-op is not in its log yet.
  case becomeLeader = "BecomeLeader"
  /// A leader has looked whether it can commit more; its state tells whether it did.
  case commit = "Commit"
  /// An entry is about to enter a leader's log.
  case replicate = "Replicate"
  /// A configuration change is about to enter a leader's log.
  case changeConf = "ChangeConf"
  /// A configuration is about to take effect.
  case applyConfChange = "ApplyConfChange"
  /// A ready was taken: everything in the state is being made durable.
  case ready = "Ready"
  /// Entries, a heartbeat or a snapshot are sent.
  case sendAppendEntriesRequest = "SendAppendEntriesRequest"
  /// Entries, a heartbeat or a snapshot have come, and are about to be handled.
  case receiveAppendEntriesRequest = "ReceiveAppendEntriesRequest"
  /// The answer to entries, a heartbeat or a snapshot is sent.
  case sendAppendEntriesResponse = "SendAppendEntriesResponse"
  /// The answer to entries, a heartbeat or a snapshot has come, and is about to be handled.
  case receiveAppendEntriesResponse = "ReceiveAppendEntriesResponse"
  /// A vote is asked for.
  case sendRequestVoteRequest = "SendRequestVoteRequest"
  /// The request for a vote has come, and is about to be handled.
  case receiveRequestVoteRequest = "ReceiveRequestVoteRequest"
  /// A vote is granted or refused.
  case sendRequestVoteResponse = "SendRequestVoteResponse"
  /// A grant or refusal has come, and is about to be handled.
  case receiveRequestVoteResponse = "ReceiveRequestVoteResponse"

  /// The node has read its storage.
  case start = "Start"
  /// The founding members stand at the head of the log.
  case bootstrap = "Bootstrap"
  /// The oldest write that waited is durable.
  case persist = "Persist"
  /// A follower has taken entries of its leader into its log.
  case accept = "Accept"
  /// A follower has learned that more is committed.
  case learn = "Learn"
  /// A follower's log begins anew at a snapshot.
  case install = "Install"
  /// A leader has fixed the index of a read.
  case read = "Read"
  /// A leader lets a read be answered.
  case answerRead = "AnswerRead"
  /// A fast proposal is sent.
  case fastPropose = "FastPropose"
  /// A fast proposal has come, and is about to be handled.
  case receiveFastProposal = "ReceiveFastProposal"
  /// A proposed entry has filled a slot (rule R2).
  case insert = "Insert"
  /// A node tells the leader what its slots hold, or a proposer that its index is taken.
  case sendFastVote = "SendFastVote"
  /// A fast vote has come, and is about to be handled.
  case receiveFastVote = "ReceiveFastVote"
  /// A leader has appended its choice for an index (rule R4).
  case decide = "Decide"
  /// A leader has committed an index by a fast quorum (rule R5).
  case fastCommit = "FastCommit"
  /// A new leader has appended what its voters reported (rule R10).
  case recover = "Recover"
  /// Entries that were cut from the log are kept in slots (rule R7).
  case demote = "Demote"
}

extension TraceEventName {
  /// The names of the form ``TraceForm/etcd``.
  public static let ofEtcd = Array(allCases.prefix { $0 != .start })

  /// The name for sending a message of the kind; nil for kinds that no event tells of. The specification knows heartbeats and snapshots as
  /// requests to append, and no pre-votes.
  init?(sending kind: MessageKind) {
    switch kind {
    case .append, .heartbeat, .snapshot: self = .sendAppendEntriesRequest
    case .appendResponse, .heartbeatResponse: self = .sendAppendEntriesResponse
    case .vote: self = .sendRequestVoteRequest
    case .voteResponse: self = .sendRequestVoteResponse
    case .fastProposal: self = .fastPropose
    case .fastVote: self = .sendFastVote
    default: return nil
    }
  }

  /// The name for receiving a message of the kind; nil for kinds that no event tells of.
  init?(receiving kind: MessageKind) {
    switch kind {
    case .append, .heartbeat, .snapshot: self = .receiveAppendEntriesRequest
    case .appendResponse, .heartbeatResponse: self = .receiveAppendEntriesResponse
    case .vote: self = .receiveRequestVoteRequest
    case .voteResponse: self = .receiveRequestVoteResponse
    case .fastProposal: self = .receiveFastProposal
    case .fastVote: self = .receiveFastVote
    default: return nil
    }
  }
}
