extension Replica {
  /// Queues a message. It is either sent immediately or held until the writes it depends on are durable (rules R11, R18).
  mutating func send(_ message: consuming Message) {
    if message.from == noNode { message.from = id }
    message.fastPath = fastPath
    if config.rules.votesByContentID { message.acceptsVotesByID = fastPath && message.kind.announcesVotesByID }
    if message.kind.carriesSenderTerm && !(message.kind == .fastVote && message.reject) { message.term = term }
    if config.rules.movesLosers && message.kind.announcesMoves { message.allowsMoves = true }
    if config.rules.sharesCommitInElections && message.kind.belongsToElection { addCommitPosition(to: &message) }
    trace(sending: message)
    if waitsForWrites(message.kind) && !(broken.sendsBeforeDurable(message.kind) && message.to != id) {
      let mayMerge: Bool = message.kind == .appendResponse && policies.mergesAcknowledgementsEarly
      if mayMerge && MessageMerger.absorb(acknowledgement: message, into: &messagesAfterAppend) { return }
      // A node on the fast track votes to two nodes, and acknowledges to two.
      if messagesAfterAppend.capacity == 0 { messagesAfterAppend.reserveCapacity(max(messageAfterAppendCountLast, fastPath ? 4 : 1)) }
      messagesAfterAppend.append(message)
    } else {
      if messages.capacity == 0 { messages.reserveCapacity(max(messageCountLast, tracker.progress.count)) }
      messages.append(message)
    }
  }

  /// Whether messages of this kind must wait for pending writes (``MessageKind/promise``). It is `mutating` only to avoid a copy.
  @inline(__always)
  private mutating func waitsForWrites(_ kind: MessageKind) -> Bool {
    switch kind.promise.order {
    case .atOnce: kind == .propose && mayRepeatProposalNumbers
    case .afterIncarnation: !proposer.isIncarnationStable
    case .afterWrites: kind != .vote || policies.holdsVoteRequests
    }
  }
}

extension MessageKind {
  /// Whether messages of this kind carry `acceptsVotesByID`. The recipient may respond to such a message with a fast vote or a rejection,
  /// so it needs to know whether it can omit payloads from the response (rule E2).
  fileprivate var announcesVotesByID: Bool { self == .append || self == .heartbeat || self == .snapshot || self == .fastProposal }

  fileprivate var belongsToElection: Bool { self == .vote || self == .preVote || self == .voteResponse || self == .preVoteResponse }

  /// Whether messages of this kind say that the sender has `ProtocolRules.movesLosers` (rule E10.2).
  var announcesMoves: Bool { self == .appendResponse || self == .heartbeatResponse }

  /// Whether `send` sets the sender's term. Vote messages carry the campaign's term, and proposals and forwarded reads carry none.
  fileprivate var carriesSenderTerm: Bool {
    switch self {
    case .vote, .preVote, .voteResponse, .preVoteResponse, .propose, .readIndex, .fastProposal: false
    case .hup, .beat, .append, .appendResponse, .snapshot, .heartbeat, .heartbeatResponse, .unreachable, .snapshotStatus, .checkQuorum,
      .transferLeader, .timeoutNow, .readIndexResponse, .storageAppend, .storageAppendResponse, .storageApply, .storageApplyResponse,
      .forgetLeader, .fastVote:
      true
    }
  }
}
