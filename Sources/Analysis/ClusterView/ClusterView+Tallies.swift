import Raft

extension ClusterView {
  /// Gives each column of the logs the tally that decides its index, if there is one.
  package mutating func assignTalliesToColumns() {
    for position in columns.indices {
      let index = columns[position].index
      let isCommitted = columns[position].track != nil
      let own = tallies.filter { $0.indexes?.contains(index) == true }
      columns[position].tally = isCommitted ? Self.decided(among: own) : Self.deciding(among: own)
    }
  }

  private static func decided(among tallies: [VoteTally]) -> VoteTally? {
    tallies.first { $0.outcome != .open && $0.purpose != .election }
  }

  /// Reports and fast votes give way to acknowledgements once those are on their way, unless the
  /// votes can still commit the value.
  private static func deciding(among tallies: [VoteTally]) -> VoteTally? {
    let atLeader = tallies.filter { $0.proposer == nil && !$0.options.isEmpty }
    guard let first = atLeader.first else { return nil }
    guard let acks = atLeader.first(where: { $0.purpose == .replication }) else { return first }
    let canCommitFast = first.purpose == .fastTrack && first.obstacle == nil && first.has(.inFlight)
    let isAcknowledged = acks.has(.counted) || acks.has(.inFlight)
    return isAcknowledged && !canCommitFast ? acks : first
  }
}
