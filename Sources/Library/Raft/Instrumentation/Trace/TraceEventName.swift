/// The type of a ``TraceEvent``. The cases before ``start`` use etcd/raft's names; the rest occur only in ``TraceForm/full``.
public enum TraceEventName: String, Hashable, Sendable, CaseIterable {
  /// The node was created and has not loaded its stored state yet.
  case initState = "InitState"
  /// The node became a candidate.
  case becomeCandidate = "BecomeCandidate"
  /// The node became a follower, or remained one in a new term.
  case becomeFollower = "BecomeFollower"
  /// The node became the leader and has not appended its no-op yet.
  case becomeLeader = "BecomeLeader"
  /// The leader tried to advance its commit index. The event's state shows whether it did.
  case commit = "Commit"
  /// The leader is about to append an entry.
  case replicate = "Replicate"
  /// The leader is about to append a configuration change.
  case changeConf = "ChangeConf"
  /// A configuration is about to take effect.
  case applyConfChange = "ApplyConfChange"
  /// The application took a ``Ready``, so the current state is being persisted.
  case ready = "Ready"
  /// An append, heartbeat or snapshot is being sent.
  case sendAppendEntriesRequest = "SendAppendEntriesRequest"
  /// An append, heartbeat or snapshot was received and is about to be handled.
  case receiveAppendEntriesRequest = "ReceiveAppendEntriesRequest"
  /// A response to an append, heartbeat or snapshot is being sent.
  case sendAppendEntriesResponse = "SendAppendEntriesResponse"
  /// A response to an append, heartbeat or snapshot was received and is about to be handled.
  case receiveAppendEntriesResponse = "ReceiveAppendEntriesResponse"
  /// A vote request is being sent.
  case sendRequestVoteRequest = "SendRequestVoteRequest"
  /// A vote request was received and is about to be handled.
  case receiveRequestVoteRequest = "ReceiveRequestVoteRequest"
  /// A vote response is being sent.
  case sendRequestVoteResponse = "SendRequestVoteResponse"
  /// A vote response was received and is about to be handled.
  case receiveRequestVoteResponse = "ReceiveRequestVoteResponse"

  /// The node loaded its stored state.
  case start = "Start"
  /// The initial members were appended at the start of the log.
  case bootstrap = "Bootstrap"
  /// The oldest pending write became durable.
  case persist = "Persist"
  /// A follower appended entries from the leader.
  case accept = "Accept"
  /// A follower learned that more entries are committed.
  case learn = "Learn"
  /// A follower replaced its log with a snapshot.
  case install = "Install"
  /// The leader chose the index for a read.
  case read = "Read"
  /// The leader answered a read index request.
  case answerRead = "AnswerRead"
  /// A fast proposal is being sent.
  case fastPropose = "FastPropose"
  /// A fast proposal was received and is about to be handled.
  case receiveFastProposal = "ReceiveFastProposal"
  /// A proposed entry was stored as a self-approved entry (rule R2).
  case insert = "Insert"
  /// A fast vote is being sent to the leader, or a rejection is being sent to a proposer because the proposed index is occupied.
  case sendFastVote = "SendFastVote"
  /// A fast vote was received and is about to be handled.
  case receiveFastVote = "ReceiveFastVote"
  /// The leader appended its chosen value for an index (rule R4).
  case decide = "Decide"
  /// The leader committed an index with a fast quorum (rule R5).
  case fastCommit = "FastCommit"
  /// A new leader appended an entry that its voters reported (rule R10).
  case recover = "Recover"
  /// Entries truncated from the log were kept as self-approved entries (rule R7).
  case demote = "Demote"
}

extension TraceEventName {
  /// The events that occur in ``TraceForm/etcd``.
  public static let ofEtcd = Array(allCases.prefix { $0 != .start })

  /// The event for sending a message of this kind, or nil if it is not traced. The TLA+ specification models heartbeats and snapshots as
  /// append requests, and doesn't model pre-votes.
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

  /// The event for receiving a message of this kind, or nil if it is not traced.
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
