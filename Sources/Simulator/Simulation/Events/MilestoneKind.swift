/// The names that exports give to kinds of change. They are released, so the program itself uses `ChangeKind`.
package enum MilestoneKind: UInt8, Hashable, Sendable, CaseIterable {
  /// A node became leader.
  case election
  /// A leader chose the value for an index from the fast votes.
  case decision
  /// A new leader recovered a value from the self-approved entries reported in its vote responses.
  case recovery
  /// An index was first committed on the fast track.
  case commitFast
  /// An index was first committed on the classic track.
  case commitClassic
  /// A fault was injected, such as a crash or a cut link.
  case fault
  /// A fault ended, for example because a node restarted or a link was healed.
  case heal
  /// A node took or restored a snapshot.
  case snapshot
  /// A membership change was applied.
  case membership
  /// An invariant was violated or a node halted.
  case violation
  /// A node replaced a self-approved entry with another value from the leader.
  case replacement
  /// A proposer committed an index on its own count, after another node had committed it.
  case directCommit

  /// The name shown for this kind of milestone, such as `fast commit`.
  package var name: String {
    switch self {
    case .commitFast: "fast commit"
    case .commitClassic: "classic commit"
    case .heal: "repair"
    case .directCommit: "direct commit"
    default: identifier
    }
  }

  /// The name in exported JSON.
  package var identifier: String {
    switch self {
    case .election: "election"
    case .decision: "decision"
    case .recovery: "recovery"
    case .commitFast: "commitFast"
    case .commitClassic: "commitClassic"
    case .fault: "fault"
    case .heal: "heal"
    case .snapshot: "snapshot"
    case .membership: "membership"
    case .violation: "violation"
    case .replacement: "replacement"
    case .directCommit: "directCommit"
    }
  }
}
