/// The leader counts the votes of its own term, index by index. They decide an index (rule R4), and can commit it (rule R5).
extension Replica {
  /// The nodes whose votes count toward a fast commit. Learners are excluded (rule R14.6).
  @inline(__always)
  var fastVoters: NodeIDSet {
    let voters = tracker.config.voters.incoming.voters
    return broken.contains(.learnersCommitFast) ? voters.union(tracker.config.learners) : voters
  }

  @inline(__always)
  private var countsRepeats: Bool { broken.contains(.repeatedVoteCounts) }

  /// Counts one node's votes, and then decides and commits as many indexes as possible.
  mutating func countVotes(_ votes: [Entry], of voter: NodeID, _ leadership: inout Leadership) {
    guard fastVoters.contains(voter) || tracker.config.voters.outgoing.voters.contains(voter) else {
      for vote in votes { record(.fastVoteIgnored(voter: voter, index: vote.index, reason: .notVoter)) }
      return advanceFastTrack(&leadership)
    }
    var withoutPayloads: [Entry] = []
    let lastInLog: LogIndex = log.lastIndex
    // A demoted entry may lie beyond the window, and must still be decided.
    let lastCounted: LogIndex = max(windowEnd(behind: lastInLog), slots.lastIndex)
    // A moved entry gets no votes (rule E10.1), but a node that does not know that may send one.
    for position in votes.indices where !votes[position].content.isMoved {
      let index: LogIndex = votes[position].index
      // A late vote is common, because the last voters are not needed for a fast quorum.
      if index <= log.knownCommit {
        record(.fastVoteIgnored(voter: voter, index: index, reason: .outOfRange))
        continue
      }
      // A repeated vote may bring the payload that the first one omitted (rule E2).
      let mayAddPayload: Bool = config.rules.votesByContentID && !votes[position].lacksPayload
      let isRepeat: Bool = leadership.fast.possibleEntries.contains(votes[position].content, at: index, of: voter)
      if isRepeat && !mayAddPayload && !countsRepeats {
        record(.fastVoteIgnored(voter: voter, index: index, reason: .repeated))
        continue
      }
      count(votes[position], of: voter, upTo: lastCounted, &leadership)
      if haltReason != nil { return }
      let isPayloadMissing: Bool = votes[position].lacksPayload && index > lastInLog && !slots.isFilled(at: index)
      if isPayloadMissing { withoutPayloads.append(votes[position]) }
    }
    advanceFastTrack(&leadership)
    if !withoutPayloads.isEmpty { requestPayloads(of: withoutPayloads, from: voter, &leadership) }
  }

  /// Adds a vote to the tally of its index, unless that is beyond `lastCounted`. Only a voter's first vote at an index counts.
  private mutating func count(_ vote: Entry, of voter: NodeID, upTo lastCounted: LogIndex, _ leadership: inout Leadership) {
    guard vote.index <= lastCounted else {
      record(.fastVoteIgnored(voter: voter, index: vote.index, reason: .outOfRange))
      return
    }
    switch leadership.fast.possibleEntries.count(voter: voter, entry: vote, digest: digest, countsRepeats: countsRepeats) {
    case .counted(let isNewValue):
      // The tally compares later votes for the value with this one, and the leader's own vote is a copy of its entry.
      if isNewValue && voter != id, let held: Entry = heldEntry(at: vote.index) { requireSamePayload(held, vote) }
      observeCount(of: vote, by: voter, &leadership)
    case .conflicting(let known): requireSamePayload(known, vote)
    case .repeated: record(.fastVoteIgnored(voter: voter, index: vote.index, reason: .repeated))
    }
  }
}
