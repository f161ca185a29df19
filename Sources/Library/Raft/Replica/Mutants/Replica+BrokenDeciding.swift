/// Mutants that violate the decision and commit rules (R4, R5).
extension Replica {
  /// Injects the bug `decisionReplaced` for tests: the leader overwrites an uncommitted entry when another value has more votes.
  ///
  /// - Returns: Whether an entry was replaced, which truncates all later entries.
  mutating func replaceDecided(_ leadership: inout Leadership) -> Bool {
    for tally in leadership.fast.possibleEntries.tallies where tally.index > log.knownCommit && tally.index <= log.lastIndex {
      guard let entry = log.entry(at: tally.index), entry.term == term else { continue }
      let supporters = tally.votes.count { $0.content == entry.content }
      for value in tally.values where tally.votes.count(where: { $0.content == value.content }) > supporters {
        let own = id
        tracker.updateEach { node, progress in
          let match = min(progress.match, tally.index - 1)
          let fresh = PeerProgress(match: match, next: match + 1, inflights: progress.inflights, isLearner: progress.isLearner)
          progress = fresh
          if node == own { progress.becomeReplicate() }
        }
        appendStamped([stamped(Entry(content: value.content, data: value.data), index: tally.index)])
        return true
      }
    }
    return false
  }

  /// Injects bugs for tests into the count for a fast commit. A correct node gets `commit` back.
  @inline(__always)
  mutating func mutated(_ commit: FastCommit?, _ leadership: inout Leadership) -> FastCommit? {
    broken.isSound ? commit : falsifiedFastCommit(&leadership)
  }

  /// Counts the holders of the next fast commit with the injected bugs. It starts anew, because a faulty leader may commit with fewer votes
  /// than a correct one looks at.
  private mutating func falsifiedFastCommit(_ leadership: inout Leadership) -> FastCommit? {
    let votes: PossibleEntries = leadership.fast.possibleEntries
    let skippedTo: LogIndex? = broken.contains(.fastCommitOutOfOrder) ? indexCommittedOutOfOrder(votes) : nil
    let index: LogIndex = skippedTo ?? log.knownCommit + 1
    guard var commit: FastCommit = fastCommit(at: index, through: index, &leadership) else { return nil }
    if broken.contains(.fastCommitOfOlderTerm) { commit.isOfThisTerm = true }
    commit.holders += falseHolderCount(of: commit, votes)
    if broken.contains(.acknowledgementsCountAsVotes) {
      commit.holders = fastVoters.count {
        votes.vote(of: $0, at: commit.index) == commit.content || tracker.progress.hasMatched(commit.index, $0)
      }
    }
    return commit
  }

  /// How many holders the injected bugs add to a fast quorum: votes for other values, or the leader counted twice or before its write is
  /// done.
  private func falseHolderCount(of commit: FastCommit, _ votes: PossibleEntries) -> Int {
    var count: Int = 0
    if broken.contains(.eagerLeaderCountsAnyVote) && config.rules.appendsEagerly {
      count +=
        votes.voteCount(at: commit.index, among: fastVoters) - votes.voteCount(at: commit.index, for: commit.content, among: fastVoters)
    }
    guard fastVoters.contains(id) else { return count }
    let isDurable: Bool = tracker.progress.hasMatched(commit.index, id)
    let countsEarly: Bool = !isDurable && broken.contains(.leaderVotesBeforeDurable)
    if votes.vote(of: id, at: commit.index) != commit.content { return count + (countsEarly ? 1 : 0) }
    return count + (broken.contains(.leaderCountedTwice) && (isDurable || countsEarly) ? 1 : 0)
  }

  /// Injects the bug `fastCommitOutOfOrder` for tests: returns the highest appended index with a fast quorum, ignoring lower indexes.
  private func indexCommittedOutOfOrder(_ possibleEntries: PossibleEntries) -> LogIndex? {
    let quorum = fastCommitQuorum(voters: tracker.config.voters.incoming.voters.count)
    return possibleEntries.tallies.last { tally in
      guard tally.index > log.knownCommit, let entry = log.entry(at: tally.index), entry.term == term else { return false }
      return holders(of: entry.content, at: tally.index, possibleEntries).count >= quorum
    }?.index
  }
}

extension BrokenRules {
  /// Injects bugs for tests: drops some of the conditions under which a leader may commit on fast votes. A correct node gets `gate` back.
  @inline(__always)
  func mutated(_ gate: FastTrackGate) -> FastTrackGate {
    if isSound { return gate }
    var gate: FastTrackGate = gate
    if contains(.leaderGateAlwaysOpen) { gate.isNoopCommitted = true }
    if contains(.fastDespiteConfChange) { gate.hasUnappliedChange = false }
    if contains(.fastDespiteInheritedConfChange) && gate.lastChange < gate.noop { gate.hasUnappliedChange = false }
    if contains(.fastWhileJoint) { gate.isJoint = false }
    if contains(.barrierUnheeded) { gate.barrier = 0 }
    return gate
  }
}
