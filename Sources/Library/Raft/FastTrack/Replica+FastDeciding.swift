extension Replica {
  /// Handles a `fastVote` message. The message can be one of three things: a vote for the leader to count, a payload request from the
  /// leader, or a rejection of this node's proposal.
  mutating func handleFastVote(_ message: Message) {
    guard fastPath else { return }
    if config.rules.votesByContentID && message.isPayloadRequest { return handlePayloadRequest(message) }
    if config.rules.movesLosers && message.isMoveRefusal { return handleMoveRefusal(message) }
    if message.reject { return handleFastRejection(message) }
    if countsAsCopy(message) { return countVotes(inCopy: message) }
    guard role == .leader else {
      record(.ignored(message, .notLeader(term)))
      return
    }
    withLeadership { $0.countVotes(in: message, &$1) }
  }

  /// The nodes whose votes count toward a fast commit. Learners are excluded (rule R14.6).
  @inline(__always)
  private var fastVoters: NodeIDSet {
    let voters = tracker.config.voters.incoming.voters
    return broken.contains(.learnersCommitFast) ? voters.union(tracker.config.learners) : voters
  }

  @inline(__always)
  private var countsRepeats: Bool { broken.contains(.repeatedVoteCounts) }

  /// Counts the votes in a message, then decides and commits as many indexes as possible.
  private mutating func countVotes(in message: Message, _ leadership: inout Leadership) {
    guard fastVoters.contains(message.from) || tracker.config.voters.outgoing.voters.contains(message.from) else {
      for entry in message.entries { record(.fastVoteIgnored(voter: message.from, index: entry.index, reason: .notVoter)) }
      return advanceFastTrack(&leadership)
    }
    var withoutPayloads: [Entry] = []
    let last: LogIndex = log.lastIndex
    let end: LogIndex = max(windowEnd(behind: last), slots.lastIndex)
    // An older release may vote for a moved entry that it has demoted (rule E10.1).
    for position in message.entries.indices where !message.entries[position].content.isMoved {
      let index = message.entries[position].index
      let lacksPayload: Bool = message.entries[position].lacksPayload
      // A late vote is common, because the last voters are not needed for a fast quorum.
      if index <= log.knownCommit {
        record(.fastVoteIgnored(voter: message.from, index: index, reason: .outOfRange))
        continue
      }
      let isKnown = leadership.fast.possibleEntries.contains(message.entries[position].content, at: index, of: message.from)
      // Skip a duplicate vote unless it carries a payload, which the leader may have requested because the first vote omitted it (rule E2).
      if isKnown && !countsRepeats && (lacksPayload || !config.rules.votesByContentID) {
        record(.fastVoteIgnored(voter: message.from, index: index, reason: .repeated))
        continue
      }
      count(message.entries[position], from: message.from, through: end, &leadership)
      if haltReason != nil { return }
      if lacksPayload && index > last && !slots.isFilled(at: index) { withoutPayloads.append(message.entries[position]) }
    }
    advanceFastTrack(&leadership)
    if !withoutPayloads.isEmpty { requestPayloads(of: withoutPayloads, from: message.from, &leadership) }
  }

  /// Counts a voter's vote at one index (rules R2, R4, R14.6). Votes from other terms and at committed indexes are already
  /// filtered out.
  private mutating func count(_ entry: Entry, from voter: NodeID, through end: LogIndex, _ leadership: inout Leadership) {
    guard entry.index <= end else {
      record(.fastVoteIgnored(voter: voter, index: entry.index, reason: .outOfRange))
      return
    }
    switch leadership.fast.possibleEntries.count(voter: voter, entry: entry, digest: digest, countsRepeats: countsRepeats) {
    case .counted(let isNewValue):
      // On the first vote for a value, check the vote's payload against the leader's own entry. Later votes skip this check, because the
      // tally compares them with the first vote. The leader's own vote skips it too, because that vote is a copy of the leader's entry.
      if isNewValue && voter != id, let held = entry.index <= log.lastIndex ? log.entry(at: entry.index) : slots.entry(at: entry.index) {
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

  /// Decides and commits in index order as far as the votes allow, and broadcasts any progress (rules R4, R5, L4).
  mutating func advanceFastTrack(_ leadership: inout Leadership) {
    guard fastPath, haltReason == nil else { return }
    let lastBefore = log.lastIndex
    let fastBefore = log.fast
    noteFastTrackState(&leadership)
    if closedReason(&leadership) == nil {
      while decideByQuorum(&leadership) || decideEagerly(&leadership) {}
      if broken.contains(.decisionReplaced) { while replaceDecided(&leadership) {} }
      var reader: LogReader = LogReader()
      while commitFast(&reader, &leadership) {}
    } else {
      if !broken.contains(.heldUndecidedWhileClosed) { _ = decideAllHeld(cause: .fastTrackClosed, &leadership) }
    }
    if !leadership.moves.waiting.isEmpty { moveWaitingLosers(&leadership) }
    leadership.fast.possibleEntries.forget(through: log.knownCommit)
    if log.fast != fastBefore {
      resolveProposals()
      releasePostponedReads(&leadership)
      if config.rules.commitsDirectly { finishReleasedEntries(&leadership) }
    }
    if log.lastIndex != lastBefore || log.fast != fastBefore { broadcastAppend(&leadership) }
  }

  /// Rule R4: once a classic quorum has voted, the leader appends the value with the most votes. The choice doesn't affect safety, since a
  /// leader may choose any value. The vote counts matter for safety only when the leader commits the value on the fast track.
  ///
  /// - Returns: Whether an index was decided.
  private mutating func decideByQuorum(_ leadership: inout Leadership) -> Bool {
    let index = log.lastIndex + 1
    let voters = tracker.config.voters.incoming.voters
    let quorum = decisionQuorum(voters: voters.count)
    guard leadership.fast.possibleEntries.voteCount(at: index, among: voters) >= quorum else { return false }
    return decide(at: index, cause: .quorum(quorum), needsValue: true, &leadership)
  }

  /// Decides the next index without waiting for votes, in either of two cases:
  ///
  /// - The leader holds a proposal for the next index (rule E1).
  /// - The leader holds proposals only for later indexes. Messages normally arrive in order, so any proposal for the next index was
  ///   probably lost.
  ///
  /// Both cases are safe because a leader may choose any value at any time (rule R4). A fast commit still needs a fast quorum for that
  /// value.
  ///
  /// - Returns: Whether an index was decided.
  private mutating func decideEagerly(_ leadership: inout Leadership) -> Bool {
    guard let first: LogIndex = tracksFreshness ? slots.fresh.firstIndex : slots.firstIndex else { return false }
    let index: LogIndex = log.lastIndex + 1
    let isEager: Bool = config.rules.appendsEagerly || isAwaitedDirectly(at: index, &leadership)
    guard first == index ? isEager : config.rules.avoidsStalls else { return false }
    return decide(at: index, cause: .eager, &leadership)
  }

  /// Rule L3: decides every index up to the highest one that has a self-approved entry or a vote, without waiting for a quorum.
  ///
  /// - Returns: False if a leadership transfer or the uncommitted size limit prevented a decision.
  mutating func decideAllHeld(cause: DecisionCause, _ leadership: inout Leadership) -> Bool {
    let last = heldIndexMax(&leadership)
    while log.lastIndex < last {
      if !decide(at: log.lastIndex + 1, cause: cause, &leadership) { return false }
    }
    return true
  }

  /// Handles a proposal that was sent only to the leader. No votes will arrive for such a proposal, so the leader immediately decides its
  /// index and all earlier indexes.
  mutating func decideLeaderOnlyProposal(_ leadership: inout Leadership) {
    let last = log.lastIndex
    _ = decideAllHeld(cause: .askedAlone, &leadership)
    if log.lastIndex != last { broadcastAppend(&leadership) }
  }

  /// Rule E5: decides a proposal's index, and all earlier ones, when a stale self-approved entry keeps the leader from storing the
  /// proposal. Replacing that entry would be unsafe, because an earlier leader may have counted it toward a fast quorum (rule R2).
  mutating func decide(overStaleSlot proposal: Entry, _ leadership: inout Leadership) {
    let last: LogIndex = log.lastIndex
    record(.reasoned(.decidesOverStaleEntry(index: proposal.index)))
    while log.lastIndex < proposal.index {
      let index: LogIndex = log.lastIndex + 1
      guard decide(at: index, cause: .eager, proposal: index == proposal.index ? proposal : nil, &leadership) else { break }
    }
    if log.lastIndex != last { broadcastAppend(&leadership) }
  }

  /// The highest index for which the leader holds a self-approved entry or a vote, or 0. Stale entries don't count (rule E5): deciding
  /// their indexes would only append a no-op for each.
  private mutating func heldIndexMax(_ leadership: inout Leadership) -> LogIndex {
    max(tracksFreshness ? slots.fresh.lastIndex : slots.lastIndex, leadership.fast.possibleEntries.lastIndex)
  }

  /// Appends the value with the most votes at the next index, breaking ties by lowest content ID. The leader's own self-approved entry
  /// counts as a vote if it is fresh (rule E5). Only values whose payload the leader has are considered (rule E2). If there are none, it
  /// appends an empty entry.
  ///
  /// - Parameters:
  ///   - needsValue: Whether to leave the index undecided instead of appending an empty entry.
  ///   - proposal: A proposal that counts in place of the leader's self-approved entry.
  /// - Returns: False if a leadership transfer or the uncommitted size limit prevents the append.
  private mutating func decide(
    at index: LogIndex, cause: DecisionCause, needsValue: Bool = false, proposal: Entry? = nil, _ leadership: inout Leadership
  ) -> Bool {
    guard leadership.transferee == noNode || broken.contains(.decidesDuringTransfer) else { return false }
    var choice = choice(at: index, proposal: proposal, &leadership)
    if haltReason != nil || needsValue && !choice.hasValue { return false }
    guard increaseUncommittedSize(by: choice.entry.payloadSizeInBytes, &leadership) else { return false }
    let content = choice.entry.content.isNone ? proposer.nextContent() : choice.entry.content
    if config.recordsDecisions { record(choice, at: index, as: content, cause: cause, leadership.fast.possibleEntries) }
    choice.entry.content = content
    appendStamped(CollectionOfOne(stamped(choice.entry, index: index)), tracedAs: .decide)
    if guardsProposalEndings { leadership.fast.noteDecided(content) }
    if leadership.direct.askers.contains(content.node) { releaseLastEntry(to: content.node, &leadership) }
    return true
  }

  private mutating func record(_ choice: Choice, at index: LogIndex, as content: ContentID, cause: DecisionCause, _ votes: PossibleEntries)
  {
    let voters = choice.hasValue ? tracker.config.voters.voters : []
    record(
      .decided(
        index: index, content: content, votesForContent: votes.voteCount(at: index, for: choice.entry.content, among: voters),
        votes: votes.voteCount(at: index, among: voters), ownSlot: choice.ownSlot, voters: tracker.voterNodes.count, cause: cause))
  }

  /// What the leader chooses for an index.
  private struct Choice {
    /// False if the leader has the payload of no value at the index. The entry is then empty.
    var hasValue: Bool = false
    var entry = Entry()
    /// The leader's self-approved entry, if it counted as a vote.
    var ownSlot: ContentID = .none
  }

  private mutating func choice(at index: LogIndex, proposal: Entry?, _ leadership: inout Leadership) -> Choice {
    var values = leadership.fast.possibleEntries.values(at: index)
    if values.lacksPayloads { values = withPayloads(values, slot: proposal ?? slots.entry(at: index)) }
    let isEligible = proposal != nil || isFresh(at: index)
    let countsOwnSlot = isEligible && leadership.fast.possibleEntries.vote(of: id, at: index) == nil
    var own: ContentID?
    if countsOwnSlot, let slot = proposal ?? slots.entry(at: index) {
      own = slot.content
      if values.position(of: slot.content) == nil { values.append(slot) }
    }
    let voters = tracker.config.voters.voters
    let best = Plurality(count: values.count, at: index, tieBreaks: broken) { position in
      values.read(at: position) { $0.content }
    } supporters: { content in
      leadership.fast.possibleEntries.voteCount(at: index, for: content, among: voters) + (own == content ? 1 : 0)
    }
    guard let best else { return Choice() }
    let entry = values.read(at: best.position) { Entry(content: $0.content, data: $0.data) }
    return Choice(hasValue: true, entry: entry, ownSlot: own ?? .none)
  }

  /// Rule R5: commits the next index if a fast quorum of voters holds the leader's value there. Indexes always commit in order.
  ///
  /// - Returns: Whether the fast commit index advanced.
  private mutating func commitFast(_ reader: inout LogReader, _ leadership: inout Leadership) -> Bool {
    let index =
      (broken.contains(.fastCommitOutOfOrder) ? indexCommittedOutOfOrder(leadership.fast.possibleEntries) : nil) ?? log.knownCommit + 1
    guard index <= log.lastIndex else { return false }
    let quorum = fastCommitQuorum(voters: tracker.config.voters.incoming.voters.count)
    // Avoid reading the entry if the votes, plus one for the leader, fall short of a fast quorum. This is the common case.
    guard leadership.fast.possibleEntries.voteCount(at: index) + 1 >= quorum || !broken.isSound else { return false }
    let voters = fastVoters
    guard let entry = reader.label(at: index, in: &log), !entry.content.isNone else { return false }
    guard entry.term == term || broken.contains(.fastCommitOfOlderTerm) else { return false }
    guard holderCount(of: entry.content, at: index, among: voters, &leadership) >= quorum else { return false }
    if checksItself, let whole = log.entry(at: index) {
      do throws(BrokenInvariant) { try checkFastCommit(of: whole, leadership.fast.possibleEntries) } catch {
        haltOnViolation(error)
        return false
      }
    }
    raiseFastCommitIndex(to: index)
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

  /// Counts the nodes that `holders(of:at:_:)` would return. This runs for every vote, so it avoids allocating.
  private mutating func holderCount(
    of content: ContentID, at index: LogIndex, among voters: NodeIDSet, _ leadership: inout Leadership
  ) -> Int {
    let countsAnyVote: Bool = broken.contains(.eagerLeaderCountsAnyVote) && config.rules.appendsEagerly
    let votes = leadership.fast.possibleEntries.voteCount(at: index, for: countsAnyVote ? nil : content, among: voters)
    if broken.contains(.acknowledgementsCountAsVotes) {
      return holdersOrAcknowledgers(of: content, at: index, among: voters, leadership.fast.possibleEntries)
    }
    let hasVoted = leadership.fast.possibleEntries.vote(of: id, at: index) == content
    guard voters.contains(id), !hasVoted || broken.contains(.leaderCountedTwice) else { return votes }
    return votes + (tracker.progress.hasMatched(index, id) || broken.contains(.leaderVotesBeforeDurable) ? 1 : 0)
  }

  /// Returns the voters known to hold `content` at a decided index: those that voted for it, plus the leader once its own entry is durable.
  /// Append acknowledgements from other nodes don't count as votes.
  func holders(of content: ContentID, at index: LogIndex, _ possibleEntries: PossibleEntries) -> [NodeID] {
    let tally = possibleEntries.tally(at: index)
    let own = tracker.progress.hasMatched(index, id) ? id : noNode
    return tracker.config.voters.incoming.voters.ids.filter { tally?.vote(of: $0) == content || $0 == own }
  }

  /// Advances the per-index decision timers, and decides every overdue index even without a quorum of votes (rule L3). The timers pause
  /// while a leadership transfer or the uncommitted size limit prevents the leader from deciding.
  ///
  /// A proposal beyond the fast window also starts a timer. This happens if the proposer chose the index under a previous leader that had
  /// a longer log. The proposal cannot move to another index (rule L1), so the log must grow until the window includes that index. If no
  /// other node proposes, the leader has to extend the log itself. So each time the proposal is retransmitted, the leader decides every
  /// index in its window and fills the unused ones with empty entries. This is safe because a leader may choose any value at any time
  /// (rule R4).
  mutating func tickUndecided(_ leadership: inout Leadership) {
    guard leadership.transferee == noNode else { return }
    let last = log.lastIndex
    let held = max(heldIndexMax(&leadership), leadership.fast.wantedThrough)
    leadership.fast.undecided.tick(held: held, after: last)
    guard let overdue = leadership.fast.undecided.lastIndex(waitingFor: config.rules.fastDecisionTicks) else { return }
    if broken.contains(.undecidedForEver) { return }
    while log.lastIndex < overdue {
      let index = log.lastIndex + 1
      // This index may already have a quorum of votes but have been blocked by an earlier undecided index. If so,
      // use those votes to decide it.
      if closedReason(&leadership) == nil && decideByQuorum(&leadership) { continue }
      if decide(at: index, cause: .overdue(ticks: leadership.fast.undecided.ticks(at: index)), &leadership) { continue }
      leadership.fast.undecided.undoTick()
      break
    }
    if log.lastIndex != last { broadcastAppend(&leadership) }
    advanceFastTrack(&leadership)
  }
}
