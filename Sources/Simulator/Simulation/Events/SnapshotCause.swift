/// Why a node took a snapshot.
package enum SnapshotCause: UInt8, Hashable, Sendable, CaseIterable {
  /// A snapshot was explicitly requested.
  case command
  /// Compaction was requested, and a snapshot must cover the discarded entries.
  case compaction
  /// The membership changed after the log was compacted. A new member cannot start from a snapshot whose configuration excludes it.
  case members
  /// A follower needs a snapshot, but the latest snapshot's configuration does not include that follower.
  case newcomer
}
