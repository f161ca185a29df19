import Raft

/// A compact summary of a node's state, recorded periodically so that a replay can be verified.
package struct StateSummary: Hashable, Sendable {
  /// The names of the values, in order. New values must be added at the end.
  static let names = [
    "the term", "the vote", "the leader", "the role", "the commit index", "the fast commit index", "the applying index",
    "the applied index", "the last index", "the number of filled slots", "the number of proposals in flight",
    "the proposal sequence number",
    "the election timer", "the election timeout",
    "the number of waiting reads", "the number of answered reads", "the sum of the answered reads' indexes",
  ]

  package let values: [UInt64]

  init(values: [UInt64]) { self.values = values }

  /// Summarizes a replica without modifying it. The parameter is `inout` only to avoid copying the replica, which would cost more than
  /// building the summary.
  package init(of replica: inout Replica) {
    let unconfirmedReadCount: Int = replica.leadership?.readOnly.pending.count ?? 0
    let waitingReadCount: Int = replica.postponedReads.count + unconfirmedReadCount
    // A read's context is left out, because a recording may have only its hash.
    let readIndexSum: UInt64 = replica.readStates.reduce(0) { $0 &+ $1.index }
    values = [
      replica.term.value, replica.vote.value, replica.leader.value, UInt64(replica.role.rawValue), replica.log.committed, replica.log.fast,
      replica.log.applying, replica.log.applied, replica.log.lastIndex, UInt64(replica.slots.count), UInt64(replica.proposer.pendingCount),
      replica.proposer.sequence, UInt64(replica.electionElapsed), UInt64(replica.randomizedElectionTimeout), UInt64(waitingReadCount),
      UInt64(replica.readStates.count), readIndexSum,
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
