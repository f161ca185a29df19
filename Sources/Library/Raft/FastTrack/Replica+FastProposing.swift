extension Replica {
  /// Proposes entries on the fast track if possible, and otherwise through the leader (rules L1, L2, L6).
  ///
  /// The leader doesn't use the fast track for its own proposals, because its append messages already broadcast those entries.
  ///
  /// - Returns: The receipt of the first entry. If the receipt has an index or a content ID, the remaining entries have the indexes or
  ///   content IDs that follow it, in order.
  mutating func propose(_ entries: consuming [Entry]) throws(RaftError) -> ProposalReceipt {
    if let haltReason { throw .halted(haltReason) }
    let onlyLeaderProposes: Bool = config.disableProposalForwarding && !config.rules.legacy.proposesFastWithoutForwarding
    if fastPath && role != .leader && !onlyLeaderProposes {
      if let reason = reasonForClassic(count: entries.count) {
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
      var message: Message = forwardedProposal(of: entries)
      message.wantsDirectCommit = asksForDirectCommits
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

  /// Returns why a proposal must use the classic track, or nil if it can use the fast track.
  private mutating func reasonForClassic(count: Int) -> ClassicReason? {
    if proposer.isSuspended { return .off }
    if leader == noNode { return .noLeader }
    if log.lastPosition.term != term { return .gateClosed }
    if config.rules.yieldsUnderContention && !proposer.contention.isQuiet {
      return .contention(quiet: proposer.contention.quiet, caution: proposer.contention.caution)
    }
    if proposer.inFlight.count + count > config.fastProposalsMax { return .proposalsFull(countMax: config.fastProposalsMax) }
    if nextTargetIndex(after: log.lastIndex) + LogIndex(count) - 1 > log.lastIndex + config.fastWindow { return .windowFull }
    return nil
  }

  /// Returns why a proposal that may use the fast track would be slower there, or nil if it would not.
  private mutating func reasonToPreferLeader() -> ChoiceReason? {
    if hasStaleSlots, let stale = slots.entries.first(where: { !isFresh(at: $0.index) }) { return .staleEntry(index: stale.index) }
    if config.rules.avoidsStalls {
      if tracker.progress.position(of: id) == nil { return .removed }
      if proposer.taken > log.lastIndex { return .behind(taken: proposer.taken, last: log.lastIndex) }
      if electionElapsed > 2 * config.heartbeatTicks { return .missedHeartbeats(ticks: electionElapsed) }
    }
    return awaitsMoveOffer ? .noMoveOffer : nil
  }

  /// Returns the index for the next proposal (rule L6). The result is above every index at which this node holds an entry, has a proposal,
  /// or knows of another entry. It also leaves room for the forwarded proposals that the leader has yet to append, one index for each.
  ///
  /// - Parameter base: The index after which the fast window starts. This is the end of the log, unless a later index is known to be
  ///   committed.
  private mutating func nextTargetIndex(after base: LogIndex) -> LogIndex {
    let last = max(base, proposer.reserved, log.lastIndex + LogIndex(proposer.contention.unplacedCount))
    return max(last, slots.lastIndex, proposer.lastIndex, min(proposer.taken, base + config.fastWindow)) + 1
  }

  /// Returns what keeps a proposal from the index before its target, if that is beyond the log.
  private mutating func reasonToSkip(to target: LogIndex) -> ChoiceReason? {
    let last: LogIndex = log.lastIndex
    let skipped: LogIndex = target - 1
    if skipped <= last { return nil }
    if proposer.lastIndex == skipped { return .ownProposal(index: skipped) }
    if let slot = slots.entry(at: skipped) { return .selfApproved(index: skipped, content: slot.content) }
    if proposer.taken >= skipped { return .reportedTaken(index: skipped) }
    if proposer.reserved == skipped { return .roomForMoved(index: skipped) }
    return last + LogIndex(proposer.contention.unplacedCount) == skipped ? .roomForForwarded(first: last + 1, last: skipped) : nil
  }

  /// Chooses a new index inside the fast window for a proposal that lost its previous index to another value.
  ///
  /// The first choice is ``nextTargetIndex(after:)``, but its result can stay outside the window indefinitely, for two reasons (rule L5).
  /// First, the result depends on the free indexes that other nodes suggest in their rejections, and those suggestions cannot be trusted.
  /// Second, truncated entries that were kept as self-approved entries can lie beyond the window.
  ///
  /// The second choice is the next free index, ignoring the other nodes' suggestions. The last resort is the highest index in the window
  /// for which this node has no proposal in flight, preferably an index with no self-approved entry. Proposing there makes the leader
  /// decide all lower indexes, so the log and the window advance even if the proposal loses again.
  ///
  /// - Returns: Nil if this node already has a proposal in flight at every index in the window. Those proposals will advance the window.
  private mutating func nextTargetIndexInWindow(after base: LogIndex) -> LogIndex? {
    let first = base + 1
    let last = base + config.fastWindow
    let preferred = nextTargetIndex(after: base)
    if preferred <= last { return preferred }
    let held = max(base, slots.lastIndex, proposer.lastIndex) + 1
    if held <= last { return held }
    let live = Set(proposer.inFlight.indices.map { proposer.inFlight[$0].entry.index })
    let free = (first...last).reversed().filter { !live.contains($0) }
    return free.first { slots.entry(at: $0) == nil } ?? free.first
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
    broadcastProposal(entries, moveTerm: moveTerm)
    return content
  }

  /// Sends consecutive entries to every node, including this one.
  private mutating func broadcastProposal(_ entries: [Entry], moveTerm: Term = 0) {
    var message = Message(kind: .fastProposal, from: id, index: entries[0].index, entries: entries)
    message.wantsDirectCommit = asksForDirectCommits
    message.moveTerm = moveTerm
    for node in tracker.progress.ids where node != id {
      var copy = message
      copy.to = node
      send(copy)
    }
    handleFastProposal(message)
  }

  /// Retransmits proposals that may have been lost, and retries those whose backoff has expired (rule L1).
  mutating func tickProposals() {
    if config.rules.boundsProposals { tickLifetimes() }
    guard !proposer.inFlight.isEmpty, !broken.contains(.proposalsSentOnce) else { return }
    // Look up each proposal by its content ID, because on the leader, sending one proposal can commit others and remove them from
    // `inFlight`.
    for due in proposer.tick(retransmitTicks: config.rules.fastRetransmitTicks) {
      guard let position = proposer.inFlight.firstIndex(where: { $0.entry.content == due }) else { continue }
      let entry = proposer.inFlight[position].entry
      if let lostAt = proposer.inFlight[position].lostAt {
        retryAtNewIndex(position, lostAt: lostAt)
      } else if retriesWithLeaderOnly && proposer.inFlight[position].attempt > 1 && !config.rules.avoidsStalls {
        sendToLeaderOnly(entry)
      } else {
        // With `avoidsStalls`, retransmit the proposal to every node even if it has moved to a new index, because any node may be able to
        // report the proposal's outcome (rule E3).
        record(.fastProposalRepeated(index: entry.index, content: entry.content))
        broadcastProposal([entry], moveTerm: proposer[moveAt: position].term)
      }
    }
  }

  /// Retries a proposal at a new index after losing index `lostAt` to another value. Does nothing if the node cannot propose right now.
  ///
  /// - Parameter committed: The highest index that a rejection has just reported as committed, or 0.
  private mutating func retryAtNewIndex(_ position: Int, lostAt: LogIndex, committed: LogIndex = 0) {
    // A retry normally requires the last log entry to be from the current term (rule R2). With `avoidsStalls`, this check is skipped if the
    // retry is sent only to the leader: R2 restricts only voting, and the leader accepts a proposal from any node.
    let mayPropose: Bool = log.lastPosition.term == term || config.rules.avoidsStalls && retriesWithLeaderOnly
    let base: LogIndex = config.rules.avoidsStalls ? max(log.lastIndex, lostAt, committed) : log.lastIndex
    guard role == .leader || leader != noNode, mayPropose, let aim = nextTargetIndexInWindow(after: base) else { return }
    // The leader's log grows while the proposal is in transit, so target an index further ahead each time the proposal loses its index to
    // another value.
    let spare: LogIndex = retriesWithLeaderOnly ? (1 << LogIndex(min(proposer.inFlight[position].attempt - 1, 8))) - 1 : 0
    let index = min(aim + spare, max(aim, base + config.fastWindow))
    let reason: ChoiceReason? = index > aim ? .aimsAhead(losses: proposer.inFlight[position].attempt) : reasonToSkip(to: index)
    if let reason { record(.reasoned(reason)) }
    proposer.aim(position, at: index)
    let pending = proposer.inFlight[position]
    let outcome = FastOutcome.reproposed(content: pending.entry.content, from: lostAt, to: index)
    fastOutcomes.append(outcome)
    record(.proposalSettled(outcome))
    record(.fastProposed(index: index, content: pending.entry.content, attempt: pending.attempt))
    if retriesWithLeaderOnly { sendToLeaderOnly(pending.entry) } else { broadcastProposal([pending.entry]) }
  }

  /// Whether a proposal that lost its index is resent only to the leader, instead of to every node.
  private var retriesWithLeaderOnly: Bool { retriesWithoutBackoff && role == .follower && leader != noNode }

  private var retriesWithoutBackoff: Bool { config.rules.yieldsUnderContention || config.rules.avoidsStalls }

  /// Rule L1: sends a proposal only to the leader. The proposal still targets a single index: the leader either appends the entry at that
  /// index immediately or doesn't append it at all.
  private mutating func sendToLeaderOnly(_ entry: Entry) {
    var message = Message(kind: .fastProposal, to: leader, from: id, index: entry.index, entries: [entry])
    message.context = FastProposer.leaderOnlyContext
    message.wantsDirectCommit = asksForDirectCommits
    send(message)
  }

  /// Immediately retries each proposal whose index was just taken by another entry. Applies only when retries go to the leader alone
  /// rather than to every node. Such retries need no backoff, because the leader orders competing proposals.
  private mutating func retryLostProposals(committed: LogIndex = 0) {
    guard retriesWithLeaderOnly, !proposer.isInOrder else { return }
    for position in proposer.inFlight.indices where proposer.inFlight[position].ticks == 0 {
      if let lostAt = proposer.inFlight[position].lostAt { retryAtNewIndex(position, lostAt: lostAt, committed: committed) }
    }
  }

  /// Resolves this node's proposals whose target indexes have committed. A proposal may move to another index only after its current index
  /// has committed (rule L1).
  mutating func resolveProposals() {
    guard fastPath else { return }
    let known = min(log.knownCommit, log.lastIndex)
    if config.rules.yieldsUnderContention { proposer.contention.commit(through: known) }
    if proposer.firstIndex > known { return }
    let first = log.firstIndex
    var reader: LogReader = LogReader()
    for position in proposer.inFlight.indices where proposer.inFlight[position].lostAt == nil {
      if proposer.inFlight[position].entry.index <= known {
        resolve(position, first: first, &reader)
      } else if proposer.isInOrder {
        break
      }
    }
    proposer.removeResolved()
    if config.rules.movesLosers && proposer.firstIndex <= known { resolveMoves(through: known) }
    retryLostProposals()
  }

  /// Handles the rejection of a fast proposal. The rejection suggests a free index (rule L5), and may report the value committed at the
  /// proposal's index (rule E3).
  ///
  /// A committed value never changes, so a rejection is valid regardless of its sender, its term or how late it arrives.
  mutating func handleFastRejection(_ message: Message) {
    if broken.contains(.refusalMovesProposal) { proposer.moveProposal(at: message.index) }
    let committed: LogIndex = config.rules.avoidsStalls ? message.fastCommit : 0
    if message.rejectHint > 0 {
      // The rejection suggests a free index in `rejectHint`. The hint is untrusted, so clamp it to the fast window.
      proposer.taken = max(proposer.taken, min(message.rejectHint - 1, max(log.lastIndex, committed) + config.fastWindow))
    }
    guard committed > 0, message.entries.allSatisfy({ $0.index == message.index }) else { return }
    let winner: ContentID? = message.entries.first?.content
    if winner == nil && message.index <= committed && !isLastResort(message) {
      let isOpen: Bool = proposer.inFlight.contains { $0.entry.index == message.index }
      if isOpen { record(.reasoned(.outlastsCompaction(index: message.index))) }
      return
    }
    for position in proposer.inFlight.indices where proposer.inFlight[position].lostAt == nil {
      guard proposer.inFlight[position].entry.index == message.index, !proposer[moveAt: position].hasLostIndex else { continue }
      if message.index <= committed {
        resolve(position, winner: winner == nil && broken.contains(.compactedRejectionMovesProposal) ? ContentID.none : winner)
      } else if winner != proposer.inFlight[position].entry.content {
        // Another value occupies the proposal's index but is not known to be committed yet. Retransmit the proposal on the next tick: if
        // this node is lagging, it learns the outcome only when a retransmission is rejected.
        proposer.retransmitOnNextTick(position, retransmitTicks: config.rules.fastRetransmitTicks)
      }
    }
    proposer.removeResolved()
    retryLostProposals(committed: committed)
  }

  /// Determines a proposal's outcome once this node's own log or snapshot has a committed entry at the proposal's index.
  private mutating func resolve(_ position: Int, first: LogIndex, _ reader: inout LogReader) {
    if proposer[moveAt: position].hasLostIndex { return }
    let index: LogIndex = proposer.inFlight[position].entry.index
    if index < first && role != .leader && looksBeyondCompaction { return }
    if index < first { return resolve(position, winner: nil) }
    // If the entry is temporarily unreadable, ``resumeReading()`` will retry.
    if let winner = reader.label(at: index, in: &log) { resolve(position, winner: winner.content) }
  }

  /// Completes a proposal whose target index has committed, or schedules its retry or handover if another value was committed there.
  ///
  /// - Parameter winner: The committed value, or nil if the entry was compacted. If nil, the outcome is reported as unknown: the proposal
  ///   may have been committed, so a retry could commit it twice.
  private mutating func resolve(_ position: Int, winner: ContentID?) {
    let entry = proposer.inFlight[position].entry
    if let winner, winner != entry.content {
      // A pipeline that its own moved entries push along has had only one collision.
      let isOwnMove: Bool = winner.isMoved && winner.node == id
      if config.rules.yieldsUnderContention && !isOwnMove { proposer.contention.lose() }
      if proposer[moveAt: position].term > 0 && !broken.contains(.handoverFollowsLostIndex) { return awaitMove(position) }
      if config.rules.boundsProposals && !broken.contains(.loserAimsAgain) { return proposer.markLost(position) }
      if retriesWithoutBackoff { return proposer.backOff(position, ticks: 0) }
      // Use randomized exponential backoff so that competing proposers don't target the same index again.
      let doublings = min(proposer.inFlight[position].attempt, Int.bitWidth / 2)
      proposer.backOff(position, ticks: 1 + draw(below: min(1 << doublings, config.rules.fastBackOffTicksMax)))
      return
    }
    let outcome: FastOutcome =
      winner == nil ? .unknown(content: entry.content, index: entry.index) : .committed(content: entry.content, index: entry.index)
    fastOutcomes.append(outcome)
    record(.proposalSettled(outcome))
    if config.rules.yieldsUnderContention { proposer.contention.win(since: proposer.inFlight[position].foreignEntryCountBefore) }
    proposer.markResolved(position)
  }
}
