import Raft

/// A read that a leader served under its lease after a newer leader had been elected.
public struct LeaseOverrun: Hashable, Sendable {
  /// The newer leader.
  public var leader: NodeID
  /// The newer leader's term.
  public var term: Term
  /// Why the old leader's lease did not prevent the newer leader's election.
  public var way: Reason
  /// The latest write to the key that committed before the read began but that the read did not see. Nil if the read was not stale.
  public var missed: Missed?

  /// How a node can be elected before the old leader's lease expires.
  public enum Reason: Hashable, Sendable {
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
  public struct Missed: Hashable, Sendable {
    public var index: LogIndex
    public var value: String
    /// The number of the event in which the write was committed.
    public var event: Int
  }
}
