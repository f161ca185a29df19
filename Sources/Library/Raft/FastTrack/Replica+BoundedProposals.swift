/// Rules E4 and E5 (`ProtocolRules.boundsProposals`): a fast proposal targets only one index, and only for a limited time.
extension Replica {
  /// Rule E4: submits the proposals that lost their indexes as classic proposals, if the node knows a leader. Their content IDs can never
  /// commit, so this commits nothing twice.
  mutating func handOverLostProposals() {
    while leader != noNode && haltReason == nil, let first: FastProposer.Pending = proposer.lost.first, first.ticks == 0 {
      let entries: [Entry] = proposer.lost.map { Entry(data: $0.entry.data) }.prefix(sizeInBytesMax: config.sizePerMessageMax)
      guard let receipt: ProposalReceipt = submitClassic(entries) else { return proposer.postponeHandover() }
      for (position, lost) in proposer.removeLost(entries.count).enumerated() {
        fastHandovers.append(
          FastHandover(
            content: lost.entry.content, lostIndex: lost.lostAt ?? 0, payload: lost.entry.data, receipt: receipt.advanced(by: position),
            term: term))
      }
    }
  }

  /// Appends the entries or forwards them to the leader. Returns nil if this node is the leader and cannot accept proposals right now.
  private mutating func submitClassic(_ entries: [Entry]) -> ProposalReceipt? {
    guard var leadership: Boxed<Leadership> = takeLeadership() else {
      var message: Message = forwardedProposal(of: entries)
      message.to = leader
      message.wantsDirectCommit = asksForDirectCommits
      if guardsProposalEndings {
        let age: Int = proposer.lost.prefix(entries.count).reduce(0) { max($0, $1.age) }
        message.handoverTicks = UInt64(max(proposalLifetime - age, 0))
      }
      send(message)
      if config.rules.yieldsUnderContention { proposer.contention.noteForwarded(entries.count) }
      return .forwarded(leader: leader, number: message.proposalNumber)
    }
    defer { restoreLeadership(leadership) }
    do throws(RaftError) { try handleProposal(entries, &leadership.wrappedValue) } catch { return nil }
    return receiptForAppended(entries.count)
  }

  /// Ages the node's slots and proposals by one tick. A proposal that is still open after two election timeouts expires (rule E4).
  mutating func tickLifetimes() {
    slots.fresh.tick()
    ageHeldHandovers()
    guard proposer.pendingCount > 0 else { return }
    let ageMax: Int = broken.contains(.proposalsNeverExpire) ? .max : proposalLifetime
    for expired in proposer.age(ticksMax: ageMax) {
      if broken.contains(.expiredProposalHandedOver) && expired.lostAt == nil {
        proposer.addLost(FastProposer.Pending(entry: expired.entry))
        continue
      }
      let index: LogIndex = expired.lostAt ?? expired.entry.index
      // A vote for the node's own copy could still revive the proposal.
      if slots.entry(at: index)?.content == expired.entry.content { slots.fresh.remove(index) }
      let outcome: FastOutcome = .unknown(content: expired.entry.content, index: index)
      fastOutcomes.append(outcome)
      record(.proposalSettled(outcome))
    }
    handOverLostProposals()
  }

  /// Whether self-approved entries go stale (rule E5).
  @inline(__always)
  var tracksFreshness: Bool { config.rules.boundsProposals && !broken.contains(.staleSlotsCountAsFresh) }

  /// Whether the node may vote for its self-approved entry at `index` or, as the leader, choose it (rule E5).
  @inline(__always)
  package func isFresh(at index: LogIndex) -> Bool { !tracksFreshness || slots.fresh.contains(index) }

  /// The self-approved entries that the node may vote for or, as the leader, has yet to decide (rule E5).
  package var freshSlotEntries: [Entry] { slots.entries.filter { isFresh(at: $0.index) } }

  /// Whether the node holds a self-approved entry that is no longer fresh (rule E5).
  @inline(__always)
  package var hasStaleSlots: Bool { tracksFreshness && slots.fresh.count < slots.count }

  /// Records that the node has just received the proposal that it holds at `index`.
  @inline(__always)
  mutating func refreshSlot(at index: LogIndex) {
    if tracksFreshness { slots.fresh.refresh(index, ticks: config.electionTicks) }
  }

  /// Votes for the fresh self-approved entries in `first...last`, and repeats the votes for the lowest `repeatCount` fresh entries below
  /// that range (rules E5, L4).
  mutating func voteForFreshSlots(from first: LogIndex, through last: LogIndex, repeatCount: Int, omitsPayloads: Bool) {
    var votes: [Entry] = []
    var run: Range<Int> = 0..<0
    for index in slots.fresh.indexes(from: first, through: last, lowerCount: repeatCount) {
      guard let entry: Entry = slots.entry(at: index) else { continue }
      votes.append(omitsPayloads ? digest.omittingPayload(of: entry) : entry)
      let position: Range<Int> = slots.positions(from: index, through: index)
      if position.lowerBound != run.upperBound {
        recordVote(run)
        run = position
      }
      run = run.lowerBound..<position.upperBound
    }
    recordVote(run)
    sendVotes(votes)
  }
}
