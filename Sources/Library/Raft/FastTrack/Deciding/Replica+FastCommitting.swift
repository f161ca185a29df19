/// Rule R5: the next index commits when a fast quorum holds the value that this leader chose for it.
struct FastCommit {
  var index: LogIndex
  /// The value in the leader's log.
  var content: ContentID
  var isOfThisTerm: Bool
  /// The voters that have voted for the value in this term. The leader also counts once its own entry is durable, but an acknowledgement
  /// from a follower is no vote.
  var holders: Int
  /// ⌈3n/4⌉ of the n voters.
  var quorum: Int

  var holds: Bool { isOfThisTerm && holders >= quorum }
}

extension Replica {
  /// Commits one index after the other, for as long as a fast quorum (⌈3n/4⌉ voters) holds the leader's value there. The fast track must be
  /// open.
  ///
  /// This raises only the fast commit index, because a later leader may still give the entry another term (rule R15).
  mutating func commitFast(_ leadership: inout Leadership) {
    var reader = LogReader()
    while let commit: FastCommit = mutated(nextFastCommit(&reader, &leadership), &leadership), commit.holds {
      guard passesSelfCheck(commit, &leadership) else { return }
      raiseFastCommitIndex(to: commit.index)
      observe(commit, &leadership)
    }
  }

  /// Counts the holders of the first index that is committed on neither track. To save reading the entry, returns nil if that index has too
  /// few votes for all values together.
  @inline(__always)
  private mutating func nextFastCommit(_ reader: inout LogReader, _ leadership: inout Leadership) -> FastCommit? {
    let index: LogIndex = log.knownCommit + 1
    let votesAndLeader: Int = leadership.fast.possibleEntries.voteCount(at: index) + 1
    guard votesAndLeader >= fastCommitQuorum(voters: tracker.config.voters.incoming.voters.count) else { return nil }
    return fastCommit(at: index, &reader, &leadership)
  }

  /// Counts the voters that hold the leader's value at `index`. Returns nil if the log has no entry there yet, or has a membership change,
  /// which never commits fast (rule R13).
  mutating func fastCommit(at index: LogIndex, _ reader: inout LogReader, _ leadership: inout Leadership) -> FastCommit? {
    guard index <= log.lastIndex, let entry: LogReader.Label = reader.label(at: index, in: &log), !entry.content.isNone else { return nil }
    let voters: NodeIDSet = fastVoters
    let votes: Int = leadership.fast.possibleEntries.voteCount(at: index, for: entry.content, among: voters)
    let hasLeaderVoted: Bool = leadership.fast.possibleEntries.vote(of: id, at: index) == entry.content
    let addsLeader: Bool = !hasLeaderVoted && voters.contains(id) && tracker.progress.hasMatched(index, id)
    return FastCommit(
      index: index, content: entry.content, isOfThisTerm: entry.term == term, holders: votes + (addsLeader ? 1 : 0),
      quorum: fastCommitQuorum(voters: tracker.config.voters.incoming.voters.count))
  }
}
