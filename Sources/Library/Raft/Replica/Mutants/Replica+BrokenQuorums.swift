/// Mutants that miscount quorums (rule R1).
extension Replica {
  /// Returns the highest index acknowledged by a quorum of the voters in `half`, or the maximum index if `half` has no voters. Uses this
  /// node's quorum size, which a mutant may have changed.
  private func indexMatched(in half: MajorityConfig) -> LogIndex {
    let matches = half.voters.ids.compactMap { tracker.progress[$0]?.match }.sorted(by: >)
    return matches.isEmpty ? .max : matches[decisionQuorum(voters: matches.count) - 1]
  }

  /// Injects bugs for tests: the leader commits with a wrong quorum, or commits an earlier term's entry by counting replicas. A correct
  /// node gets `commit` back.
  @inline(__always)
  mutating func mutated(_ commit: ClassicCommit?) -> ClassicCommit? {
    if broken.isSound { return commit }
    var commit: ClassicCommit? = classicCommit(at: brokenCommittedIndex())
    if broken.contains(.olderTermsCommittedByCount) { commit?.isOfThisTerm = true }
    return commit
  }

  /// The commit index under the injected bugs, which count learners, mishandle a joint configuration, or use too small a quorum.
  private mutating func brokenCommittedIndex() -> LogIndex {
    let voters = tracker.config.voters
    let progress = tracker.progress
    if broken.contains(.commitByUnion) { return MajorityConfig(voters.voters).committedIndex { progress[$0]?.match } }
    if broken.contains(.commitByIncomingHalf) { return voters.incoming.committedIndex { progress[$0]?.match } }
    if broken.contains(.learnersAcknowledge) {
      let matches = progress.pairs.map { $0.progress.match }.sorted(by: >)
      return matches[QuorumSize.classic(voters: voters.incoming.voters.count) - 1]
    }
    return min(indexMatched(in: voters.incoming), indexMatched(in: voters.outgoing))
  }

  /// Injects bugs for tests into the count of an election. A correct node gets `result` back.
  @inline(__always)
  func mutated(_ result: VoteResult, of votes: CampaignVotes) -> VoteResult { broken.isSound ? result : falsified(result, of: votes) }

  /// Counts an election with the injected bugs, which mishandle a joint configuration or use too small a quorum.
  private func falsified(_ result: VoteResult, of votes: CampaignVotes) -> VoteResult {
    let voters: JointConfig = tracker.config.voters
    if broken.contains(.electionByIncomingHalf) { return voters.incoming.voteResult(of: votes.vote(of:)) }
    if broken.contains(.electionByUnion) { return MajorityConfig(voters.voters).voteResult(of: votes.vote(of:)) }
    // The tracker always uses the correct quorum size, and this count uses the node's.
    return count(votes.vote(of:)).isReached ? .won : result
  }
}
