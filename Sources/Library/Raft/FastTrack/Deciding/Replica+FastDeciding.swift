/// The leader *decides* an index by appending one of the values that were proposed for it, with its own term (rule R4).
///
/// It does so once for each index, in order. Safety does not depend on its choice, so it may also decide without waiting for votes. The
/// entry is then replicated as in Raft, and commits on whichever track finishes first.
extension Replica {
  /// The leader's main step on the fast track: appends the proposed values that it can choose now, commits those that have a fast quorum,
  /// finishes the proposals and reads that waited for them, and tells the followers.
  mutating func advanceFastTrack(_ leadership: inout Leadership) {
    guard fastPath, haltReason == nil else { return }
    noteFastTrackState(&leadership)
    guard hasFastWork(&leadership) else { return }
    let lastBefore: LogIndex = log.lastIndex
    let fastBefore: LogIndex = log.fast
    if closedReason(&leadership) == nil {
      decideWhileOpen(&leadership)
      commitFast(&leadership)
    } else {
      decideWhileClosed(&leadership)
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

  /// Whether anything may be decided, committed or moved on the fast track. A leader that is a fast quorum by itself needs no votes.
  @inline(__always)
  private mutating func hasFastWork(_ leadership: inout Leadership) -> Bool {
    let holdsNothing: Bool = slots.isEmpty && leadership.fast.possibleEntries.runs.isEmpty && leadership.moves.waiting.isEmpty
    return !holdsNothing || tracker.config.voters.incoming.voters.count <= 1 || !broken.isSound
  }

  /// Appends a value at each next index that has a majority of votes, or that need not wait for them.
  @inline(__always)
  private mutating func decideWhileOpen(_ leadership: inout Leadership) {
    while decideByQuorum(&leadership) || decideEagerly(&leadership) {}
    if broken.contains(.decisionReplaced) { while replaceDecided(&leadership) {} }
  }

  /// Appends all pending fast proposals at once. Votes commit nothing while the leader's no-op or a membership change is pending, so there
  /// is no point in waiting for them (rule R14.2).
  private mutating func decideWhileClosed(_ leadership: inout Leadership) {
    if !broken.contains(.heldUndecidedWhileClosed) { _ = decideAllHeld(cause: .fastTrackClosed, &leadership) }
  }

  /// Appends the value with the most votes at the next index if a majority has voted there, and returns whether it did.
  mutating func decideByQuorum(_ leadership: inout Leadership) -> Bool {
    let index: LogIndex = log.lastIndex + 1
    let voters: NodeIDSet = tracker.config.voters.incoming.voters
    let quorum: Int = decisionQuorum(voters: voters.count)
    guard leadership.fast.possibleEntries.voteCount(at: index, among: voters) >= quorum else { return false }
    return decide(at: index, cause: .quorum(quorum), needsValue: true, &leadership)
  }

  /// Decides the next index without waiting for votes, if the settings allow that, and returns whether it did. There are two cases:
  ///
  /// - The leader holds a proposal for the next index (rule E1).
  /// - The leader holds proposals only for later indexes. Messages normally arrive in order, so any proposal for the next index was
  ///   probably lost (rule E3).
  private mutating func decideEagerly(_ leadership: inout Leadership) -> Bool {
    guard let firstHeld: LogIndex = tracksFreshness ? slots.fresh.firstIndex : slots.firstIndex else { return false }
    let index: LogIndex = log.lastIndex + 1
    if firstHeld == index {
      guard config.rules.appendsEagerly || isAwaitedDirectly(at: index, &leadership) else { return false }
      // A mutant's slots may hold what is no proposal.
      let isUncontested: Bool = leadership.fast.possibleEntries.lastIndex < index && broken.isSound
      if isUncontested { return decideUncontested(from: index, &leadership) }
    } else {
      guard config.rules.avoidsStalls else { return false }
    }
    return decide(at: index, cause: .eager, &leadership)
  }

  /// Appends the proposal in the leader's slot at the next index, together with the following proposals of the same node. There must be no
  /// votes for these indexes yet, so that there is nothing to choose from. Returns false if it could append none.
  private mutating func decideUncontested(from index: LogIndex, _ leadership: inout Leadership) -> Bool {
    guard mayDecide(&leadership) else { return false }
    // Without merging, every index has an acknowledgement of its own.
    var last: LogIndex = policies.mergesAcknowledgementsEarly ? runLimit(from: index) : index
    if hasStaleSlots { last = min(last, slots.fresh.endOfRun(from: index)) }
    var entries: [Entry] = slots.run(from: index, through: last)
    var admittedCount: Int = 0
    while admittedCount < entries.count && increaseUncommittedSize(by: entries[admittedCount].payloadSizeInBytes, &leadership) {
      admittedCount += 1
    }
    if admittedCount == 0 { return false }
    entries.removeLast(entries.count - admittedCount)
    for position in entries.indices {
      entries[position].term = term
      entries[position].insertedBy = .leader
      observe(uncontested: entries[position])
    }
    appendDecided(entries, &leadership)
    return true
  }

  /// Fills the log up to the highest index with a pending fast proposal or vote, without waiting for a quorum (rule L3). Each index gets
  /// the value with the most votes, or an empty entry.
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

  /// Appends a proposal straight to the log, after filling the indexes before it, because an outdated proposal occupies its slot (rule E5).
  /// Overwriting the slot would be unsafe: an earlier leader may have counted it toward a fast quorum (rule R2).
  mutating func decide(overStaleSlot proposal: Entry, _ leadership: inout Leadership) {
    let last: LogIndex = log.lastIndex
    record(.reasoned(.decidesOverStaleEntry(index: proposal.index)))
    while log.lastIndex < proposal.index {
      let index: LogIndex = log.lastIndex + 1
      guard decide(at: index, cause: .eager, proposal: index == proposal.index ? proposal : nil, &leadership) else { break }
    }
    if log.lastIndex != last { broadcastAppend(&leadership) }
  }

  /// The highest index for which the leader has a vote or a proposal in its own slots, or 0. Stale proposals, which have not arrived
  /// recently, don't count: deciding their indexes would only append a no-op for each (rule E5).
  mutating func heldIndexMax(_ leadership: inout Leadership) -> LogIndex {
    max(tracksFreshness ? slots.fresh.lastIndex : slots.lastIndex, leadership.fast.possibleEntries.lastIndex)
  }

  /// Appends the value with the most votes at the next index, or an empty entry if there is none.
  ///
  /// - Parameters:
  ///   - needsValue: Whether to leave the index undecided instead of appending an empty entry.
  ///   - proposal: A proposal that counts in place of the leader's self-approved entry.
  /// - Returns: False if a leadership transfer or the uncommitted size limit prevents the append.
  mutating func decide(
    at index: LogIndex, cause: DecisionCause, needsValue: Bool = false, proposal: Entry? = nil, _ leadership: inout Leadership
  ) -> Bool {
    guard mayDecide(&leadership) else { return false }
    var choice: LeaderChoice = choose(at: index, proposal: proposal, &leadership)
    if haltReason != nil { return false }
    if needsValue && !choice.hasValue { return false }
    guard increaseUncommittedSize(by: choice.entry.payloadSizeInBytes, &leadership) else { return false }
    let content: ContentID = choice.entry.content.isNone ? proposer.nextContent() : choice.entry.content
    observe(choice, at: index, as: content, cause: cause, &leadership)
    choice.entry.content = content
    appendDecided([stamped(choice.entry, index: index)], &leadership)
    return true
  }

  /// A leader appends nothing during a leadership transfer, so that its successor can catch up.
  @inline(__always)
  private mutating func mayDecide(_ leadership: inout Leadership) -> Bool {
    leadership.transferee == noNode || broken.contains(.decidesDuringTransfer)
  }

  /// Appends the values that the leader has chosen, which come from one proposer, and lets that node commit them directly if it has asked.
  private mutating func appendDecided(_ entries: [Entry], _ leadership: inout Leadership) {
    appendStamped(entries, tracedAs: .decide)
    if policies.guardsProposalEndings { leadership.fast.noteDecided(entries) }
    let proposer: NodeID = entries[0].content.node
    if leadership.direct.askers.contains(proposer) { releaseEntries(from: entries[0].index, to: proposer, &leadership) }
  }

  /// Picks the value with the most votes, among those whose payloads the leader has (rule E2). A tie goes to the lowest content ID.
  ///
  /// The proposal in the leader's own slot counts as a vote unless it is stale (rule E5), even before that vote has arrived.
  private mutating func choose(at index: LogIndex, proposal: Entry?, _ leadership: inout Leadership) -> LeaderChoice {
    var values: [Entry] = withPayloads(leadership.fast.possibleEntries.values(at: index), slot: proposal ?? slots.entry(at: index))
    let mayVote: Bool = proposal != nil || isFresh(at: index)
    let addsOwnVote: Bool = mayVote && leadership.fast.possibleEntries.vote(of: id, at: index) == nil
    var ownVote: ContentID?
    if addsOwnVote, let slot: Entry = proposal ?? slots.entry(at: index) {
      ownVote = slot.content
      if !values.contains(where: { $0.content == slot.content }) { values.append(slot) }
    }
    let voters: NodeIDSet = tracker.config.voters.voters
    let best = Plurality(count: values.count, at: index, tieBreaks: broken) { position in
      values[position].content
    } supporters: { content in
      leadership.fast.possibleEntries.voteCount(at: index, for: content, among: voters) + (ownVote == content ? 1 : 0)
    }
    guard let best else { return LeaderChoice() }
    let entry = Entry(content: values[best.position].content, data: values[best.position].data)
    return LeaderChoice(hasValue: true, entry: entry, ownSlot: ownVote ?? .none)
  }
}

/// What the leader chooses for an index.
struct LeaderChoice {
  /// False if the leader has the payload of no value at the index. The entry is then empty.
  var hasValue: Bool = false
  var entry = Entry()
  /// The leader's self-approved entry, if it counted as a vote.
  var ownSlot: ContentID = .none
}
