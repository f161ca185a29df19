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

  /// Counts one node's fast votes, each of which is the entry that the node holds at an index. Then appends and commits as many indexes as
  /// the votes allow.
  mutating func countVotes(_ votes: [Entry], of voter: NodeID, _ leadership: inout Leadership) {
    guard fastVoters.contains(voter) || tracker.config.voters.outgoing.voters.contains(voter) else {
      for vote in votes { record(.fastVoteIgnored(voter: voter, index: vote.index, reason: .notVoter)) }
      return advanceFastTrack(&leadership)
    }
    var withoutPayloads: [Entry] = []
    let lastInLog: LogIndex = log.lastIndex
    // Count votes up to the end of the fast window, or up to the leader's last slot: an entry kept from a truncation may lie beyond the
    // window, and must still be decided.
    let lastCounted: LogIndex = max(windowEnd(behind: lastInLog), slots.lastIndex)
    // Skip votes for an entry that a leader re-appended after it lost its index (rule E10.1). Only a node without that rule sends one.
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
      // Check a new value's payload against the leader's own entry at the index. Later votes are checked against this one.
      if isNewValue && voter != id, let held: Entry = heldEntry(at: vote.index) { requireSamePayload(held, vote) }
      observeCount(of: vote, by: voter, &leadership)
    case .conflicting(let known): requireSamePayload(known, vote)
    case .repeated: record(.fastVoteIgnored(voter: voter, index: vote.index, reason: .repeated))
    }
  }
}
