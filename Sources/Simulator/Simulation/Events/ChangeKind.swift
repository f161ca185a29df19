/// The kinds of important change in a cluster. An event has any number of them, and a development has one.
package enum ChangeKind: UInt8, CaseIterable, Hashable, Sendable {
  case violation
  case request, fault, heal, snapshot, command
  case loss, decision, recovery, commitFast, commitClassic, directCommit, retry, read
  case election, setback
  case replacement, repair, membership

  /// Whether the user or a client caused it.
  package var isAction: Bool {
    switch self {
    case .request, .fault, .heal, .snapshot, .command: true
    default: false
    }
  }

  /// Nil if exports have no name for it.
  var exported: MilestoneKind? {
    switch self {
    case .violation: .violation
    case .fault: .fault
    case .heal: .heal
    case .snapshot: .snapshot
    case .decision: .decision
    case .recovery: .recovery
    case .commitFast: .commitFast
    case .commitClassic: .commitClassic
    case .directCommit: .directCommit
    case .election: .election
    case .replacement: .replacement
    case .membership: .membership
    case .request, .command, .loss, .retry, .read, .setback, .repair: nil
    }
  }
}
