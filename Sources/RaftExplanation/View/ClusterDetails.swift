import Raft
import RaftSession
import RaftSimulation

/// A detailed view of a cluster at one event. The screen needs no protocol logic of its own: tallies, quorums, reasons and configurations
/// come from the Raft cores, and commit tracks come from the simulation.
public struct ClusterDetails: Sendable {
  /// The view shows the cluster after this event.
  public var event: Int
  /// The last event of the branch.
  public var eventCount: Int
  public var branchName: String
  /// The time in microseconds.
  public var time: UInt64
  public var seed: UInt64
  /// Whether the cluster was configured with the fast track.
  public var fastPath: Bool
  /// Whether new proposals may use the fast track.
  public var fastProposalsOn: Bool
  /// The highest term of a live node.
  public var term: Term
  /// The running leader with the highest term.
  public var leader: NodeID?
  /// The state of the fast track at that leader.
  public var fastTrack: FastTrackView
  /// The nodes, sorted by ID.
  public var rows: [NodeRow]
  /// The log indexes that the rows' cells cover, or nil if no node has an entry.
  public var indexes: ClosedRange<LogIndex>?
  /// The highest index at which any node has an entry.
  public var indexLast: LogIndex
  /// The leader's tallies for indexes that are being voted on, or are decided but not yet committed.
  public var tallies: [TallyView]
  /// The other quorums in progress: elections, reads and append acknowledgements.
  public var counts: [CountView]
  /// The most recent election, commit or read to finish, with the count that decided it.
  public var decided: CountView?
  /// The messages in flight, in the order of delivery.
  public var flow: [FlowItem]
  /// The state of the network, and which nodes are down.
  public var links: LinkView
  /// How the indexes in the window were committed.
  public var commits: [CommitRecord]
  /// The number of invariants that are checked.
  public var invariantCount: Int
  /// The violations up to this event.
  public var violations: [Violation]
  /// The leader's configuration or, if there is no leader, that of the node with the highest applied index.
  public var members: MembershipView
  /// The pending reads, followed by the most recently completed ones.
  public var reads: [ReadView]
}

/// Whether the fast track is open.
public enum FastTrackView: Hashable, Sendable {
  /// The cluster uses classic Raft only.
  case off
  case open
  /// The leader has closed the fast track for the given reason.
  case closed(String)
  /// There is no leader.
  case noLeader
}

/// A linearizable read.
public struct ReadView: Hashable, Sendable {
  public var request: ReadRequest
  /// The result, or nil while the read is pending.
  public var answer: ReadAnswer?
}
