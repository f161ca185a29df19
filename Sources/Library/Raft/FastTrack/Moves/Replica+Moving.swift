/// Rule E10.4: the leader appends the loser of a collision at once. It has the proposal just when it would have had a forwarded one, so
/// the loser waits no longer than in classic Raft.
///
/// ```
/// index     5    6
/// leader    y    x*      x and y were both proposed for index 5, and y arrived first
/// ```
extension Replica {
  /// Appends at the end of the log those entries of a fast proposal whose indexes went to other values, or queues them for later. Call this
  /// after deciding those that have won.
  mutating func moveLosers(in proposal: Message, _ leadership: inout Leadership) {
    guard proposal.moveTerm > 0, haltReason == nil else { return }
    guard proposal.moveTerm == term || broken.contains(.laterLeaderMoves) else { return }
    let last: LogIndex = log.lastIndex
    for position in proposal.entries.indices {
      let winner: ContentID? = loggedContent(at: proposal.entries[position].index)
      if winner == proposal.entries[position].content { continue }
      if move(proposal.entries[position], lostTo: winner, &leadership) { continue }
      leadership.moves.keep(proposal.entries[position], ticks: config.electionTicks, countMax: config.fastProposalsMax)
    }
    if log.lastIndex != last { broadcastAppend(&leadership) }
  }

  /// Tries again to append the losing proposals that had to wait, as for a transfer or a full log, and keeps those that still must.
  mutating func moveWaitingLosers(_ leadership: inout Leadership) {
    let waiting: [MoveLeadership.Waiting] = leadership.moves.waiting
    let remaining: [MoveLeadership.Waiting] = waiting.filter { proposal in
      let winner: ContentID? = loggedContent(at: proposal.entry.index)
      return winner != proposal.entry.content && !move(proposal.entry, lostTo: winner, &leadership)
    }
    leadership.moves.waiting = remaining
  }

  @inline(__always)
  private mutating func loggedContent(at index: LogIndex) -> ContentID? {
    var reader = LogReader()
    return reader.label(at: index, in: &log)?.content
  }

  /// Appends a losing proposal at the end of the log, or refuses to, at most once. Returns false if the leader has to try again later.
  ///
  /// - Parameter winner: Nil if the proposal's index is undecided, unreadable or compacted.
  private mutating func move(_ proposal: Entry, lostTo winner: ContentID?, _ leadership: inout Leadership) -> Bool {
    if winner == nil && proposal.index >= log.firstIndex { return false }
    switch leadership.moves.verdict(on: proposal.content) {
    case .open:
      let hasLost: Bool = winner != nil || leadership.fast.rulesOutWin(of: proposal)
      if hasLost && leadership.moves.isOffered { return appendMoved(proposal, &leadership) }
      leadership.moves.remember(proposal.content)
      refuseMove(of: proposal, in: term)
    case .refused: refuseMove(of: proposal, in: term)
    case .moved: if broken.contains(.movedTwice) { return appendMoved(proposal, &leadership) }
    case .forgotten: break
    }
    return true
  }

  /// Appends a proposal that lost its index at the end of the log, with its ID marked as moved. Returns false if a transfer or the
  /// uncommitted size limit prevents that.
  private mutating func appendMoved(_ proposal: Entry, _ leadership: inout Leadership) -> Bool {
    guard leadership.transferee == noNode, increaseUncommittedSize(by: proposal.payloadSizeInBytes, &leadership) else { return false }
    let entry: Entry = stamped(Entry(content: proposal.content.moved, data: proposal.data), index: log.lastIndex + 1)
    leadership.moves.remember(entry.content)
    record(.moved(content: proposal.content, from: proposal.index, to: entry.index))
    record(.appended(index: entry.index, term: term, content: entry.content, cause: .proposal))
    appendStamped(CollectionOfOne(entry))
    if leadership.direct.askers.contains(entry.content.node) { releaseEntries(from: entry.index, to: entry.content.node, &leadership) }
    return true
  }
}

/// Rule E10.6: a refusal frees a proposer that would otherwise wait for a moved entry in vain.
extension Replica {
  /// Tells a proposer that the leader of `moveTerm` will never commit its proposal at a later index, so that it can stop waiting for that.
  mutating func refuseMove(of proposal: Entry, in moveTerm: Term) {
    record(.moveRefused(content: proposal.content, index: proposal.index))
    let name = Entry(index: proposal.index, content: proposal.content)
    var refusal = Message(kind: .fastVote, to: proposal.content.node, index: proposal.index, entries: [name], reject: true)
    refusal.freeIndex = log.lastIndex + 1
    refusal.moveTerm = moveTerm
    send(refusal)
  }

  /// Whether this log proves that the leader of `moveTerm` can no longer commit the proposal at a later index: an entry of a later term is
  /// classically committed, and no moved entry for the proposal precedes it.
  mutating func logRulesOutMove(of proposal: Entry, in moveTerm: Term) -> Bool {
    guard moveTerm > 0, moveTerm < term, log.termOrZero(at: log.committed) > moveTerm else { return false }
    // A leader knows where its own term begins even after a compaction.
    let end: LogIndex = min(log.committed, leadership?.fast.noop ?? .max)
    var reader = LogReader()
    for index in stride(from: proposal.index + 1, to: end, by: 1) {
      guard let entry: LogReader.Label = reader.label(at: index, in: &log), entry.content != proposal.content.moved else { return false }
      if entry.term > moveTerm { break }
    }
    return true
  }
}
