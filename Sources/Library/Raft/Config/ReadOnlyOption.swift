/// How the leader confirms that it may answer a read (Raft thesis, section 6.4).
public enum ReadOnlyOption: UInt8, Hashable, Sendable, CaseIterable {
  /// The leader confirms its leadership with a quorum after receiving the read.
  case safe
  /// The leader answers at once while it holds a lease, and asks a quorum otherwise. Requires ``Config/checkQuorum``.
  ///
  /// Like any lease, this depends on clocks: no node may tick more than 10% faster than the leader. See <doc:ReadsAndLeases>.
  case leaseBased
}
