/// What a message of the kind `fastVote` means. On the wire, these five share that kind.
enum FastResponse {
  /// The sender holds these entries, and tells the leader.
  case votes([Entry])
  /// The same, told to the proposer, which counts for itself (rule E6.2).
  case copyOfVotes([Entry])
  /// The leader has the votes for these indexes, but not their payloads (rule E2).
  case payloadRequest(first: LogIndex, last: LogIndex?)
  /// The sender cannot store this node's proposal.
  case rejection(FastRejection)
  /// No moved entry will ever commit for this proposal (rule E10.6).
  case moveRefusal(ContentID?)
}

/// A node's answer to a fast proposal for an index that its log already has, or that is beyond its window.
struct FastRejection {
  let sender: NodeID
  /// The index that was proposed.
  let index: LogIndex
  /// The first index at which the sender has no entry, or 0. It may be wrong.
  let freeIndex: LogIndex
  /// The highest index that the sender knows to be committed, or 0 if it does not say (rule E3).
  let commit: LogIndex
  /// The value that the sender's log has at ``index``, or nil if that is compacted or beyond the log.
  let occupant: ContentID?
  /// Whether ``commit`` and ``occupant`` say what has become of the index.
  let reportsOutcome: Bool

  /// Reads a rejection from its message. Without `trustsCommit`, the commit index in it is ignored.
  init(_ message: Message, trustsCommit: Bool) {
    sender = message.from
    index = message.index
    freeIndex = message.freeIndex
    commit = trustsCommit ? message.fastCommit : 0
    occupant = message.entries.first?.content
    reportsOutcome = commit > 0 && message.entries.allSatisfy { $0.index == message.index }
  }
}

extension Replica {
  /// Handles a message of the kind `fastVote` that is not from an earlier term.
  mutating func handleFastResponse(_ message: Message) {
    guard fastPath else { return }
    switch meaning(of: message) {
    case .votes(let votes) where role == .leader: withLeadership { $0.countVotes(votes, of: message.from, &$1) }
    case .votes: record(.ignored(message, .notLeader(term)))
    case .copyOfVotes(let votes): countCopiedVotes(votes, of: message.from)
    case .payloadRequest(let first, let last): repeatVotesInFull(from: first, through: last, askedBy: message.from)
    case .rejection(let rejection): handleRejection(rejection)
    case .moveRefusal(let content): handleMoveRefusal(of: content)
    }
  }

  /// Tells which of the five uses of `fastVote` a message is. A node without the setting for a special use takes the message for a plain
  /// vote or rejection.
  @inline(__always)
  private mutating func meaning(of message: Message) -> FastResponse {
    guard message.reject else { return countsAsCopy(message) ? .copyOfVotes(message.entries) : .votes(message.entries) }
    if config.rules.votesByContentID && message.isPayloadRequest {
      return .payloadRequest(first: message.index, last: message.entries.last?.index)
    }
    if config.rules.movesLosers && message.isMoveRefusal { return .moveRefusal(message.entries.first?.content) }
    return .rejection(FastRejection(message, trustsCommit: config.rules.avoidsStalls))
  }
}
