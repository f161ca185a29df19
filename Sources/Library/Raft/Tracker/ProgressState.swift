/// The state of replication from the leader to a peer (etcd/raft's `tracker.StateType`).
///
/// ```
///            accepted                     compacted
///   probe ────────────► replicate   any ────────────► snapshot
///     ▲                      │                           │
///     └ rejected/unreachable ┴──── delivered or failed ──┘
/// ```
public enum ProgressState: UInt8, Hashable, Sendable, CaseIterable, CustomStringConvertible {
  /// The leader sends one append at a time until it finds where the peer's log matches its own.
  case probe
  /// The leader pipelines appends without waiting for acknowledgements.
  case replicate
  /// The leader sends no appends until the peer has received a snapshot.
  case snapshot

  /// etcd/raft's name, such as `StateProbe`.
  public var description: String {
    switch self {
    case .probe: "StateProbe"
    case .replicate: "StateReplicate"
    case .snapshot: "StateSnapshot"
    }
  }
}
