/// What became of the entries of a fast proposal.
struct SlotFilling {
  /// The lowest and the highest index at which the node can vote, for this proposal or for an earlier one.
  var held: ClosedRange<LogIndex>?
  /// The votes for the newly filled indexes, without payloads, if the proposer wants copies of them (rule E6).
  var copiedVotes: [Entry] = []
  /// The end of the fast window, if an entry was beyond it (rule L5).
  var wantedThrough: LogIndex?
  /// The entries that the leader could not store, because it has a stale self-approved entry with another value there (rule E5).
  var overStaleSlots: [Entry] = []

  /// Extends the range of indexes to vote for. Calls come in index order.
  fileprivate mutating func hold(_ indexes: ClosedRange<LogIndex>) { held = (held?.lowerBound ?? indexes.lowerBound)...indexes.upperBound }
}

/// Why a proposed entry cannot be stored in the slot for its index.
private enum SlotObstacle {
  /// The leader-approved log has an entry at the index.
  case covered
  /// The last log entry is not from the current term, so the log may not match the leader's (rule R2).
  case gateClosed
  /// There already is a self-approved entry at the index.
  case filled
  /// The index is beyond the fast window (rule L5).
  case beyondWindow
}

extension Replica {
  /// Stores the entries of a fast proposal in their *slots*, the places for entries beyond the log that no leader has chosen yet. Returns
  /// what to vote for. Consecutive entries that meet no obstacle are stored together.
  mutating func fillSlots(with message: Message) -> SlotFilling {
    var filling = SlotFilling()
    let last = log.lastPosition
    mutateSlots(before: message, after: last)
    var start = 0
    while start < message.entries.count && haltReason == nil {
      if let obstacle = obstacle(at: message.entries[start].index, after: last) {
        meet(obstacle, with: message.entries[start], in: message, &filling)
        start += 1
        continue
      }
      var end = start + 1
      // A full trace has one event for each entry, so it needs them stored one by one.
      if !traces(.full) {
        while end < message.entries.count && obstacle(at: message.entries[end].index, after: last) == nil { end += 1 }
      }
      store(start..<end, of: message, lastLeaderTerm: last.term, &filling)
      start = end
    }
    return filling
  }

  /// Returns why a fast proposal for `index` cannot be stored beyond a log that ends at `last`, or nil if it can.
  @inline(__always)
  private mutating func obstacle(at index: LogIndex, after last: EntryPosition) -> SlotObstacle? {
    if index <= last.index && !broken.contains(.coveredSlotFilled) { return .covered }
    if !mayCastFastVotes(lastTerm: last.term) { return .gateClosed }
    if slots.isFilled(at: index) { return .filled }
    return index > windowEnd(behind: last.index) ? .beyondWindow : nil
  }

  /// Puts the entries at `positions` of a fast proposal into their empty slots, marked as self-approved (not chosen by a leader), and notes
  /// in `filling` that the node can vote for them.
  private mutating func store(_ positions: Range<Int>, of message: Message, lastLeaderTerm: Term, _ filling: inout SlotFilling) {
    var own = message.entries.part(positions)
    for position in own.indices {
      own[position].term = term
      own[position].insertedBy = .self
    }
    slots.insert(own)
    let wantsCopies = config.rules.commitsDirectly && message.wantsDirectCommit
    if wantsCopies { filling.copiedVotes.reserveCapacity(message.entries.count) }
    for position in own.indices {
      let index = own[position].index
      refreshSlot(at: index)
      if wantsCopies { filling.copiedVotes.append(digest.omittingPayload(of: own[position])) }
      guard config.recordsDecisions else { continue }
      record(.slotFilled(index: index, content: own[position].content, proposer: message.from, lastLeaderTerm: lastLeaderTerm, term: term))
    }
    trace(.insert, in: .full, .entries(own))
    filling.hold(own[0].index...own[own.count - 1].index)
  }

  /// Handles an entry of a fast proposal that cannot be stored. Depending on the obstacle, the node rejects it, ignores it, or votes for
  /// what the slot already holds.
  private mutating func meet(_ obstacle: SlotObstacle, with entry: Entry, in message: Message, _ filling: inout SlotFilling) {
    let last = log.lastPosition
    switch obstacle {
    case .covered:
      let existing = config.recordsDecisions ? log.entry(at: entry.index)?.content : nil
      refuse(entry, in: message, reason: .covered(last.index, by: existing ?? .none))
    case .gateClosed:
      record(.slotRefused(index: entry.index, content: entry.content, reason: .gateClosed(lastLeaderTerm: last.term, term: term)))
    case .filled: keepSlot(against: entry, &filling)
    case .beyondWindow:
      let end = windowEnd(behind: last.index)
      refuse(entry, in: message, reason: .beyondWindow(last: end))
      filling.wantedThrough = end
    }
  }

  /// Handles a proposal for a slot that is already filled. The slot is never overwritten (rule R2), so the node votes for what it holds,
  /// unless that is stale. If it is the same proposal, it becomes fresh again.
  private mutating func keepSlot(against entry: Entry, _ filling: inout SlotFilling) {
    guard let held = slots.entry(at: entry.index) else { return }
    requireSamePayload(held, entry)
    if held.content == entry.content { refreshSlot(at: entry.index) }
    if role == .leader && !isFresh(at: entry.index) { return filling.overStaleSlots.append(entry) }
    record(.slotTaken(index: entry.index, held: held.content, proposed: entry.content))
    if !isFresh(at: entry.index) { record(.reasoned(.withholdsStaleVote(index: entry.index))) }
    filling.hold(entry.index...entry.index)
  }

  /// Rejects a fast proposal, reporting the entry that occupies the proposal's target index and the next free index (rule L5). The proposer
  /// retries at another index only if the rejection also shows that the occupying entry is committed (rule E3).
  private mutating func refuse(_ entry: Entry, in message: Message, reason: SlotRefusal) {
    let proposer = message.from
    record(.slotRefused(index: entry.index, content: entry.content, reason: reason))
    guard proposer != id, proposer != noNode else { return }
    let omitsPayload: Bool = config.rules.votesByContentID && message.acceptsVotesByID
    var existing: [Entry] = log.entry(at: entry.index).map { [omitsPayload ? digest.omittingPayload(of: $0) : $0] } ?? []
    // An entry with no content ID stands for "another value" (rule E7.3).
    if existing.isEmpty && knowsCompactedLoss(of: entry) { existing = [Entry(index: entry.index)] }
    var rejection = Message(kind: .fastVote, to: proposer, index: entry.index, entries: existing, reject: true)
    rejection.freeIndex = max(log.lastIndex, slots.lastIndex) + 1
    // Rule E3: if a rejection reports the index as committed but carries no entry, the proposer assumes that the entry was compacted. So
    // don't report a commit if the entry is missing only because the storage read failed.
    let knowsOccupant: Bool = !existing.isEmpty || entry.index < log.firstIndex
    if config.rules.avoidsStalls && knowsOccupant {
      rejection.fastCommit = broken.contains(.rejectionOverstatesCommit) ? log.lastIndex : min(log.knownCommit, log.lastIndex)
    }
    send(rejection)
    if config.rules.movesLosers && logRulesOutMove(of: entry, in: message.moveTerm) { refuseMove(of: entry, in: message.moveTerm) }
  }
}
