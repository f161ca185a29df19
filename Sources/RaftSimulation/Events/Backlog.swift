import Raft

/// The progress of a node that ends an event with committed entries that it has not applied yet.
public struct Backlog: Hashable, Sendable {
  /// The last applied index.
  public var applied: LogIndex
  /// The index of the last log entry on the node's disk.
  public var written: LogIndex
  /// Whether the application is paused.
  public var isHeld: Bool
}
