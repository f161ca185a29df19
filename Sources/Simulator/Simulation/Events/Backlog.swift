import Raft

/// The progress of a node that still has committed entries to apply at the end of an event.
package struct Backlog: Hashable, Sendable {
  /// The last applied index.
  package var applied: LogIndex
  /// The index of the last log entry on the node's disk.
  package var written: LogIndex
  /// Whether the application is paused.
  package var isHeld: Bool
}
