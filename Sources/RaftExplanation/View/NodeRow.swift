import Raft
import RaftSimulation

/// The state of one node.
public struct NodeRow: Sendable {
  public var id: NodeID
  /// Whether the node is running. If it is down, the row shows its persisted state.
  public var isAlive: Bool
  /// Whether the node's state is unknown because no recording covers this time. If so, ``isAlive`` is false.
  public var isUnknown = false
  public var role: Role
  /// Whether the node is a learner in its own configuration.
  public var isLearner: Bool
  /// The node's role in the leader's configuration.
  public var standing: MembershipView.MemberRole
  public var term: Term
  /// The candidate that the node voted for in its current term.
  public var vote: NodeID
  /// The node that this node believes to be the leader.
  public var leader: NodeID
  /// The commit index on the classic track.
  public var commit: LogIndex
  /// The fast commit index. It may be lower than ``commit``.
  public var fast: LogIndex
  /// The last index that the application has applied.
  public var applied: LogIndex
  /// The first log index that hasn't been compacted.
  public var logFirst: LogIndex
  /// The index of the node's last leader-approved entry.
  public var logLast: LogIndex
  /// The index of the node's latest snapshot.
  public var snapshotIndex: LogIndex
  /// Why the fast track is closed. Set only on a leader.
  public var fastTrackClosedText: String?
  /// The node's own fast proposals whose outcome it doesn't know yet.
  public var pendingProposals: [FastStatus.Pending]
  /// The election timer, or nil if the node is down.
  public var electionClock: ElectionClock?
  /// The leader's replication progress for this node. Nil if there is no leader or the node isn't a member.
  public var progress: ProgressView?
  /// The writes waiting for the node's slow disk, oldest first.
  public var waitingWrites: [WriteView]
  /// Whether the node is set to crash before or after its next write. Nil if no crash is scheduled.
  public var crashPoint: CrashPoint?
  /// Why the node halted, if it did.
  public var haltReason: String?
  /// The contents of the node's log at each index in ``ClusterDetails/indexes``.
  public var cells: [CellView]
  /// The application's key-value pairs, sorted by key.
  public var keyValues: [KeyValue]

  /// Whether the node is a voter or learner in the leader's configuration.
  public var isMember: Bool { standing != .none }
}

/// A node's election timer.
public struct ElectionClock: Hashable, Sendable {
  /// The ticks since the node last heard from the leader or, on a leader, since its last quorum check.
  public var elapsedTicks: Int
  /// The number of ticks after which the node starts an election.
  public var timeoutTicks: Int
}

/// The contents of a node's log at one index.
public enum CellView: Hashable, Sendable {
  case missing
  /// An entry that has been compacted.
  case compacted
  case entry(EntryView)
}

/// A leader-approved or self-approved entry of one node, prepared for display.
public struct EntryView: Hashable, Sendable {
  /// Whether an entry came directly from a proposer or from a leader.
  public enum Approval: Hashable, Sendable {
    /// The node received the entry directly from a proposer and stores it outside the log.
    case selfApproved
    /// A leader approved the entry, and it is in the log.
    case leaderApproved
  }

  public var entry: Entry
  /// The decoded payload.
  public var value: EntryValue
  public var approval: Approval
  /// Whether this node knows that the entry is committed.
  public var isCommitted: Bool
  /// Whether the entry has been persisted, as opposed to waiting in memory for a write.
  public var isDurable: Bool
  /// Whether the node wrote the entry in the current event.
  public var changedByEvent: Bool

  public var index: LogIndex { entry.index }
  public var term: Term { entry.term }
  public var content: ContentID { entry.content }
  /// A short label for the value.
  public var tag: String { value.tag }
}
