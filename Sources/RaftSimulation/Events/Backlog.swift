import Raft

/// How far a node has written and applied its log, when it ends an event with committed entries that are not yet applied.
public struct Backlog: Hashable, Sendable {
  /// The last applied index.
  public var applied: LogIndex
  /// The last index written to disk.
  public var written: LogIndex
  /// Whether the application is paused.
  public var isHeld: Bool
}
