import Raft

extension ClusterView {
  /// The counts that decide what happens next, and those that ended after an event. Elections come first, and then the oldest index.
  ///
  /// - Parameter withSecondCounts: Whether an index also gets the other count that can commit it.
  package func currentTallies(since start: Int, withSecondCounts: Bool = false) -> [VoteTally] {
    let current = tallies.filter { isCurrent($0, since: start) }
    let others = current.filter { $0.purpose == .election || $0.purpose == .other }
    let entries = current.filter { $0.purpose == .fastTrack || $0.purpose == .replication }
    let counts = EntryTallies(entries, since: start)
    let deciding = counts.deciding.flatMap { [$0] + (withSecondCounts ? counts.secondCounts(beside: $0) : []) }
    return others + deciding.sorted { $0.firstIndex < $1.firstIndex }
  }

  private func isCurrent(_ tally: VoteTally, since start: Int) -> Bool {
    guard !tally.options.isEmpty, nodes.contains(where: { $0.id == tally.counter && $0.isRunning }) else { return false }
    return tally.outcome == .open || tally.decidedIn > start
  }
}

/// An index can be counted in several ways at once. This chooses the count that matters, for each leader.
private struct EntryTallies {
  private let start: Int
  private let commits: [VoteTally]
  private let atProposers: [VoteTally]
  private let votes: [VoteTally]
  private let acks: [VoteTally]

  init(_ tallies: [VoteTally], since start: Int) {
    self.start = start
    // A commit is counted twice if the proposer and the leader both reach it. The proposer's count answers the client.
    let ended = tallies.filter { $0.outcome != .open }
    commits = Self.merging(
      ended.filter { tally in
        tally.proposer != nil || !ended.contains { $0.proposer != nil && $0.indexes == tally.indexes }
      })
    let open = tallies.filter { tally in tally.outcome == .open && !ended.contains { $0.indexes == tally.indexes } }
    atProposers = open.filter { $0.proposer != nil }
    votes = open.filter { $0.proposer == nil && $0.purpose == .fastTrack }
    acks = open.filter { $0.proposer == nil && $0.purpose == .replication }
  }

  /// Indexes that one acknowledgement has committed together share the tally of the last.
  private static func merging(_ commits: [VoteTally]) -> [VoteTally] {
    var merged: [VoteTally] = []
    for tally in commits.sorted(by: { $0.firstIndex > $1.firstIndex }) {
      guard let later = merged.last, let end = later.indexes?.upperBound, later.firstIndex == tally.firstIndex + 1,
        later.decidedIn == tally.decidedIn, later.purpose == .replication, tally.purpose == .replication
      else {
        merged.append(tally)
        continue
      }
      merged[merged.count - 1].indexes = tally.firstIndex...end
      merged[merged.count - 1].title = "index \(tally.firstIndex)-\(end)"
    }
    return merged
  }

  var deciding: [VoteTally] {
    let decidingVotes = votes.filter(decides)
    let decidingAcks = acks.filter { tally in
      let count = decidingVotes.count { $0.counter == tally.counter && tally.covers($0.firstIndex) }
      return count < tally.indexes?.count ?? 0
    }
    var result = commits + (decidingVotes + decidingAcks).map { proposersCount(insteadOf: $0) ?? $0 }
    // A proposer goes on counting when its leader has gone.
    for tally in atProposers where !result.contains(where: { $0.covers(tally.firstIndex) }) { result.append(tally) }
    return result
  }

  /// The leader's count beside a proposer's, or the acknowledgements beside votes that can do no more.
  func secondCounts(beside tally: VoteTally) -> [VoteTally] {
    guard tally.outcome == .open, tally.proposer != nil || (tally.isSpent && tally.options.count == 1) else { return [] }
    let atLeaders = tally.proposer == nil ? acks : votes.filter(decides) + acks
    return atLeaders.filter { $0.indexes == tally.indexes && $0.options[0].label == tally.options[0].label }.prefix(1).map { $0 }
  }

  /// Votes give way to acknowledgements after the step of the leader's choice, unless they can still commit the value.
  private func decides(_ tally: VoteTally) -> Bool {
    guard let acks = acks.first(where: { $0.counter == tally.counter && $0.covers(tally.firstIndex) }) else { return true }
    guard tally.fastQuorum != nil else { return false }
    // An eager leader has chosen without counting.
    let wasCounted = tally.options.count > 1 || tally.has(.counted)
    if tally.obstacle != nil || tally.isSpent { return wasCounted && tally.decidedIn > start && !acks.has(.counted) }
    return tally.has(.inFlight) || !(acks.has(.counted) || acks.has(.inFlight))
  }

  /// Without a rival, the proposer has the same replies as soon as the leader, and needs no word from it.
  private func proposersCount(insteadOf tally: VoteTally) -> VoteTally? {
    guard tally.options.count == 1, tally.obstacle == nil else { return nil }
    return atProposers.first { direct in
      let isSame = direct.indexes == tally.indexes && direct.options[0].label == tally.options[0].label
      return isSame && direct.purpose == tally.purpose && direct.reservations.isEmpty
    }
  }
}

extension VoteTally {
  package var firstIndex: LogIndex { indexes?.lowerBound ?? 0 }

  package func covers(_ index: LogIndex) -> Bool { indexes?.contains(index) == true }

  /// Whether this counts what the voters of an election have at one index.
  package var countsReports: Bool { purpose == .election && indexes != nil }

  /// Whether the leader has made its choice from these votes, and they can do no more.
  package var isSpent: Bool {
    guard outcome == .open, let chosen = options.first(where: { $0.isChosen }) else { return false }
    // A vote for a rival is final, even while it is in flight.
    let opponents = options.filter { !$0.isChosen }.flatMap { $0.marks }.filter { [.counted, .inFlight, .late].contains($0.value) }
    return obstacle != nil || chosen.marks.count - opponents.count < fastQuorum ?? 0
  }
}
