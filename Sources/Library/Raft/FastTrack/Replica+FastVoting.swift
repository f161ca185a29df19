extension Replica {
  /// Whether this node may cast fast votes (rule R2). Its last leader-approved entry must be from the current term, which proves that its
  /// log is a prefix of the leader's.
  @inline(__always)
  package var isGateOpen: Bool { opensGate(lastTerm: log.lastPosition.term) }

  @inline(__always)
  func opensGate(lastTerm: Term) -> Bool { lastTerm == term || broken.contains(.voterGateAlwaysOpen) }

  /// The highest index at which a node may store a self-approved entry or count a fast vote (rule L5).
  @inline(__always)
  func windowEnd(behind last: LogIndex) -> LogIndex { broken.contains(.windowUnbounded) ? .max : last + config.fastWindow }

  /// Handles a fast proposal by storing its entries as self-approved, where the node has none yet, and then voting (rules R2, L4, L5).
  mutating func handleFastProposal(_ message: Message) {
    guard fastPath else { return }
    let filling = fillSlots(with: message)
    if haltReason != nil { return }
    if let held = filling.held {
      if broken.contains(.votesForWhatIsProposed) {
        voteForProposed(message.entries)
      } else {
        voteForSlots(from: held.lowerBound, through: held.upperBound, prepared: filling.awaited)
      }
    }
    if !filling.awaited.isEmpty { copyVotes(filling.awaited, to: message.from) }
    withLeadership { replica, leadership in
      if replica.config.rules.commitsDirectly { replica.noteAsker(of: message, &leadership) }
      if let wantedThrough = filling.wantedThrough { leadership.fast.wantedThrough = wantedThrough }
      for proposal in filling.overStaleSlots { replica.decide(overStaleSlot: proposal, &leadership) }
      if message.context == FastProposer.leaderOnlyContext { replica.decideLeaderOnlyProposal(&leadership) }
      replica.advanceFastTrack(&leadership)
      if replica.config.rules.movesLosers { replica.moveLosers(in: message, &leadership) }
    }
  }

  /// Sends the leader votes for the self-approved entries from `first` through `last`. The message also repeats the votes for the lowest
  /// few entries below that range, in case those votes were lost (rule L4). It is not sent until all of these entries are durable
  /// (rule R11).
  ///
  /// The leader decides indexes in order, so the lowest indexes block all others. Once they are decided, the next indexes become the lowest
  /// and their votes are repeated in turn. Every lost vote is therefore recovered eventually, and the repeat count affects only how long
  /// that takes.
  ///
  /// - Parameter prepared: Votes without payloads for some of the range. Usually they are all that is needed.
  private mutating func voteForSlots(from first: LogIndex, through last: LogIndex, prepared: [Entry] = []) {
    guard leader != noNode else {
      // Clear the last vote target, so that the node sends its votes for all self-approved entries once it learns of a leader.
      lastVoteTarget = nil
      return
    }
    let repeatCount: Int = broken.contains(.votesNotRepeated) ? 0 : config.rules.fastVoteRepeatsMax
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
    if votesByID && repeated.isEmpty && prepared.count == new.count { return sendVotes(prepared) }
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
