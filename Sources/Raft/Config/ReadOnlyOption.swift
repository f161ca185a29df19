/// How the leader ensures that a read is linearizable (Raft thesis, section 6.4).
public enum ReadOnlyOption: UInt8, Hashable, Sendable, CaseIterable {
  /// The leader confirms its leadership with a quorum after receiving the read.
  case safe
  /// The leader relies on its lease, which is unsafe under unbounded clock drift. Requires ``Config/checkQuorum``.
  case leaseBased
}
