/// Rule R5: the next index commits when a fast quorum holds the value that this leader chose for it. So do the following indexes, as far
/// as the same voters hold the leader's values.
struct FastCommit {
  /// Those entries of the leader's log.
  var entries: ArraySlice<Entry>
  var isOfThisTerm: Bool
  /// The voters that have voted for the value in this term. The leader also counts once its own entry is durable, but an acknowledgement
  /// from a follower is no vote.
  var holders: Int
  /// ⌈3n/4⌉ of the n voters.
  var quorum: Int

  var index: LogIndex { entries[entries.startIndex].index }
  var content: ContentID { entries[entries.startIndex].content }
  var last: LogIndex { entries[entries.endIndex - 1].index }
  var holds: Bool { isOfThisTerm && holders >= quorum }
}

extension Replica {
  /// Commits one index after the other, for as long as a fast quorum (⌈3n/4⌉ voters) holds the leader's value there. The fast track must be
  /// open.
  ///
  /// This raises only the fast commit index, because a later leader may still give the entry another term (rule R15).
  mutating func commitFast(_ leadership: inout Leadership) {
    while let commit: FastCommit = mutated(nextFastCommit(&leadership), &leadership), commit.holds {
      guard passesSelfCheck(commit, &leadership) else { return }
      raiseFastCommitIndex(to: commit.last)
      observe(commit, &leadership)
    }
  }

  /// Counts the holders of the first index that is committed on neither track. To save reading the entry, returns nil if that index has too
  /// few votes for all values together.
  @inline(__always)
  private mutating func nextFastCommit(_ leadership: inout Leadership) -> FastCommit? {
    let index: LogIndex = log.knownCommit + 1
    let votesAndLeader: Int = leadership.fast.possibleEntries.voteCount(at: index) + 1
    guard votesAndLeader >= fastCommitQuorum(voters: tracker.config.voters.incoming.voters.count) else { return nil }
    return fastCommit(at: index, through: runLimit(from: index), &leadership)
  }

  /// Counts the voters that hold the leader's value at `index`, and finds how far, up to `limit`, they hold its next values too. Returns
  /// nil if the log has no entry there yet, or has a membership change, which never commits fast (rule R13).
  mutating func fastCommit(at index: LogIndex, through limit: LogIndex, _ leadership: inout Leadership) -> FastCommit? {
    let entries: [Entry] = log.run(from: index, through: min(limit, leadership.fast.possibleEntries.endOfRun(at: index)))
    guard !entries.isEmpty, !entries[0].content.isNone else { return nil }
    let content: ContentID = entries[0].content
    let voters: NodeIDSet = fastVoters
    var holders: Int = leadership.fast.possibleEntries.voteCount(at: index, for: content, among: voters)
    var length: Int = max(leadership.fast.possibleEntries.countWithSameVoters(entries), 1)
    let hasLeaderVoted: Bool = leadership.fast.possibleEntries.vote(of: id, at: index) == content
    let durable: LogIndex = tracker.progress.position(of: id).map { tracker.progress.match(at: $0) } ?? 0
    if !hasLeaderVoted && voters.contains(id) && index <= durable {
      holders += 1
      length = min(length, Int(durable - index) + 1)
    }
    return FastCommit(
      entries: entries[..<length], isOfThisTerm: entries[0].term == term, holders: holders,
      quorum: fastCommitQuorum(voters: tracker.config.voters.incoming.voters.count))
  }
}
