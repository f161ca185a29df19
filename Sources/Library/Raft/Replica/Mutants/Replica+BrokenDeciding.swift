/// Mutants that violate the decision and commit rules (R4, R5).
extension Replica {
  /// The `decisionReplaced` mutant: re-decides an uncommitted index when another value has more votes.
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

  /// The `fastCommitOutOfOrder` mutant: returns the highest decided index with a fast quorum, ignoring lower indexes.
  func indexCommittedOutOfOrder(_ possibleEntries: PossibleEntries) -> LogIndex? {
    let quorum = fastCommitQuorum(voters: tracker.config.voters.incoming.voters.count)
    return possibleEntries.tallies.last { tally in
      guard tally.index > log.knownCommit, let entry = log.entry(at: tally.index), entry.term == term else { return false }
      return holders(of: entry.content, at: tally.index, possibleEntries).count >= quorum
    }?.index
  }
}
