/// Rule E5: a self-approved entry is *fresh* for one election timeout after its proposal last arrived. A stale one gets no vote, so that a
/// write cannot commit long after its client has given up. It is still kept and reported.
extension Replica {
  /// Whether self-approved entries go stale.
  @inline(__always)
  var tracksFreshness: Bool { config.rules.boundsProposals && !broken.contains(.staleSlotsCountAsFresh) }

  /// Whether the proposal in the slot at `index` last arrived in this term and within an election timeout. Only then may the node vote for
  /// it or, as the leader, choose it.
  @inline(__always)
  package func isFresh(at index: LogIndex) -> Bool { !tracksFreshness || slots.fresh.contains(index) }

  /// The self-approved entries that the node may vote for or, as the leader, has yet to decide.
  package var freshSlotEntries: [Entry] { slots.entries.filter { isFresh(at: $0.index) } }

  /// Whether the node holds a self-approved entry that is no longer fresh.
  @inline(__always)
  package var hasStaleSlots: Bool { tracksFreshness && slots.fresh.count < slots.count }

  /// Records that the proposal in the slot at `index` has just arrived, so that the node may vote for it for another election timeout.
  @inline(__always)
  mutating func refreshSlot(at index: LogIndex) {
    if tracksFreshness { slots.fresh.refresh(index, ticks: config.electionTicks) }
  }

  /// Votes for the slots in `first...last` whose proposals arrived recently (rule E5), and repeats the votes for the lowest `repeatCount`
  /// such slots below that range, in case they were lost (rule L4).
  mutating func voteForFreshSlots(from first: LogIndex, through last: LogIndex, repeatCount: Int, omitsPayloads: Bool) {
    var votes: [Entry] = []
    // Observers get one record for each run of adjacent slots.
    var run: Range<Int> = 0..<0
    for index in slots.fresh.indexes(from: first, through: last, lowerCount: repeatCount) {
      guard let entry: Entry = slots.entry(at: index) else { continue }
      votes.append(omitsPayloads ? digest.omittingPayload(of: entry) : entry)
      let position: Range<Int> = slots.positions(from: index, through: index)
      if position.lowerBound != run.upperBound {
        observeVotes(for: run)
        run = position
      }
      run = run.lowerBound..<position.upperBound
    }
    observeVotes(for: run)
    sendVotes(votes)
  }
}
