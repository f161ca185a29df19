import Raft

extension ClusterView {
  /// The counts that one node keeps of some indexes.
  package struct IndexTallies {
    package let counter: NodeID
    package var byIndex: [LogIndex: VoteTally] = [:]
  }

  /// The tallies that are open, or that were decided after an event. Nil if nobody is counting.
  ///
  /// - Parameters:
  ///   - preferred: The nodes to choose from if several count. Otherwise it is a proposer that has just committed, or the one with the
  ///     highest term.
  ///   - keepsChoices: Whether the count behind a leader's choice stays for its step even if there were no rivals.
  package func indexTallies(of indexes: [LogIndex], since start: Int, preferring preferred: [NodeID], keepsChoices: Bool) -> IndexTallies? {
    let current = tallies.filter { tally in
      guard keepsChoices || tally.isWorthShowing else { return false }
      return tally.isCurrent(since: start) && indexes.contains { tally.indexes?.contains($0) == true }
    }
    let counters = nodes.filter { node in
      let hasSteppedDown = node.role == .follower
      return node.isRunning && current.contains { $0.counter == node.id && (!hasSteppedDown || $0.proposer != nil) }
    }
    let chosen = preferred.first { id in counters.contains { $0.id == id } }
    let latest = counters.max { ($0.term, $0.role == .leader ? 1 : 0) < ($1.term, $1.role == .leader ? 1 : 0) }
    let proposer = current.lazy.compactMap { $0.proposer }.first { id in counters.contains { $0.id == id } }
    guard let counter = chosen ?? proposer ?? latest?.id else { return nil }

    var own = Self.currentPhase(of: current.filter { $0.counter == counter })
    let isBusy = indexes.count { index in own.contains { $0.indexes?.contains(index) == true } } > 1
    // Beside another count, the votes of a choice would seem to be still needed.
    if isBusy && !keepsChoices { own.removeAll { $0.isSpent && $0.purpose == .fastTrack } }
    var result = IndexTallies(counter: counter)
    for index in indexes {
      result.byIndex[index] = Self.deciding(among: own.filter { $0.indexes?.contains(index) == true }, since: start)
    }
    return result
  }

  /// The tally that decides the same index as another does, which may be that one.
  package func currentTally(like tally: VoteTally, since start: Int) -> VoteTally {
    guard let index = tally.indexes?.lowerBound, let counter = tally.counter else { return tally }
    let current = indexTallies(of: [index], since: start, preferring: [counter], keepsChoices: true)?.byIndex[index]
    guard let current, current.counter == counter, tally.proposer == nil else { return tally }
    return current
  }

  /// A new leader's reports give way once its first appends are acknowledged.
  private static func currentPhase(of tallies: [VoteTally]) -> [VoteTally] {
    let reports = tallies.filter { $0.purpose == .election }
    let others = tallies.filter { $0.purpose != .election }
    return reports.isEmpty || others.contains { $0.hasReplies } ? others : reports
  }

  /// Votes give way to acknowledgements after the step of the leader's choice, unless they can still commit the value.
  private static func deciding(among tallies: [VoteTally], since start: Int) -> VoteTally? {
    if let decided = tallies.first(where: { $0.outcome != .open }) { return decided }
    guard let acks = tallies.first(where: { $0.purpose == .replication }) else { return tallies.first }
    guard let votes = tallies.first(where: { $0.purpose == .fastTrack && $0.fastQuorum != nil }) else { return acks }
    if votes.obstacle == nil && !votes.isSpent { return votes.has(.inFlight) || !acks.hasReplies ? votes : acks }
    return votes.decidedIn > start && !acks.has(.counted) ? votes : acks
  }
}

extension VoteTally {
  /// Whether the leader has made its choice from these votes or reports, and they can do no more.
  package var isSpent: Bool {
    if purpose == .election { return outcome != .open }
    guard outcome == .open, let chosen = options.first(where: { $0.isChosen }) else { return false }
    // A vote for a rival is final, even while it is in flight.
    let opponents = options.filter { !$0.isChosen }.flatMap { $0.marks }.filter { [.counted, .inFlight, .late].contains($0.value) }
    return obstacle != nil || chosen.marks.count - opponents.count < fastQuorum ?? 0
  }

  /// A choice is of interest only among rivals, and reports only once another node has made one.
  fileprivate var isWorthShowing: Bool {
    if isSpent { return options.count { !$0.isAbsence } > 1 }
    return purpose != .election || hasReplies
  }

  fileprivate var hasReplies: Bool { has(.counted) || has(.inFlight) }

  /// A proposer's own count is news only when it commits.
  fileprivate func isCurrent(since start: Int) -> Bool {
    guard counter != nil, !options.isEmpty else { return false }
    return outcome == .open ? proposer == nil : decidedIn > start
  }
}
