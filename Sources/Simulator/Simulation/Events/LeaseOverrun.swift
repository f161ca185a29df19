import Raft

/// A read that a leader served under its lease after a newer leader had been elected.
package struct LeaseOverrun: Hashable, Sendable {
  /// The newer leader.
  package var leader: NodeID
  /// The newer leader's term.
  package var term: Term
  /// Why the old leader's lease did not prevent the newer leader's election.
  package var way: Reason
  /// The latest write to the key that committed before the read began but that the read did not see. Nil if the read was not stale.
  package var missed: Missed?

  /// How a node can be elected before the old leader's lease expires.
  package enum Reason: Hashable, Sendable {
    /// These voters restarted and forgot that they had recently heard from a leader.
    case restarts([NodeID])
    /// The old leader transferred leadership, which bypasses the lease.
    case transfer
    /// The nodes that elected the new leader considered the lease expired, either because of clock skew or because too much time had passed
    /// since they last heard from the old leader.
    case time
    /// The old leader's clock fell further behind than a timed lease allows.
    case drift
  }

  /// A write that a read should have seen.
  package struct Missed: Hashable, Sendable {
    package var index: LogIndex
    package var value: String
    /// The number of the event in which the write was committed.
    package var event: Int
  }
}
