extension Replica {
  /// The number of votes needed to decide an index (rule R4), win an election or commit on the classic track. In a joint configuration,
  /// this applies to each half separately.
  @inline(__always)
  package func decisionQuorum(voters count: Int) -> Int { QuorumSize.classic(voters: count, broken: broken) }

  /// The number of votes needed for a fast commit (rule R5).
  @inline(__always)
  package func fastCommitQuorum(voters count: Int) -> Int { QuorumSize.fast(voters: count, broken: broken) }

  /// Tallies each half of the current configuration. `agrees` returns a voter's response, or nil if it is unknown.
  package func count(_ agrees: (NodeID) -> Bool?) -> QuorumCount {
    func half(_ config: MajorityConfig) -> QuorumCount.Half {
      let voters = config.voters.ids
      return QuorumCount.Half(
        voters: voters, agreeing: voters.filter { agrees($0) == true }, opposing: voters.filter { agrees($0) == false },
        needed: decisionQuorum(voters: voters.count))
    }
    let config = tracker.config.voters
    return QuorumCount(incoming: half(config.incoming), outgoing: config.isJoint ? half(config.outgoing) : nil)
  }
}
