import Raft
import RaftSimulation

/// The state of a cluster at one event, for the screen's commands and overlays.
public struct ClusterDetails: Sendable {
  /// Whether the cluster was configured with the fast track.
  public var fastPath: Bool
  /// Whether new proposals may use the fast track.
  public var fastProposalsOn: Bool
  /// The running leader with the highest term.
  public var leader: NodeID?
  /// Whether the current leader has the fast track open.
  public var fastTrack: FastTrackView
  /// The nodes, sorted by ID.
  public var rows: [NodeRow]
  /// The range of log indexes that each ``NodeRow`` covers, or nil if no node has an entry.
  public var indexes: ClosedRange<LogIndex>?
  /// The highest index at which any node has an entry.
  public var indexLast: LogIndex
  /// The messages in flight, in the order of delivery.
  public var flow: [MessageDetails]
  /// The state of the network, and which nodes are down.
  public var links: LinkView
  /// The safety violations up to this event.
  public var violations: [Violation]
  /// The leader's configuration or, if there is no leader, that of the node with the highest applied index.
  public var members: MembershipView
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
