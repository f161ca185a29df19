import Raft

/// What a node has come to, in a few numbers: noted now and then, so that a replay can be compared with them.
package struct StateMark: Hashable, Sendable {
  /// What the numbers are, in their order. New ones come at the end.
  static let names = [
    "the term", "the vote", "the leader", "the role", "the commit index", "the fast frontier", "the index handed out to be applied",
    "the applied index", "the last index", "the number of filled slots", "the number of proposals in flight",
    "the number of names given out",
    "the election clock", "the election timeout",
  ]

  /// The numbers.
  package let values: [UInt64]

  /// The numbers as they were read.
  init(values: [UInt64]) { self.values = values }

  /// What a node has come to. Nothing is changed; a copy of the node would cost more than all of this.
  package init(of replica: inout Replica) {
    values = [
      replica.term.value, replica.vote.value, replica.leader.value, UInt64(replica.role.rawValue), replica.log.committed, replica.log.fast,
      replica.log.applying, replica.log.applied, replica.log.lastIndex, UInt64(replica.slots.count), UInt64(replica.proposer.pendingCount),
      replica.proposer.sequence, UInt64(replica.electionElapsed), UInt64(replica.randomizedElectionTimeout),
    ]
  }

  /// The first number that another mark has differently, in words; nil when there is none.
  package func difference(from other: StateMark) -> String? {
    for (position, name) in Self.names.enumerated() where position < values.count && position < other.values.count {
      if values[position] != other.values[position] {
        return "\(name) was \(values[position]) there, and is \(other.values[position]) here"
      }
    }
    return nil
  }
}
