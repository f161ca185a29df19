/// What a leader asks its application for: a newer snapshot.
///
/// A node that joined after the latest snapshot was taken is no member in it. It would refuse that snapshot and be sent it again, for ever. So
/// the leader keeps it back, asks once, and looks again at the node's next sign of life.
public struct SnapshotRequest: Hashable, Sendable {
  /// The node that waits for it. The snapshot's ``Snapshot/confState`` has to name it.
  public var node: NodeID
  /// The index of the latest snapshot, which does not.
  public var newerThan: LogIndex

  /// A leader makes them.
  public init(node: NodeID, newerThan: LogIndex) {
    self.node = node
    self.newerThan = newerThan
  }
}

extension SnapshotRequest: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(&node)
    archive.pass(&newerThan)
  }
}
