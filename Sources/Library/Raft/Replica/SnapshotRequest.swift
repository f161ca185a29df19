/// The leader's request for the application to take a newer snapshot.
///
/// The leader makes it once, when a node that joined after the latest snapshot needs one, and sends the new snapshot once it is stored.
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
