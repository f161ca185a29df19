import Raft

/// The state of a node that has committed but unapplied entries at the end of an event.
public struct Backlog: Hashable, Sendable {
  /// The last applied index.
  public var applied: LogIndex
  /// The last index written to disk.
  public var written: LogIndex
  /// Whether the application is paused.
  public var isHeld: Bool
}
