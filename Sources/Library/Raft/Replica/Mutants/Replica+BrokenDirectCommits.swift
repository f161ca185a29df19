extension Replica {
  /// Injects the bug `votesCommitWithoutEntry` for tests: a proposer commits the next index on a fast quorum of votes, whatever the leader
  /// appends there.
  mutating func commitByVotesAlone() {
    let index: LogIndex = log.knownCommit + 1
    guard let value: Entry = direct.evidence.votes.tally(at: index)?.values.first else { return }
    if directVotes(for: value.content, at: index).isReached { commitDirectly(through: index) }
  }
}
