extension Replica {
  /// Takes a vote at the leader, or at a proposer the word that its index is taken.
  mutating func handleFastVote(_ message: Message) {
    guard fastPath else { return }
    if message.reject {
      if broken.contains(.refusalMovesProposal) { proposer.moveProposal(at: message.index) }
      noteTaken(before: message.rejectHint)
      return
    }
    guard role == .leader else {
      record(.messageIgnored(kind: .fastVote, from: message.from, reason: "only the leader of term \(term) counts votes"))
      return
    }
    lead { $0.countVotes(in: message, &$1) }
  }

  /// Rule R14.6: whose votes commit an index. Those of learners do not.
  @inline(__always)
  private var fastVoters: NodeIDSet {
    let voters = tracker.config.voters.incoming.voters
    return broken.contains(.learnersCommitFast) ? voters.union(tracker.config.learners) : voters
  }

  /// Counts a voter's votes, and does what they allow.
  private mutating func countVotes(in message: Message, _ leadership: inout Leadership) {
    guard fastVoters.contains(message.from) || tracker.config.voters.outgoing.voters.contains(message.from) else {
      for entry in message.entries { record(.fastVoteIgnored(voter: message.from, index: entry.index, reason: .notVoter)) }
      return advanceFastTrack(&leadership)
    }
    for position in message.entries.indices {
      let index = message.entries[position].index
      let isKnown = leadership.fast.possibleEntries.contains(message.entries[position].content, at: index, of: message.from)
      let countsRepeats = broken.contains(.repeatedVoteCounts)
      if isKnown && !countsRepeats {
        record(.fastVoteIgnored(voter: message.from, index: index, reason: index > log.frontier ? .repeated : .outOfRange))
        continue
      }
      count(message.entries[position], from: message.from, countsRepeats: countsRepeats, &leadership)
      if haltReason != nil { return }
    }
    advanceFastTrack(&leadership)
  }

  /// Rule L5: a refusal names the next free index. Nobody vouches for the number, so it counts within the window only.
  private mutating func noteTaken(before free: LogIndex) {
    guard free > 0 else { return }
    proposer.taken = max(proposer.taken, min(free - 1, log.lastIndex + config.fastWindow))
  }

  /// Counts what a voter of the configuration holds at one index (rules R2, R4, R14.6). Only the leader's own term comes this far.
  private mutating func count(_ entry: Entry, from voter: NodeID, countsRepeats: Bool, _ leadership: inout Leadership) {
    guard entry.index > log.frontier, entry.index <= max(windowEnd(behind: log.lastIndex), slots.lastIndex) else {
      record(.fastVoteIgnored(voter: voter, index: entry.index, reason: .outOfRange))
      return
    }
    let votersMax = tracker.progress.count
    switch leadership.fast.possibleEntries.count(voter: voter, entry: entry, votersMax: votersMax, countsRepeats: countsRepeats) {
    case .counted:
      if let held = entry.index <= log.lastIndex ? log.entry(at: entry.index) : slots.entry(at: entry.index) {
        requireSamePayload(held, entry)
      }
      recordCount(entry, voter: voter, &leadership)
    case .conflicting(let known): requireSamePayload(known, entry)
    case .repeated: record(.fastVoteIgnored(voter: voter, index: entry.index, reason: .repeated))
    }
  }

  private mutating func recordCount(_ entry: Entry, voter: NodeID, _ leadership: inout Leadership) {
    guard config.recordsDecisions, let tally = leadership.fast.possibleEntries.tally(at: entry.index) else { return }
    record(
      .fastVoteCounted(
        index: entry.index, voter: voter, content: entry.content,
        votesForContent: tally.votes.count { $0.content == entry.content }, votes: tally.votes.count, voters: tracker.voterNodes.count))
  }

  /// Decides and commits what the votes allow, index after index, and tells everybody if something came of it (rules R4, R5, L4).
  mutating func advanceFastTrack(_ leadership: inout Leadership) {
    guard fastPath, haltReason == nil else { return }
    let lastBefore = log.lastIndex
    let fastBefore = log.fast
    noteFastTrackState(&leadership)
    if closure(&leadership) == nil {
      while decideByQuorum(&leadership) {}
      if broken.contains(.decisionReplaced) { while replaceDecided(&leadership) {} }
      while commitFast(&leadership) {}
    } else {
      if !broken.contains(.heldUndecidedWhileClosed) { _ = decideAllHeld(cause: .fastTrackClosed, &leadership) }
    }
    leadership.fast.possibleEntries.forget(through: log.frontier)
    if log.fast != fastBefore {
      settleProposals()
      releasePostponedReads(&leadership)
    }
    if log.lastIndex != lastBefore || log.fast != fastBefore { broadcastAppend(&leadership) }
  }

  /// Rule R4: with a classic quorum of votes the leader appends the value with most of them. The tally cannot make this unsafe, since a
  /// leader may choose freely; only the fast commit depends on it.
  ///
  /// - Returns: whether an index was decided.
  private mutating func decideByQuorum(_ leadership: inout Leadership) -> Bool {
    let index = log.lastIndex + 1
    let voters = tracker.config.voters.incoming.voters
    let quorum = decisionQuorum(voters: voters.count)
    guard leadership.fast.possibleEntries.voteCount(at: index, among: voters) >= quorum else { return false }
    return decide(at: index, cause: .quorum(quorum), &leadership)
  }

  /// Rule L3: the leader decides alone every index up to the highest for which it holds a slot or a vote.
  ///
  /// - Returns: false when a transfer or the limit of the uncommitted tail stopped it.
  mutating func decideAllHeld(cause: DecisionCause, _ leadership: inout Leadership) -> Bool {
    let last = heldIndexMax(&leadership)
    while log.lastIndex < last {
      if !decide(at: log.lastIndex + 1, cause: cause, &leadership) { return false }
    }
    return true
  }

  /// Decides at once what a proposer has asked the leader alone for, and all that stands before it: no votes will come for it.
  mutating func decideForLoser(_ leadership: inout Leadership) {
    let last = log.lastIndex
    _ = decideAllHeld(cause: .askedAlone, &leadership)
    if log.lastIndex != last { broadcastAppend(&leadership) }
  }

  /// The highest index for which the leader holds a slot or a vote, or 0.
  private mutating func heldIndexMax(_ leadership: inout Leadership) -> LogIndex {
    max(slots.lastIndex, leadership.fast.possibleEntries.lastIndex)
  }

  /// Appends the leader's choice for the next index: most votes, ties by the lowest content identifier, its own slot counting as a vote;
  /// an empty entry where nobody holds anything.
  ///
  /// - Returns: false when a transfer or the limit of the uncommitted tail forbids it.
  private mutating func decide(at index: LogIndex, cause: DecisionCause, _ leadership: inout Leadership) -> Bool {
    guard leadership.transferee == noNode || broken.contains(.decidesDuringTransfer) else { return false }
    let choice = choice(at: index, &leadership)
    guard increaseUncommittedSize(by: choice.entry.payloadSizeInBytes, &leadership) else { return false }
    var entry = choice.entry
    if entry.content.isNone { entry.content = proposer.nextContent() }
    entry = stamped(entry, index: index)
    if config.recordsDecisions {
      let own = choice.ownSlot
      record(
        .decided(
          index: index, content: entry.content, votesForContent: choice.supporters - (own == entry.content ? 1 : 0),
          votes: choice.votes - (own.isNone ? 0 : 1), ownSlot: own, voters: tracker.voterNodes.count, cause: cause))
    }
    appendStamped([entry], tracedAs: .decide)
    return true
  }

  private mutating func choice(
    at index: LogIndex, _ leadership: inout Leadership
  ) -> (entry: Entry, supporters: Int, votes: Int, ownSlot: ContentID) {
    let tally = leadership.fast.possibleEntries.tally(at: index) ?? PossibleEntries.Tally(index: index)
    let own = tally.vote(of: id) == nil ? slots.entry(at: index) : nil
    let voters = tracker.config.voters.voters
    var values = tally.values
    if let own, !values.contains(where: { $0.content == own.content }) { values.append(own) }
    let best = Plurality(of: values, at: index, liberties: broken) { content in
      tally.voteCount(for: content, among: voters) + (own?.content == content ? 1 : 0)
    }
    guard let best else { return (Entry(), 0, 0, .none) }
    let value = values[best.position]
    return (
      Entry(content: value.content, data: value.data), best.supporters, tally.voteCount(among: voters) + (own == nil ? 0 : 1),
      own?.content ?? .none
    )
  }

  /// Rule R5: the next index commits fast when a fast quorum of voters holds exactly the leader's value there. Never out of order.
  ///
  /// - Returns: whether the fast frontier rose.
  private mutating func commitFast(_ leadership: inout Leadership) -> Bool {
    let index =
      (broken.contains(.fastCommitOutOfOrder) ? indexCommittedOutOfOrder(leadership.fast.possibleEntries) : nil) ?? log.frontier + 1
    guard index <= log.lastIndex, let entry = log.entry(at: index), !entry.content.isNone else { return false }
    guard entry.term == term || broken.contains(.fastCommitOfOlderTerm) else { return false }
    let voters = fastVoters
    let quorum = fastCommitQuorum(voters: tracker.config.voters.incoming.voters.count)
    guard holderCount(of: entry.content, at: index, among: voters, &leadership) >= quorum else { return false }
    if checksItself {
      do throws(BrokenInvariant) { try checkFastCommit(of: entry, leadership.fast.possibleEntries) } catch {
        object(error)
        return false
      }
    }
    raiseFastFrontier(to: index)
    trace(.fastCommit, in: .full, .index(leadership.fast.barrier))
    if config.recordsDecisions {
      let holders = holders(of: entry.content, at: index, leadership.fast.possibleEntries)
      let tally = leadership.fast.possibleEntries.tally(at: index)
      record(
        .committedFast(
          index: index, content: entry.content, holders: holders, votesForContent: holders.count { tally?.vote(of: $0) == entry.content },
          quorum: quorum, voters: voters.count))
    }
    return true
  }

  /// How many ``holders(of:at:)`` there are. It runs with each vote, so it copies nothing.
  private mutating func holderCount(
    of content: ContentID, at index: LogIndex, among voters: NodeIDSet, _ leadership: inout Leadership
  ) -> Int {
    let votes = leadership.fast.possibleEntries.voteCount(at: index, for: content, among: voters)
    if broken.contains(.acknowledgementsCountAsVotes) {
      return holdersOrAcknowledgers(of: content, at: index, among: voters, leadership.fast.possibleEntries)
    }
    let hasVoted = leadership.fast.possibleEntries.vote(of: id, at: index) == content
    guard voters.contains(id), !hasVoted || broken.contains(.leaderCountedTwice) else { return votes }
    return votes + (tracker.progress.hasMatched(index, id) || broken.contains(.leaderVotesBeforeDurable) ? 1 : 0)
  }

  /// The voters known to hold this value at a decided index: those who voted for it, and the leader itself by its vote or, once durable,
  /// its log. Acknowledgements of other nodes are not votes.
  func holders(of content: ContentID, at index: LogIndex, _ possibleEntries: PossibleEntries) -> [NodeID] {
    let tally = possibleEntries.tally(at: index)
    let own = tracker.progress.hasMatched(index, id) ? id : noNode
    return tracker.config.voters.incoming.voters.ids.filter { tally?.vote(of: $0) == content || $0 == own }
  }

  /// Rule L3's clock, which each undecided index has for itself: what has waited for too long the leader decides alone, all of it together.
  /// The clock stands while a transfer or the limit forbids deciding.
  ///
  /// A proposal beyond the window waits too: it is live there and nowhere else (rule L1), and another leader's log was longer. If nobody else
  /// proposes, nothing but the leader brings the log nearer: it decides its whole window, with empty entries where nothing is held, once
  /// each time the proposal is sent. A leader may choose any value at any time (rule R4).
  mutating func tickUndecided(_ leadership: inout Leadership) {
    guard leadership.transferee == noNode else { return }
    let last = log.lastIndex
    let held = max(heldIndexMax(&leadership), leadership.fast.wantedThrough)
    leadership.fast.undecided.tick(held: held, after: last)
    guard let overdue = leadership.fast.undecided.lastIndex(waitingFor: config.fastDecisionTicks) else { return }
    if broken.contains(.undecidedForEver) { return }
    while log.lastIndex < overdue {
      let index = log.lastIndex + 1
      // Votes that waited behind a gap may be a quorum.
      if closure(&leadership) == nil && decideByQuorum(&leadership) { continue }
      if decide(at: index, cause: .overdue(ticks: leadership.fast.undecided.ticks(at: index)), &leadership) { continue }
      leadership.fast.undecided.stand()
      break
    }
    if log.lastIndex != last { broadcastAppend(&leadership) }
    advanceFastTrack(&leadership)
  }
}
