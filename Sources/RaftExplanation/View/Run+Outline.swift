import Raft
import RaftSession
import RaftSimulation

/// What is asked at every key: a whole ``ClusterDetails`` would write out every message for it.
extension Run {
  /// The node that leads in the highest term, if one does.
  public var leaderID: NodeID? { cluster.leader }

  /// Whether a client has asked for anything yet.
  public var hasRequests: Bool { !cluster.requests.isEmpty }

  /// Every node, up or down, member or not.
  public var nodeIDs: [NodeID] { cluster.nodes.map(\.id) }

  /// The highest index at which any node holds something.
  public var indexLast: LogIndex { cluster.nodes.map(ViewBuilder.indexLast).max() ?? 0 }

  /// Who votes and who learns, as ``ClusterDetails/members`` has it.
  public var membership: MembershipView { ViewBuilder(cluster: cluster, touched: [], window: nil).members }

  /// The messages in flight, in the order of delivery.
  public var messagesInFlight: [InFlightMessage] { cluster.network.messages }

  /// The message that would arrive next, heartbeats aside.
  public var firstArriving: MessageNumber? {
    cluster.network.messages.first { !$0.isHeartbeat && cluster.network.status(of: $0) == .inFlight }?.number
  }

  /// How many writes wait for slow disks.
  public var waitingWriteCount: Int { cluster.nodes.reduce(0) { $0 + $1.waitingWrites.count } }

  /// The first broken safety property behind an event, if one is.
  public func violation(after event: Int) -> Violation? { cluster.violations.first { $0.event > event } }
}
