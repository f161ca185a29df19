import Raft

/// The progress of a node that still has committed entries to apply at the end of an event.
public struct Backlog: Hashable, Sendable {
  /// The last applied index.
  public var applied: LogIndex
  /// The index of the last log entry on the node's disk.
  public var written: LogIndex
  /// Whether the application is paused.
  public var isHeld: Bool
}
