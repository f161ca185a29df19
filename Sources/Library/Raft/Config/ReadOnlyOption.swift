/// How the leader confirms that it may answer a read (Raft thesis, section 6.4).
public enum ReadOnlyOption: UInt8, Hashable, Sendable, CaseIterable {
  /// The leader confirms its leadership with a quorum after receiving the read.
  case safe
  /// The leader answers at once for as long as it believes that it leads, as in etcd/raft. Requires ``Config/checkQuorum``.
  ///
  /// **Such reads can be stale even with perfect clocks:** a leader that is cut off may step down only after its successor has committed a
  /// write. Use ``Config/usesTimedLeases`` instead.
  case leaseBased
}
