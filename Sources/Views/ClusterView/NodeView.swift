import Raft

/// One node: its role, its election timer and its log.
public struct NodeView: Hashable, Sendable {
  public enum Role: String, Hashable, Sendable {
    case leader
    /// A node that still acts as leader, although another has been elected in a later term.
    case staleLeader = "stale leader"
    case candidate
    case preCandidate = "pre-candidate"
    case follower
    case learner
    /// A node that is running but is not in the leader's configuration.
    case nonMember = "not a member"
    case crashed
    /// The recording has no data for this node at this point.
    case unknown
    /// The node is running, but its trace does not report its role.
    case unreported = "role unknown"
  }

  public struct Timer: Hashable, Sendable {
    public var ticksLeft: Int
    /// The longest possible timeout in the cluster, so that all timers are drawn on one scale.
    public var scale: Int

    public init(ticksLeft: Int, scale: Int) {
      self.ticksLeft = ticksLeft
      self.scale = max(scale, ticksLeft, 1)
    }
  }

  /// What the leader believes about a follower's log.
  public struct Progress: Hashable, Sendable {
    public var next: LogIndex
    public var match: LogIndex

    public init(next: LogIndex, match: LogIndex) {
      self.next = next
      self.match = match
    }
  }

  public var id: NodeID
  public var name: String
  /// The name of the node's site, if the user has placed the nodes.
  public var site: String?
  /// The time that the node adds to every message that it sends or receives.
  public var slownessMicroseconds: UInt64 = 0
  public var role: Role
  public var term: Term
  /// Whether the node's term is known. An imported trace may not report it.
  public var isTermKnown: Bool = true
  /// The election timer. Nil if the node will not start an election.
  public var timer: Timer?
  /// Set for every follower of a running leader.
  public var progress: Progress?
  public var client: ClientView?
  /// The node's log, with one cell per element of `ClusterView.columns`. For a crashed node, this is the log on its disk.
  public var cells: [LogCell] = []
  /// The writes that are waiting for a slow disk, oldest first.
  public var pendingWrites: [String] = []
  /// What is wrong with the node's disk, its clock or the links from it, apart from cuts.
  package var faults: [String] = []
  /// The candidate that has the node's vote in its current term.
  package var vote: NodeID?
  /// The last leader-approved index, if the source reports it.
  package var logEnd: LogIndex?
  package var commitIndex: LogIndex = 0
  /// Oldest first.
  package var removedEntries: [RemovedEntry] = []

  public init(id: NodeID, name: String, role: Role, term: Term) {
    self.id = id
    self.name = name
    self.role = role
    self.term = term
  }

  package func removedEntry(at index: LogIndex, after event: Int) -> RemovedEntry? {
    removedEntries.last { $0.index == index && $0.event > event }
  }

  public var isRunning: Bool { role != .crashed && role != .unknown }

  /// The time that the node adds, such as `+100 ms`. Nil if it is not slow.
  public var slownessText: String? { slownessMicroseconds > 0 ? "+" + durationText(slownessMicroseconds) : nil }

  /// The term as a string, or `?` if it is unknown.
  public var termText: String { isTermKnown ? "\(term)" : "?" }
}

/// A value that a node has recently overwritten or truncated.
package struct RemovedEntry: Hashable, Sendable {
  package let index: LogIndex
  package let value: String
  /// Nil if the entry was leader-approved.
  package let rivalRank: Int?
  package let event: Int

  package init(index: LogIndex, value: String, rivalRank: Int?, event: Int) {
    self.index = index
    self.value = value
    self.rivalRank = rivalRank
    self.event = event
  }
}

/// The column header for one log index.
public struct LogColumn: Hashable, Sendable {
  public enum Track: Hashable, Sendable {
    case fast, classic
  }

  public var index: LogIndex
  /// The track on which this index was first committed, or nil if it is uncommitted.
  public var track: Track?
  /// Whether the value had lost an earlier index, so that its track says little about how long it took.
  public var isRetried: Bool = false
  /// The number of message delays (network hops) from the proposal to the commit, if it is known.
  public var delays: Int?
  /// The event of the first commit, or 0.
  package var committedIn: Int = 0

  public init(index: LogIndex) { self.index = index }
}

/// The state of one node's log at one index.
public struct LogCell: Hashable, Sendable {
  public enum State: Hashable, Sendable {
    case empty
    /// The entry has been compacted into a snapshot.
    case compacted
    case selfApproved
    case leaderApproved
    /// The entry is committed, and this node knows that it is.
    case committed
    /// The entry differs from the committed entry at this index. If the index is not committed yet, it is compared with that of the
    /// latest leader, while that leads.
    case conflict
  }

  public var state: State
  /// The entry's full value, or `no-op`. Empty if there is no entry.
  public var value: String = ""
  /// The term of a leader-approved entry. Nil for a self-approved one.
  public var term: Term?
  /// Whether the cell's contents are known. An imported trace may omit an entry's term, or may not report whether the entry exists.
  public var isKnown: Bool = true
  /// The number of other values that were proposed earlier for the same log index.
  public var rivalRank: Int = 0
  /// Whether the entry is on disk. False while its write is waiting for a slow disk.
  public var isDurable: Bool = true
  /// The event in which the node learned of the commit, if that is recent. Otherwise 0.
  package var committedIn: Int = 0
  /// Whether the cell's contents break a safety property.
  public var isViolation: Bool = false

  public init(_ state: State) { self.state = state }

  public var hasEntry: Bool { state != .empty && state != .compacted }
}
