import Raft

/// A compact summary of a node's state, recorded periodically so that a replay can be verified.
package struct StateSummary: Hashable, Sendable {
  /// The names of the values, in order. New values must be added at the end.
  static let names = [
    "the term", "the vote", "the leader", "the role", "the commit index", "the fast commit index", "the applying index",
    "the applied index", "the last index", "the number of filled slots", "the number of proposals in flight",
    "the proposal sequence number",
    "the election timer", "the election timeout",
  ]

  package let values: [UInt64]

  init(values: [UInt64]) { self.values = values }

  /// Summarizes a replica without modifying it. The parameter is `inout` only to avoid copying the replica, which would cost more than
  /// building the summary.
  package init(of replica: inout Replica) {
    values = [
      replica.term.value, replica.vote.value, replica.leader.value, UInt64(replica.role.rawValue), replica.log.committed, replica.log.fast,
      replica.log.applying, replica.log.applied, replica.log.lastIndex, UInt64(replica.slots.count), UInt64(replica.proposer.pendingCount),
      replica.proposer.sequence, UInt64(replica.electionElapsed), UInt64(replica.randomizedElectionTimeout),
    ]
  }

  /// Describes the first value that differs from `other`, or returns nil if all match.
  package func difference(from other: StateSummary) -> String? {
    for (position, name) in Self.names.enumerated() where position < values.count && position < other.values.count {
      if values[position] != other.values[position] {
        return "\(name) is \(values[position]) in the replay, but \(other.values[position]) in the recording"
      }
    }
    return nil
  }
}
