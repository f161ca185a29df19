/// The leader counts the votes of its own term, index by index. They decide an index (rule R4), and can commit it (rule R5).
extension Replica {
  /// The nodes whose votes count toward a fast commit. Learners are excluded (rule R14.6).
  @inline(__always)
  var fastVoters: NodeIDSet {
    let voters = tracker.config.voters.incoming.voters
    return broken.contains(.learnersCommitFast) ? voters.union(tracker.config.learners) : voters
  }

  /// Counts one node's fast votes, each of which is the entry that the node holds at an index. Then appends and commits as many indexes as
  /// the votes allow.
  mutating func countVotes(_ votes: [Entry], of voter: NodeID, _ leadership: inout Leadership) {
    guard fastVoters.contains(voter) || tracker.config.voters.outgoing.voters.contains(voter) else {
      for vote in votes { record(.fastVoteIgnored(voter: voter, index: vote.index, reason: .notVoter)) }
      return advanceFastTrack(&leadership)
    }
    var withoutPayloads: [Entry] = []
    // Count votes up to the end of the fast window, or up to the leader's last slot: an entry kept from a truncation may lie beyond the
    // window, and must still be decided.
    let lastCounted: LogIndex = max(windowEnd(behind: log.lastIndex), slots.lastIndex)
    let commit: LogIndex = log.knownCommit
    var start: Int = 0
    while start < votes.count {
      let index: LogIndex = votes[start].index
      // Only a node without rule E10.1 votes for a moved entry. A late vote is common, because a fast quorum needs only some voters.
      if votes[start].content.isMoved {
        start += 1
      } else if index <= commit || index > lastCounted {
        record(.fastVoteIgnored(voter: voter, index: index, reason: .outOfRange))
        start += 1
      } else {
        start = countRun(in: votes, from: start, through: lastCounted, of: voter, &withoutPayloads, &leadership)
        if haltReason != nil { return }
      }
    }
    advanceFastTrack(&leadership)
    if !withoutPayloads.isEmpty { requestPayloads(of: withoutPayloads, from: voter, &leadership) }
  }

  /// Counts the vote at position `start`, with the following ones that have the same result, and returns the position after them. Only a
  /// voter's first vote at an index counts.
  ///
  /// - Parameter withoutPayloads: Collects the new votes for which the leader may lack the payload (rule E2).
  @inline(__always)
  private mutating func countRun(
    in votes: [Entry], from start: Int, through last: LogIndex, of voter: NodeID, _ withoutPayloads: inout [Entry],
    _ leadership: inout Leadership
  ) -> Int {
    let (result, positions) = leadership.fast.possibleEntries.count(
      votes, from: start, through: last, of: voter, digest: digest, countsRepeats: broken.contains(.repeatedVoteCounts))
    switch result {
    case .counted(let isNewValue):
      // Check a new value's payload against the leader's own entry at the index. Later votes are checked against this one.
      if isNewValue && voter != id { requireSamePayloads(asHeld: votes[positions]) }
      observeCount(of: votes[positions], by: voter, &leadership)
    case .conflicting:
      for known in leadership.fast.possibleEntries.values(at: votes[start].index) { requireSamePayload(known, votes[start]) }
    case .repeated(let isSameValue):
      for position in positions { record(.fastVoteIgnored(voter: voter, index: votes[position].index, reason: .repeated)) }
      if isSameValue { return positions.upperBound }
    }
    let isUndecided: Bool = votes[positions.upperBound - 1].index > log.lastIndex
    if isUndecided && votes[start].lacksPayload {
      for vote in votes[positions] where vote.index > log.lastIndex && !slots.isFilled(at: vote.index) { withoutPayloads.append(vote) }
    }
    return positions.upperBound
  }
}
