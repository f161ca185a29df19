extension Replica {
  /// Proposes entries on the fast track if possible, and otherwise through the leader (rules L1, L2, L6).
  ///
  /// The leader gains nothing from the fast track, because its append is already a broadcast.
  ///
  /// - Returns: The receipt of the first entry. The others follow consecutively.
  mutating func propose(_ entries: consuming [Entry]) throws(RaftError) -> ProposalReceipt {
    if let haltReason { throw .halted(haltReason) }
    if fastPath && role != .leader {
      if let reason = reasonForClassic(count: entries.count) {
        record(.classicProposed(leader: leader.ifAny, reason: reason))
        if config.yieldsUnderContention && leader != noNode { proposer.contention.pass(entries.count) }
      } else {
        return .fast(proposeFast(entries))
      }
    }
    let count = entries.count
    guard var leadership = takeLeadership() else {
      try step(Message(kind: .propose, from: id, entries: entries))
      return .forwarded(leader: leader)
    }
    defer { restoreLeadership(leadership) }
    try handleProposal(entries, &leadership.wrappedValue)
    return receiptForAppended(count)
  }

  /// Returns the receipt of the first of the `count` entries that the leader just appended.
  func receiptForAppended(_ count: Int) -> ProposalReceipt {
    let first = log.lastIndex + 1 - LogIndex(count)
    return .appended(index: first, term: term, content: log.entry(at: first)?.content ?? .none)
  }

  /// Returns why a proposal must use the classic track, or nil if it can use the fast track.
  private mutating func reasonForClassic(count: Int) -> ClassicReason? {
    if proposer.isSuspended { return .off }
    if leader == noNode { return .noLeader }
    if log.lastPosition.term != term { return .gateClosed }
    if config.yieldsUnderContention && !proposer.contention.isQuiet {
      return .contention(quiet: proposer.contention.quiet, caution: proposer.contention.caution)
    }
    if proposer.inFlight.count + count > config.fastProposalsMax { return .proposalsFull(countMax: config.fastProposalsMax) }
    if nextTargetIndex() + LogIndex(count) - 1 > log.lastIndex + config.fastWindow { return .windowFull }
    return nil
  }

  /// Returns the first index after everything this node holds, has in flight, or knows to be occupied (rule L6). It leaves room after the
  /// log for proposals already forwarded to the leader.
  private mutating func nextTargetIndex() -> LogIndex {
    let last = log.lastIndex + LogIndex(proposer.contention.unplacedCount)
    return max(last, slots.lastIndex, proposer.lastIndex, min(proposer.taken, log.lastIndex + config.fastWindow)) + 1
  }

  /// Chooses a new index for a proposal that lost its previous one, preferring ``nextTargetIndex()``.
  ///
  /// That index can stay outside the window indefinitely, because rejection hints are untrusted and demoted slots can lie beyond the window
  /// (rule L5). The first fallback ignores the hints. The second takes the last index in the window that none of this node's proposals
  /// targets, preferring an empty slot. The leader then decides all lower indexes, so the log and the window advance even if the proposal
  /// loses again.
  ///
  /// - Returns: Nil if this node's own proposals fill the window. They will make progress on their own.
  private mutating func nextTargetIndexInWindow() -> LogIndex? {
    let first = log.lastIndex + 1
    let last = log.lastIndex + config.fastWindow
    let told = nextTargetIndex()
    if told <= last { return told }
    let held = max(log.lastIndex, slots.lastIndex, proposer.lastIndex) + 1
    if held <= last { return held }
    let live = Set(proposer.inFlight.indices.map { proposer.inFlight[$0].entry.index })
    let free = (first...last).reversed().filter { !live.contains($0) }
    return free.first { slots.entry(at: $0) == nil } ?? free.first
  }

  /// Broadcasts the entries on the fast track and returns the content ID of the first.
  private mutating func proposeFast(_ entries: consuming [Entry]) -> ContentID {
    let first = nextTargetIndex()
    for position in entries.indices {
      entries[position].index = first + LogIndex(position)
      entries[position].content = proposer.nextContent()
      proposer.add(entries[position])
      record(.fastProposed(index: entries[position].index, content: entries[position].content, attempt: 1))
    }
    let content = entries[0].content
    broadcastProposal(entries)
    return content
  }

  /// Sends consecutive entries to every node, including this one.
  private mutating func broadcastProposal(_ entries: [Entry]) {
    let message = Message(kind: .fastProposal, from: id, index: entries[0].index, entries: entries)
    for node in tracker.progress.ids where node != id {
      var copy = message
      copy.to = node
      send(copy)
    }
    handleFastProposal(message)
  }

  /// Retransmits proposals that may have been lost, and retries those whose backoff has expired (rule L1).
  mutating func tickProposals() {
    guard !proposer.inFlight.isEmpty, !broken.contains(.proposalsSentOnce) else { return }
    // On the leader, sending one proposal can commit others and remove them from the list.
    for due in proposer.tick(retransmitTicks: config.fastRetransmitTicks) {
      guard let position = proposer.inFlight.firstIndex(where: { $0.entry.content == due }) else { continue }
      let entry = proposer.inFlight[position].entry
      if let lostAt = proposer.inFlight[position].lostAt {
        retryAtNewIndex(position, lostAt: lostAt)
      } else if asksLeaderAlone && proposer.inFlight[position].attempt > 1 {
        ask(entry)
      } else {
        record(.fastProposalRepeated(index: entry.index, content: entry.content))
        broadcastProposal([entry])
      }
    }
  }

  /// Retries a proposal that lost its index at a new index, if the node is currently able to.
  private mutating func retryAtNewIndex(_ position: Int, lostAt: LogIndex) {
    guard role == .leader || leader != noNode, log.lastPosition.term == term, let aim = nextTargetIndexInWindow() else { return }
    // The leader's log grows while the proposal is in transit, so target an index further ahead after each loss.
    let spare: LogIndex = asksLeaderAlone ? (1 << LogIndex(min(proposer.inFlight[position].attempt - 1, 8))) - 1 : 0
    let index = min(aim + spare, max(aim, log.lastIndex + config.fastWindow))
    proposer.aim(position, at: index)
    let pending = proposer.inFlight[position]
    let outcome = FastOutcome.reproposed(content: pending.entry.content, from: lostAt, to: index)
    fastOutcomes.append(outcome)
    record(.proposalSettled(outcome))
    record(.fastProposed(index: index, content: pending.entry.content, attempt: pending.attempt))
    if asksLeaderAlone { ask(pending.entry) } else { broadcastProposal([pending.entry]) }
  }

  /// Whether a proposal that lost its index is retried with the leader only.
  private var asksLeaderAlone: Bool { config.yieldsUnderContention && role == .follower && leader != noNode }

  /// Rule L1: sends a proposal only to the leader, which appends it at its target index immediately or not at all. It still targets only
  /// that index.
  private mutating func ask(_ entry: Entry) {
    var message = Message(kind: .fastProposal, to: leader, from: id, index: entry.index, entries: [entry])
    message.context = FastProposer.alone
    send(message)
  }

  /// Immediately retries proposals that just lost their index. No backoff is needed, because the leader arbitrates between contenders.
  private mutating func retryLostProposals() {
    guard asksLeaderAlone else { return }
    for position in proposer.inFlight.indices where proposer.inFlight[position].ticks == 0 {
      if let lostAt = proposer.inFlight[position].lostAt { retryAtNewIndex(position, lostAt: lostAt) }
    }
  }

  /// Resolves this node's proposals whose target indexes have committed. Only a commit may move a proposal to another index (rule L1).
  mutating func settleProposals() {
    guard fastPath else { return }
    let known = min(log.frontier, log.lastIndex)
    if config.yieldsUnderContention { proposer.contention.commit(through: known) }
    if proposer.firstIndex > known { return }
    let first = log.firstIndex
    for position in proposer.inFlight.indices where proposer.inFlight[position].lostAt == nil {
      if proposer.inFlight[position].entry.index <= known { settle(position, first: first) }
    }
    proposer.removeSettled()
    retryLostProposals()
  }

  /// Completes a proposal that committed or is covered by a snapshot, or backs off if it lost its index.
  private mutating func settle(_ position: Int, first: LogIndex) {
    let entry = proposer.inFlight[position].entry
    let isHidden = entry.index < first
    let winner = isHidden ? nil : log.entry(at: entry.index)
    // The entry is temporarily unreadable. ``resumeReading()`` will retry.
    if !isHidden && winner == nil { return }
    if let winner, winner.content != entry.content {
      if config.yieldsUnderContention {
        proposer.contention.lose()
        return proposer.backOff(position, ticks: 0)
      }
      // Use randomized exponential backoff so that contenders don't collide again.
      let doublings = min(proposer.inFlight[position].attempt, Int.bitWidth / 2)
      proposer.backOff(position, ticks: 1 + draw(below: min(1 << doublings, config.fastBackOffTicksMax)))
      return
    }
    let outcome: FastOutcome =
      isHidden ? .unknown(content: entry.content, index: entry.index) : .committed(content: entry.content, index: entry.index)
    fastOutcomes.append(outcome)
    record(.proposalSettled(outcome))
    if config.yieldsUnderContention { proposer.contention.win(since: proposer.inFlight[position].strangersBefore) }
    proposer.settle(position)
  }
}
