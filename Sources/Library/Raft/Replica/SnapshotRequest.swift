/// The leader's request for the application to take a newer snapshot.
///
/// If a node joined after the latest snapshot was taken, it is not in that snapshot's configuration, and rejects the snapshot unless it has
/// `ProtocolRules.avoidsMembershipStalls`. The leader makes this request once, then checks for a newer snapshot whenever the node responds.
public struct SnapshotRequest: Hashable, Sendable {
  /// The node that needs the snapshot. The new snapshot's ``Snapshot/confState`` must include it.
  public var node: NodeID
  /// The index of the latest snapshot. That snapshot's configuration does not include ``node``.
  public var newerThan: LogIndex

  /// Creates a request. Normally only the leader does this.
  public init(node: NodeID, newerThan: LogIndex) {
    self.node = node
    self.newerThan = newerThan
  }
}

extension SnapshotRequest: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&node)
    archive.serialize(&newerThan)
  }
}
