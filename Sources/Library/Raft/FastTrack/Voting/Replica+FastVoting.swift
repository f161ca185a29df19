/// Rule R2: a node stores a fast proposal in the empty slot at its index, and *votes*: it tells the leader what that slot holds. It does so
/// only if its last log entry is from the current term, which shows that its log matches the leader's.
///
/// A *slot* holds one entry for an index beyond the end of the log. That entry is *self-approved*, since no leader has chosen it, while
/// those in the log are *leader-approved*. A proposal never replaces what is in a slot, so the vote may be for an earlier proposal. The
/// vote leaves once the slot is durable (rule R11).
extension Replica {
  /// Whether this node may cast fast votes (rule R2). Its last log entry must be from the current term, which proves that its log is a
  /// prefix of the leader's.
  @inline(__always)
  package var mayCastFastVotes: Bool { mayCastFastVotes(lastTerm: log.lastPosition.term) }

  @inline(__always)
  func mayCastFastVotes(lastTerm: Term) -> Bool { lastTerm == term || broken.contains(.voterGateAlwaysOpen) }

  /// The end of the *fast window* of a log that ends at `last`: the highest index at which a node stores a fast proposal or counts a vote.
  /// This bounds its memory (rule L5).
  @inline(__always)
  func windowEnd(behind last: LogIndex) -> LogIndex { broken.contains(.windowUnbounded) ? .max : last + config.fastWindow }

  /// Stores each entry of a fast proposal in the slot for its index, beyond the log, unless that is taken. Then votes: it tells the leader
  /// what those slots hold.
  mutating func handleFastProposal(_ proposal: Message) {
    guard fastPath else { return }
    let filling: SlotFilling = fillSlots(with: proposal)
    if haltReason != nil { return }
    if let held: ClosedRange<LogIndex> = filling.held {
      if broken.contains(.votesForWhatIsProposed) {
        voteForProposed(proposal.entries)
      } else {
        voteForSlots(from: held.lowerBound, through: held.upperBound, prepared: filling.copiedVotes)
      }
    }
    if !filling.copiedVotes.isEmpty { copyVotes(filling.copiedVotes, to: proposal.from) }
    withLeadership { $0.handleAsLeader(proposal, after: filling, &$1) }
  }

  /// Does what only the leader does with a fast proposal, once it has stored it: appends the values that need not wait for votes, and
  /// appends those that lost their indexes at later ones.
  private mutating func handleAsLeader(_ proposal: Message, after filling: SlotFilling, _ leadership: inout Leadership) {
    if config.rules.commitsDirectly { noteAsker(of: proposal, &leadership) }
    if let wantedThrough: LogIndex = filling.wantedThrough { leadership.fast.wantedThrough = wantedThrough }
    for entry in filling.overStaleSlots { decide(overStaleSlot: entry, &leadership) }
    if proposal.isForLeaderOnly { decideLeaderOnlyProposal(&leadership) }
    advanceFastTrack(&leadership)
    if config.rules.movesLosers { moveLosers(in: proposal, &leadership) }
  }

  /// Sends the leader votes for the self-approved entries from `first` through `last`. The message also repeats the votes for the lowest
  /// few entries below that range, in case those votes were lost (rule L4). It is not sent until all of these entries are durable
  /// (rule R11).
  ///
  /// The leader decides indexes in order, so the lowest indexes block all others. Once they are decided, the next indexes become the lowest
  /// and their votes are repeated in turn. Every lost vote is therefore recovered eventually, and the repeat count affects only how long
  /// that takes.
  ///
  /// - Parameter prepared: Votes without payloads that the caller has already built for part of the range. They are sent if they cover it.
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
    let new: Range<Int> = slots.positions(from: first, through: last)
    let repeated: Range<Int> = 0..<min(new.lowerBound, repeatCount)
    if repeated.upperBound == new.lowerBound {
      observeVotes(for: 0..<new.upperBound)
    } else {
      observeVotes(for: new)
      observeVotes(for: repeated)
    }
    let arePrepared: Bool = votesByID && repeated.isEmpty && prepared.count == new.count
    if arePrepared { return sendVotes(prepared) }
    sendVotes(votesByID ? slots.digestEntries(at: repeated, new, digest) : slots.entries(at: repeated, new))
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

  /// Votes for all the fresh proposals in this follower's slots, once per term, as soon as its log matches the leader's (rules R2, L4).
  /// Votes that it sent in earlier terms no longer count.
  mutating func voteForHeldSlots() {
    guard fastPath, !slots.isEmpty, role == .follower, leader != noNode, mayCastFastVotes else { return }
    let target = LastVoteTarget(term: term, leader: leader)
    guard target != lastVoteTarget, !broken.contains(.heldSlotsNotVotedFor) else { return }
    lastVoteTarget = target
    voteForSlots(from: 0, through: slots.lastIndex)
  }
}
