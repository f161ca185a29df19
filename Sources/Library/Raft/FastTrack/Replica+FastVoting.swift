extension Replica {
  /// Whether this node may cast fast votes (rule R2). Its last leader-approved entry must be from the current term, which proves that its
  /// log is a prefix of the leader's.
  @inline(__always)
  package var isGateOpen: Bool { opensGate(lastTerm: log.lastPosition.term) }

  @inline(__always)
  private func opensGate(lastTerm: Term) -> Bool { lastTerm == term || broken.contains(.voterGateAlwaysOpen) }

  /// The highest index at which a node may store a self-approved entry or count a fast vote (rule L5).
  @inline(__always)
  func windowEnd(behind last: LogIndex) -> LogIndex { broken.contains(.windowUnbounded) ? .max : last + config.fastWindow }

  /// Handles a fast proposal by storing its entries as self-approved, where the node has none yet, and then voting (rules R2, L4, L5).
  mutating func handleFastProposal(_ message: Message) {
    guard fastPath else { return }
    var held: ClosedRange<LogIndex>?
    var wantedThrough: LogIndex?
    var overStaleSlots: [Entry] = []
    let isAwaited: Bool = config.commitsDirectly && message.wantsDirectCommit
    var awaited: [LogIndex] = []
    for position in message.entries.indices {
      let index = message.entries[position].index
      switch fillSlot(with: message.entries[position], from: message.from, acceptsDigests: message.acceptsVotesByID) {
      case .stored:
        if isAwaited { awaited.append(index) }
        fallthrough
      case .held: held = (held?.lowerBound ?? index)...index
      case .beyondWindow(let last): wantedThrough = last
      case .staleAtLeader: overStaleSlots.append(message.entries[position])
      case .refused: break
      }
      if haltReason != nil { return }
    }
    if let held {
      if broken.contains(.votesForWhatIsProposed) {
        voteForProposed(message.entries)
      } else {
        voteForSlots(from: held.lowerBound, through: held.upperBound)
      }
    }
    if !awaited.isEmpty { copyVotes(at: awaited, to: message.from) }
    withLeadership { replica, leadership in
      if replica.config.commitsDirectly { replica.noteAsker(of: message, &leadership) }
      if let wantedThrough { leadership.fast.wantedThrough = wantedThrough }
      for proposal in overStaleSlots { replica.decide(overStaleSlot: proposal, &leadership) }
      if message.context == FastProposer.leaderOnlyContext { replica.decideLeaderOnlyProposal(&leadership) }
      replica.advanceFastTrack(&leadership)
    }
  }

  /// Stores a proposed entry as a self-approved entry, if the node has none at that index and the rules allow it.
  private mutating func fillSlot(with entry: Entry, from proposer: NodeID, acceptsDigests: Bool) -> SlotOutcome {
    let last = log.lastIndex
    if entry.index <= last && !broken.contains(.coveredSlotFilled) {
      let existing = config.recordsDecisions ? log.entry(at: entry.index)?.content : nil
      refuse(entry, from: proposer, acceptsDigests: acceptsDigests, reason: .covered(last, by: existing ?? .none))
      return .refused
    }
    let lastTerm = log.termOrZero(at: last)
    if !opensGate(lastTerm: lastTerm) {
      record(.slotRefused(index: entry.index, content: entry.content, reason: .gateClosed(lastLeaderTerm: lastTerm, term: term)))
      return .refused
    }
    let windowEnd = windowEnd(behind: last)
    if broken.overwritesSlots && entry.index <= windowEnd { slots.makeRoom(for: entry) }
    if broken.contains(.staleSlotOverwritten) && !isFresh(at: entry.index) { slots.makeRoom(for: entry) }
    if slots.isFilled(at: entry.index), let held = slots.entry(at: entry.index) {
      requireSamePayload(held, entry)
      if held.content == entry.content { refreshSlot(at: entry.index) }
      if role == .leader && !isFresh(at: entry.index) { return .staleAtLeader }
      record(.slotTaken(index: entry.index, held: held.content, proposed: entry.content))
      return .held
    }
    if entry.index > windowEnd {
      refuse(entry, from: proposer, acceptsDigests: acceptsDigests, reason: .beyondWindow(last: windowEnd))
      return .beyondWindow(last: windowEnd)
    }
    var own = entry
    own.term = term
    own.insertedBy = .self
    slots.insert(own)
    refreshSlot(at: entry.index)
    if traces(.full), let own: Entry = slots.entry(at: entry.index) { trace(.insert, in: .full, .entries([own])) }
    record(.slotFilled(index: entry.index, content: entry.content, proposer: proposer, lastLeaderTerm: lastTerm, term: term))
    return .stored
  }

  /// Rejects a fast proposal, reporting the entry that occupies the proposal's target index and the next free index (rule L5). The proposer
  /// retries at another index only if the rejection also shows that the occupying entry is committed (rule E3).
  private mutating func refuse(_ entry: Entry, from proposer: NodeID, acceptsDigests: Bool, reason: SlotRefusal) {
    record(.slotRefused(index: entry.index, content: entry.content, reason: reason))
    guard proposer != id, proposer != noNode else { return }
    let omitsPayload: Bool = config.votesByContentID && acceptsDigests
    var existing: [Entry] = log.entry(at: entry.index).map { [omitsPayload ? digest.omittingPayload(of: $0) : $0] } ?? []
    // An entry with no content ID stands for "another value" (rule E7.3).
    if existing.isEmpty && knowsCompactedLoss(of: entry) { existing = [Entry(index: entry.index)] }
    let free = max(log.lastIndex, slots.lastIndex) + 1
    var rejection: Message = Message(kind: .fastVote, to: proposer, index: entry.index, entries: existing, reject: true, rejectHint: free)
    // Rule E3: if a rejection reports the index as committed but carries no entry, the proposer assumes that the entry was compacted. So
    // don't report a commit if the entry is missing only because the storage read failed.
    if config.avoidsStalls && (!existing.isEmpty || entry.index < log.firstIndex) {
      rejection.fastCommit = broken.contains(.rejectionOverstatesCommit) ? log.lastIndex : min(log.knownCommit, log.lastIndex)
    }
    send(rejection)
  }

  /// Sends the leader votes for the self-approved entries from `first` through `last`. The message also repeats the votes for the lowest
  /// few entries below that range, in case those votes were lost (rule L4). It is not sent until all of these entries are durable
  /// (rule R11).
  ///
  /// The leader decides indexes in order, so the lowest indexes block all others. Once they are decided, the next indexes become the lowest
  /// and their votes are repeated in turn. Every lost vote is therefore recovered eventually, and the repeat count affects only how long
  /// that takes.
  private mutating func voteForSlots(from first: LogIndex, through last: LogIndex) {
    guard leader != noNode else {
      // Clear the last vote target, so that the node sends its votes for all self-approved entries once it learns of a leader.
      lastVoteTarget = nil
      return
    }
    let repeatCount: Int = broken.contains(.votesNotRepeated) ? 0 : config.fastVoteRepeatsMax
    if hasStaleSlots {
      return voteForFreshSlots(from: first, through: last, repeatCount: repeatCount, omitsPayloads: votesByID)
    }
    let new = slots.positions(from: first, through: last)
    let repeated = 0..<min(new.lowerBound, repeatCount)
    if repeated.upperBound == new.lowerBound {
      recordVote(0..<new.upperBound)
    } else {
      recordVote(new)
      recordVote(repeated)
    }
    sendVotes(votesByID ? slots.digestEntries(at: repeated, new, digest) : slots.entries(at: repeated, new))
  }

  mutating func recordVote(_ positions: Range<Int>) {
    guard let last = positions.last else { return }
    record(.fastVoteSent(leader: leader, term: term, first: slots.index(at: positions.lowerBound), last: slots.index(at: last)))
  }

  /// Sends votes for entries that this node holds, split across messages to respect the size limit.
  mutating func sendVotes(_ held: consuming [Entry]) {
    while let last = held.last {
      let part = held.prefix(sizeInBytesMax: config.sizePerMessageMax)
      let index = part.count == held.count ? last.index : part[part.count - 1].index
      send(Message(kind: .fastVote, to: leader, index: index, entries: part))
      if part.count == held.count { return }
      held.removeFirst(part.count)
    }
  }

  /// Sends votes for all self-approved entries, once the node may vote (rule R2) and knows the leader (rule L4).
  mutating func voteForHeldSlots() {
    guard fastPath, !slots.isEmpty, role == .follower, leader != noNode, isGateOpen else { return }
    let target = LastVoteTarget(term: term, leader: leader)
    guard target != lastVoteTarget, !broken.contains(.heldSlotsNotVotedFor) else { return }
    lastVoteTarget = target
    voteForSlots(from: 0, through: slots.lastIndex)
  }
}

/// The result of trying to store a proposed entry as a self-approved entry.
private enum SlotOutcome {
  /// The node has just stored the proposal, so it can vote.
  case stored
  /// The node already had a self-approved entry at the index, so it can vote. The entry is either this proposal or an earlier one.
  case held
  /// The node is the leader, and has a stale self-approved entry with another value at the index (rule E5).
  case staleAtLeader
  /// The rules forbid this node to store the proposal as a self-approved entry.
  case refused
  /// The proposal's index is beyond the fast window, which ends at `last` (rule L5).
  case beyondWindow(last: LogIndex)
}
