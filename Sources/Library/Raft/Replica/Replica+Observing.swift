/// Tells observers about the decisions that take more than a line to describe. Nothing here changes what the node does.
extension Replica {
  /// Records for observers that the leader has counted fast votes, each with its tally so far.
  @inline(__always)
  mutating func observeCount(of votes: @autoclosure () -> ArraySlice<Entry>, by voter: NodeID, _ leadership: inout Leadership) {
    guard config.recordsDecisions else { return }
    for vote in votes() {
      guard let tally = leadership.fast.possibleEntries.tally(at: vote.index) else { continue }
      record(
        .fastVoteCounted(
          index: vote.index, voter: voter, content: vote.content, votesForContent: tally.votes.count { $0.content == vote.content },
          votes: tally.votes.count, voters: tracker.voterNodes.count))
    }
  }

  /// Records for observers which value the leader has chosen for `index`, with the votes for it and the reason.
  @inline(__always)
  mutating func observe(
    _ choice: LeaderChoice, at index: LogIndex, as content: ContentID, cause: DecisionCause, _ leadership: inout Leadership
  ) {
    guard config.recordsDecisions else { return }
    let votes: PossibleEntries = leadership.fast.possibleEntries
    let voters: NodeIDSet = choice.hasValue ? tracker.config.voters.voters : []
    record(
      .decided(
        index: index, content: content, votesForContent: votes.voteCount(at: index, for: choice.entry.content, among: voters),
        votes: votes.voteCount(at: index, among: voters), ownSlot: choice.ownSlot, voters: tracker.voterNodes.count, cause: cause))
  }

  /// Records for observers that the leader has chosen its own self-approved entry, before any vote for that index.
  @inline(__always)
  mutating func observe(uncontested entry: @autoclosure () -> Entry) {
    guard config.recordsDecisions else { return }
    let entry: Entry = entry()
    record(
      .decided(
        index: entry.index, content: entry.content, votesForContent: 0, votes: 0, ownSlot: entry.content, voters: tracker.voterNodes.count,
        cause: .eager))
  }

  /// Traces and records for observers that a run of indexes has committed on the fast track.
  @inline(__always)
  mutating func observe(_ commit: FastCommit, _ leadership: inout Leadership) {
    trace(.fastCommit, in: .full, .index(leadership.fast.barrier))
    guard config.recordsDecisions else { return }
    for entry in commit.entries { record(fastCommitOf: entry, quorum: commit.quorum, leadership.fast.possibleEntries) }
  }

  private mutating func record(fastCommitOf entry: Entry, quorum: Int, _ votes: PossibleEntries) {
    let holders: [NodeID] = holders(of: entry.content, at: entry.index, votes)
    let voteCount: Int = holders.count { votes.vote(of: $0, at: entry.index) == entry.content }
    record(
      .committedFast(
        index: entry.index, content: entry.content, holders: holders, votesForContent: voteCount, quorum: quorum, voters: fastVoters.count))
  }

  /// The highest index that may be handled together with `index`. A full trace has an event for each index, so it needs them one by one.
  @inline(__always)
  mutating func runLimit(from index: LogIndex) -> LogIndex { traces(.full) ? index : .max }

  /// Returns the voters known to hold `content` at a decided index: those that voted for it, plus the leader once its own entry is durable.
  func holders(of content: ContentID, at index: LogIndex, _ possibleEntries: PossibleEntries) -> [NodeID] {
    let own = tracker.progress.hasMatched(index, id) ? id : noNode
    return tracker.config.voters.incoming.voters.ids.filter { possibleEntries.vote(of: $0, at: index) == content || $0 == own }
  }

  /// Records for observers that the node sends the leader fast votes.
  ///
  /// - Parameter positions: The slots that the node votes for.
  mutating func observeVotes(for positions: Range<Int>) {
    guard let last = positions.last else { return }
    record(.fastVoteSent(leader: leader, term: term, first: slots.index(at: positions.lowerBound), last: slots.index(at: last)))
  }

  /// Records for observers which value a new leader recovers at `index`, and from which reports.
  ///
  /// - Parameter reports: What each of the nodes in `grants` has reported for the index.
  mutating func observe(_ choice: RecoveryChoice, at index: LogIndex, reports: [Entry?], grants: [NodeID]) {
    let hints: [HintReport] = zip(grants, reports).map { voter, entry in
      HintReport(voter: voter, content: entry?.content ?? .none, term: entry?.term ?? 0, insertedBy: entry?.insertedBy ?? .unknown)
    }
    record(.recovered(index: index, content: choice.entry.content, reports: hints, grants: grants, byMajority: choice.hasMajority))
  }

  /// Returns the recovery decisions that a candidate would make if it won with the responses received so far, without changing any state.
  /// Empty unless the node is a candidate.
  package func recoveryPreview() -> [Decision] {
    guard case .candidate(let candidacy) = state else { return [] }
    var copy = self
    copy.decisions = []
    _ = copy.recoveredEntries(from: candidacy)
    return copy.decisions
  }

  /// Explains to observers why a proposal targets `target` and not the index before it. Nil if it skips no index.
  mutating func reasonToSkip(to target: LogIndex) -> ChoiceReason? {
    let last: LogIndex = log.lastIndex
    let skipped: LogIndex = target - 1
    if skipped <= last { return nil }
    if proposer.lastIndex == skipped { return .ownProposal(index: skipped) }
    if let slot = slots.entry(at: skipped) { return .selfApproved(index: skipped, content: slot.content) }
    if proposer.taken >= skipped { return .reportedTaken(index: skipped) }
    if proposer.reserved == skipped { return .roomForMoved(index: skipped) }
    return last + LogIndex(proposer.contention.unplacedCount) == skipped ? .roomForForwarded(first: last + 1, last: skipped) : nil
  }

  /// Records a `Decision` that lists the entries discarded by a log truncation. An entry is not listed if it is kept as a self-approved
  /// entry, or if the leader replaces it with the same value in a newer term.
  mutating func recordTruncation(from first: LogIndex, by leader: NodeID, keeping kept: [Entry], taking new: [Entry]) {
    guard let entries = try? log.entries(from: max(first, log.firstIndex), sizeInBytesMax: .max) else { return }
    let lost = entries.filter { entry in
      let isRestamped = !entry.content.isNone && new.contains { $0.index == entry.index && $0.content == entry.content }
      return !isRestamped && !kept.contains { $0.index == entry.index }
    }
    if !lost.isEmpty { record(.entriesCut(leader: leader, positions: lost.map { $0.position }, contents: lost.map { $0.content })) }
  }

  /// Records the self-approved entries that were replaced by a different value from the leader.
  mutating func recordReplacedSlots(through last: LogIndex, by leader: NodeID) {
    guard config.recordsDecisions else { return }
    for held in slots.entries where held.index <= last && log.entry(at: held.index)?.content != held.content {
      record(.slotReplaced(index: held.index, content: held.content, leader: leader))
    }
  }
}
