extension Replica {
  /// The votes that decide an index (rule R4), and that elect or commit classically, in one half of a configuration.
  @inline(__always)
  package func decisionQuorum(voters count: Int) -> Int { QuorumSize.classic(voters: count, broken: broken) }

  /// The votes that commit an index (rule R5).
  @inline(__always)
  package func fastCommitQuorum(voters count: Int) -> Int { QuorumSize.fast(voters: count, broken: broken) }

  /// Counts the voters of the present configuration, half by half, by what `agrees` says of each: nil where nothing is known.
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
