import Raft

/// A fact from a node's recording that has no equivalent in a simulated cluster.
package enum RecordedFact: Hashable, Sendable {
  /// The recording begins. Nothing is known about earlier events.
  case begins(applied: LogIndex)
  /// The recording continues in another file.
  case continues
  /// The recording resumes after a restart or a gap.
  case beginsAgain(applied: LogIndex)
  /// The recording ends, and the node's state is unknown from here on.
  case ends(reason: String)
  /// The node bootstrapped a cluster with these members.
  case founded([NodeID])
  /// The application proposed these values.
  case proposed([EntryValue])
  /// The application proposed a membership change.
  case proposedChange(EntryValue)
  /// The node applied a committed membership change.
  case appliedChange(EntryValue)
  /// The application requested a read.
  case readAsked
  /// A message arrived that has no matching send in any recording.
  case arrived(Message)
  /// The node's clock ticked this many times.
  case ticked(Int)
  /// The given peer was reported unreachable.
  case unreachable(NodeID)
  /// The application enabled or suspended new fast proposals.
  case fastProposalsSwitched(Bool)
  /// The node started (true) or stopped (false) asking for direct commits.
  case directCommitsSwitched(Bool)
  /// The node read its snapshot at this index in order to send it.
  case snapshotRead(LogIndex)
  /// The node's disk or application finished pending work.
  case worked
  /// The real cluster executed a fault injection command. The associated value is the command's text.
  case faultApplied(String)
  /// This many messages did not arrive in time and are presumed lost.
  case lost(count: Int, to: NodeID)

  /// Whether this fact is routine background activity. `unreachable` counts as routine because it is reported for every heartbeat to a node
  /// that is down.
  package var isRoutine: Bool {
    switch self {
    case .ticked, .worked, .unreachable: true
    case .arrived(let message): message.kind == .heartbeat || message.kind == .heartbeatResponse
    default: false
    }
  }
}
