/// What the mutants of rule R1 count as a quorum.
extension Replica {
  /// What a quorum of one half has acknowledged, however large this node takes a quorum to be. An empty half agrees to everything.
  private func indexMatched(in half: MajorityConfig) -> LogIndex {
    let matches = half.voters.ids.compactMap { tracker.progress[$0]?.match }.sorted(by: >)
    return matches.isEmpty ? .max : matches[decisionQuorum(voters: matches.count) - 1]
  }

  /// What mutants take for committed.
  mutating func brokenCommittedIndex() -> LogIndex {
    let voters = tracker.config.voters
    let progress = tracker.progress
    if broken.contains(.commitByUnion) { return MajorityConfig(voters.voters).committedIndex { progress[$0]?.match } }
    if broken.contains(.commitByIncomingHalf) { return voters.incoming.committedIndex { progress[$0]?.match } }
    if broken.contains(.learnersAcknowledge) {
      let matches = progress.pairs.map(\.progress.match).sorted(by: >)
      return matches[QuorumSize.classic(voters: voters.incoming.voters.count) - 1]
    }
    return min(indexMatched(in: voters.incoming), indexMatched(in: voters.outgoing))
  }

  /// `acknowledgementsCountAsVotes`: the voters that voted for a value, or acknowledged it.
  func holdersOrAcknowledgers(
    of content: ContentID, at index: LogIndex, among voters: NodeIDSet, _ possibleEntries: PossibleEntries
  ) -> Int {
    let tally = possibleEntries.tally(at: index)
    return voters.count { tally?.vote(of: $0) == content || tracker.progress.hasMatched(index, $0) }
  }
}
