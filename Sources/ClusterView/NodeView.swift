import Raft

/// One node: its role, its election timer and its log.
public struct NodeView: Hashable, Sendable {
  public enum Role: String, Hashable, Sendable {
    case leader
    /// Still acts as a leader, although a leader has been elected in a later term.
    case staleLeader = "stale leader"
    case candidate
    case preCandidate = "pre-candidate"
    case follower
    case learner
    /// Running, but not in the leader's configuration.
    case nonMember = "not a member"
    case crashed
    /// A recording has no data for the node at this time.
    case unknown
    /// The node is running, but its trace does not report its role.
    case unreported = "role unknown"
  }

  public var id: NodeID
  public var name: String
  public var role: Role
  public var term: Term
  /// False if a trace does not report the term.
  public var isTermKnown: Bool = true
  /// The fraction of the election timeout that is left. Nil if the node will not start an election.
  public var timer: Double?
  /// One cell per column of the view. For a crashed node, the contents of its disk.
  public var cells: [LogCell] = []
  /// The writes that are waiting for a slow disk, oldest first.
  public var pendingWrites: [String] = []

  public init(id: NodeID, name: String, role: Role, term: Term) {
    self.id = id
    self.name = name
    self.role = role
    self.term = term
  }

  public var isRunning: Bool { role != .crashed && role != .unknown }

  /// The term in digits, or `?`.
  public var termText: String { isTermKnown ? "\(term)" : "?" }
}

/// The header of a log index.
public struct LogColumn: Hashable, Sendable {
  public enum Track: Hashable, Sendable {
    case fast, classic
  }

  public var index: LogIndex
  /// The track that first committed the index. Nil while it is uncommitted.
  public var track: Track?
  /// The message delays from the proposal to the commit, if one causal chain connects them.
  public var delays: Int?

  public init(index: LogIndex) { self.index = index }
}

/// What one node has at one index.
public struct LogCell: Hashable, Sendable {
  public enum State: Hashable, Sendable {
    case empty
    /// Replaced by a snapshot.
    case compacted
    case selfApproved
    case leaderApproved
    /// Committed, and this node knows it.
    case committed
    /// Differs from the committed entry, or from the log of the leader of the highest term.
    case conflict
  }

  public var state: State
  /// The whole value, or `no-op`. Empty if there is no entry.
  public var value: String = ""
  /// The term of a leader-approved entry. Nil for a self-approved one.
  public var term: Term?
  /// False if a trace doesn't report this entry's term or, for an empty cell, whether the node has an entry here.
  public var isKnown: Bool = true
  /// Whether a different value was proposed for this index first.
  public var isRival: Bool = false
  /// False while the write is waiting for a slow disk.
  public var isDurable: Bool = true
  /// Whether the current event wrote the entry.
  public var isNew: Bool = false
  /// Whether the cell's contents break a safety property.
  public var isViolation: Bool = false

  public init(_ state: State) { self.state = state }

  public var hasEntry: Bool { state != .empty && state != .compacted }
}
