import Raft

/// The progress of a node that ends an event with committed entries that it has not applied yet.
public struct Backlog: Hashable, Sendable {
  /// The last applied index.
  public var applied: LogIndex
  /// The last index written to disk.
  public var written: LogIndex
  /// Whether the application is paused.
  public var isHeld: Bool
}
