/// A follower proposes on the fast track by choosing an index, and sending the entry to every node.
extension Replica {
  /// Proposes entries on the fast track if possible, and otherwise through the leader.
  ///
  /// The leader doesn't use the fast track for its own proposals, because its append messages already broadcast those entries.
  ///
  /// - Returns: The receipt of the first entry. If the receipt has an index or a content ID, the remaining entries have the indexes or
  ///   content IDs that follow it, in order.
  mutating func propose(_ entries: consuming [Entry]) throws(RaftError) -> ProposalReceipt {
    if let haltReason { throw refusal(afterHalt: haltReason) }
    if policies.proposesFast && role != .leader {
      if let reason = reasonToStepAside {
        record(.reasoned(reason))
      } else if let reason = reasonForClassic(count: entries.count) {
        record(.classicProposed(leader: leader.ifAny, reason: reason))
      } else if let reason = reasonToPreferLeader() {
        record(.reasoned(reason))
      } else {
        return .fast(proposeFast(entries))
      }
      if config.rules.yieldsUnderContention && leader != noNode { proposer.contention.noteForwarded(entries.count) }
    }
    let count = entries.count
    guard var leadership = takeLeadership() else {
      let message: Message = resendableProposal(of: entries, lifetime: proposalLifetime)
      try step(message)
      return .forwarded(leader: leader, number: message.proposalNumber)
    }
    defer { restoreLeadership(leadership) }
    try handleProposal(entries, &leadership.wrappedValue)
    return receiptForAppended(count)
  }

  /// Returns a receipt for the first entry in the batch of `count` entries that the leader just appended.
  func receiptForAppended(_ count: Int) -> ProposalReceipt {
    let first = log.lastIndex + 1 - LogIndex(count)
    return .appended(index: first, term: term, content: log.entry(at: first)?.content ?? .none)
  }

  /// Returns why a batch of `count` proposals must be forwarded to the leader, or nil if it can be broadcast on the fast track.
  private mutating func reasonForClassic(count: Int) -> ClassicReason? {
    if proposer.isSuspended { return .off }
    if leader == noNode { return .noLeader }
    // Only an entry of the current term shows that this log matches the leader's (rule R2).
    if log.lastPosition.term != term { return .gateClosed }
    if config.rules.yieldsUnderContention && !proposer.contention.isQuiet {
      return .contention(quiet: proposer.contention.quiet, caution: proposer.contention.caution)
    }
    if proposer.inFlight.count + count > config.fastProposalsMax { return .proposalsFull(countMax: config.fastProposalsMax) }
    let lastTarget: LogIndex = nextTargetIndex(after: log.lastIndex) + LogIndex(count) - 1
    return lastTarget > log.lastIndex + config.fastWindow ? .windowFull : nil
  }

  /// Returns why a proposal that may use the fast track would be slower there, or nil if it would not.
  private mutating func reasonToPreferLeader() -> ChoiceReason? {
    if hasStaleSlots, let stale = slots.entries.first(where: { !isFresh(at: $0.index) }) { return .staleEntry(index: stale.index) }
    if config.rules.avoidsStalls {
      if tracker.progress.position(of: id) == nil { return .removed }
      if proposer.taken > log.lastIndex { return .behind(taken: proposer.taken, last: log.lastIndex) }
      let hasMissedTwoHeartbeats: Bool = electionElapsed > 2 * config.heartbeatTicks
      if hasMissedTwoHeartbeats { return .missedHeartbeats(ticks: electionElapsed) }
    }
    return awaitsMoveOffer ? .noMoveOffer : nil
  }

  /// Returns the index for the next proposal (rule L6). The result is above every index at which this node holds an entry, has a proposal,
  /// or knows of another entry. It also leaves room for the forwarded proposals that the leader has yet to append, one index for each.
  ///
  /// - Parameter base: The index after which the fast window starts. This is the end of the log, unless a later index is known to be
  ///   committed.
  mutating func nextTargetIndex(after base: LogIndex) -> LogIndex {
    let lastHeld: LogIndex = max(base, slots.lastIndex, proposer.lastIndex)
    let lastExpected: LogIndex = max(proposer.reserved, log.lastIndex + LogIndex(proposer.contention.unplacedCount))
    let lastReported: LogIndex = min(proposer.taken, base + config.fastWindow)
    return max(lastHeld, lastExpected, lastReported) + 1
  }

  /// Broadcasts the entries on the fast track and returns the content ID of the first.
  private mutating func proposeFast(_ entries: consuming [Entry]) -> ContentID {
    let first = nextTargetIndex(after: log.lastIndex)
    if config.recordsDecisions, let reason = reasonToSkip(to: first) { record(.reasoned(reason)) }
    let moveTerm: Term = proposer.isMoveOffered ? term : 0
    for position in entries.indices {
      entries[position].index = first + LogIndex(position)
      entries[position].content = proposer.nextContent()
      proposer.add(entries[position], moveTerm: moveTerm)
      record(.fastProposed(index: entries[position].index, content: entries[position].content, attempt: 1))
    }
    let content = entries[0].content
    if writesOnce {
      sendProposal(entries, moveTerm: moveTerm)
      if broken.contains(.ownSlotUnwritten) { holdWithoutWriting(entries) }
    } else {
      broadcastProposal(entries, moveTerm: moveTerm)
    }
    return content
  }

  /// Whether this node sends a new proposal without storing it (rule E6.5). It cannot commit directly before the leader's append is in its
  /// log, and a write of the slot would only delay that one. The other voters must be able to form a fast quorum without it.
  var writesOnce: Bool {
    guard asksForDirectCommits, !config.rules.legacy.writesOwnProposalsTwice else { return false }
    let voterCount: Int = tracker.config.voters.incoming.voters.count
    return voterCount - 1 >= QuorumSize.fast(voters: voterCount)
  }

  /// For observers: the proposals that this node has sent without storing them, at indexes where it holds nothing else.
  package var unstoredProposals: [Entry] {
    guard !proposer.inFlight.isEmpty, writesOnce else { return [] }
    let firstAttempts: [Entry] = proposer.inFlight.filter { $0.attempt == 1 }.map { $0.entry }
    return firstAttempts.filter { $0.index > log.lastIndex && !slots.isFilled(at: $0.index) }
  }

  /// Sends consecutive entries to every node, including this one.
  mutating func broadcastProposal(_ entries: [Entry], moveTerm: Term = 0) {
    sendProposal(entries, moveTerm: moveTerm)
    handleFastProposal(proposal(of: entries, to: noNode, moveTerm: moveTerm))
  }

  /// Sends consecutive entries to every other node.
  private mutating func sendProposal(_ entries: [Entry], moveTerm: Term) {
    for node in tracker.progress.ids where node != id { send(proposal(of: entries, to: node, moveTerm: moveTerm)) }
  }

  @inline(__always)
  private mutating func proposal(of entries: [Entry], to node: NodeID, moveTerm: Term) -> Message {
    var message = Message(kind: .fastProposal, to: node, from: id, index: entries[0].index, entries: entries)
    message.wantsDirectCommit = asksForDirectCommits
    message.moveTerm = moveTerm
    return message
  }
}
