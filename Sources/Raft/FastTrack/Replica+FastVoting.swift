extension Replica {
  /// Rule R2, the voter's gate: the node shares the prefix of its term's leader, because its last leader-approved entry is of that term.
  @inline(__always)
  package var isGateOpen: Bool { opensGate(lastTerm: log.lastPosition.term) }

  @inline(__always)
  private func opensGate(lastTerm: Term) -> Bool { lastTerm == term || broken.contains(.voterGateAlwaysOpen) }

  /// Rule L5: the highest index at which a slot is filled, or a vote is counted.
  @inline(__always)
  func windowEnd(behind last: LogIndex) -> LogIndex { broken.contains(.windowUnbounded) ? .max : last + config.fastWindow }

  /// Takes a fast proposal: fills empty slots, then votes (rules R2, L4, L5).
  mutating func handleFastProposal(_ message: Message) {
    guard fastPath else { return }
    var held: ClosedRange<LogIndex>?
    var wantedThrough: LogIndex?
    for position in message.entries.indices {
      let index = message.entries[position].index
      switch fillSlot(with: message.entries[position], from: message.from) {
      case .held: held = (held?.lowerBound ?? index)...index
      case .beyondWindow(let last): wantedThrough = last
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
    lead { replica, leadership in
      if let wantedThrough { leadership.fast.wantedThrough = wantedThrough }
      if message.context == FastProposer.alone { replica.decideForLoser(&leadership) }
      replica.advanceFastTrack(&leadership)
    }
  }

  /// Puts a proposed entry into its slot, if that is empty and the node may.
  private mutating func fillSlot(with entry: Entry, from proposer: NodeID) -> SlotOutcome {
    let last = log.lastIndex
    if entry.index <= last && !broken.contains(.coveredSlotFilled) {
      let standing = config.recordsDecisions ? log.entry(at: entry.index)?.content : nil
      refuse(entry, from: proposer, reason: .covered(last, by: standing ?? .none))
      return .refused
    }
    let lastTerm = log.termOrZero(at: last)
    if !opensGate(lastTerm: lastTerm) {
      record(.slotRefused(index: entry.index, content: entry.content, reason: .gateClosed(lastLeaderTerm: lastTerm, term: term)))
      return .refused
    }
    let windowEnd = windowEnd(behind: last)
    if broken.overwritesSlots && entry.index <= windowEnd { slots.makeRoom(for: entry) }
    if let held = slots.entry(at: entry.index) {
      requireSamePayload(held, entry)
      record(.slotTaken(index: entry.index, held: held.content, proposed: entry.content))
      return .held
    }
    if entry.index > windowEnd {
      refuse(entry, from: proposer, reason: .beyondWindow(last: windowEnd))
      return .beyondWindow(last: windowEnd)
    }
    var own = entry
    own.term = term
    own.insertedBy = .self
    slots.insert(own)
    trace(.insert, in: .full, .entries([own]))
    record(.slotFilled(index: entry.index, content: entry.content, proposer: proposer, lastLeaderTerm: lastTerm, term: term))
    return .held
  }

  /// Tells a proposer what stands at its index, and which index is free (rule L5). It moves nothing: only a commit does.
  private mutating func refuse(_ entry: Entry, from proposer: NodeID, reason: SlotRefusal) {
    record(.slotRefused(index: entry.index, content: entry.content, reason: reason))
    guard proposer != id, proposer != noNode else { return }
    let standing = log.entry(at: entry.index).map { [$0] } ?? []
    let free = max(log.lastIndex, slots.lastIndex) + 1
    send(Message(kind: .fastVote, to: proposer, index: entry.index, entries: standing, reject: true, rejectHint: free))
  }

  /// Tells the leader what this node holds in its slots from index `first` up to `last`, and again what it holds in the lowest slots below,
  /// in case these votes were lost (rule L4). The message leaves behind the writes of all these slots (rule R11).
  ///
  /// The leader decides index after index, so the lowest slots are what everything above waits for, and once they are decided the next ones
  /// are the lowest: how many are repeated sets the pace at which lost votes are made up for, not whether they are.
  private mutating func voteForSlots(from first: LogIndex, through last: LogIndex) {
    guard leader != noNode else {
      // The votes are due as soon as a leader is known.
      lastVotingOccasion = nil
      return
    }
    let new = slots.positions(from: first, through: last)
    let repeated = 0..<(broken.contains(.votesNotRepeated) ? 0 : min(new.lowerBound, config.fastVoteRepeatsMax))
    if repeated.upperBound == new.lowerBound {
      recordVote(0..<new.upperBound)
    } else {
      recordVote(new)
      recordVote(repeated)
    }
    sendVotes(repeated, new)
  }

  private mutating func recordVote(_ positions: Range<Int>) {
    guard let last = positions.last else { return }
    record(.fastVoteSent(leader: leader, term: term, first: slots.index(at: positions.lowerBound), last: slots.index(at: last)))
  }

  /// Sends the entries at these positions of the slots, in as many messages as their size takes.
  private mutating func sendVotes(_ repeated: Range<Int>, _ new: Range<Int>) {
    var held = slots.entries(at: repeated, new)
    while let last = held.last {
      let part = held.prefix(sizeInBytesMax: config.sizePerMessageMax)
      let index = part.count == held.count ? last.index : part[part.count - 1].index
      send(Message(kind: .fastVote, to: leader, index: index, entries: part))
      if part.count == held.count { return }
      held.removeFirst(part.count)
    }
  }

  /// Votes for everything it holds as soon as it may: when the gate opens, when the leader becomes known (rule L4).
  mutating func voteForHeldSlots() {
    guard fastPath, !slots.isEmpty, role == .follower, leader != noNode, isGateOpen else { return }
    let occasion = VotingOccasion(term: term, leader: leader)
    guard occasion != lastVotingOccasion, !broken.contains(.heldSlotsNotVotedFor) else { return }
    lastVotingOccasion = occasion
    voteForSlots(from: 0, through: slots.lastIndex)
  }
}

/// What became of a proposed entry at a node.
private enum SlotOutcome {
  /// The slot is filled, with this entry or another one, so that the node has something to vote for.
  case held
  /// The node may not fill the slot.
  case refused
  /// The slot is beyond the window, which ends at an index (rule L5).
  case beyondWindow(last: LogIndex)
}
