import Raft
import Simulation

/// The faults of `load … with crashes`. The leader and a follower take turns to crash, and each stays down for one election timeout.
struct CrashPlan: Sendable {
  private static let requestsPerCrash: Int = 25
  /// Every later event is checked against the requests that a crash has lost, so their number must not grow with the load.
  private static let crashCountMax: Int = 10

  /// The number of requests before each of the remaining crashes.
  private var moments: [Int] = []
  private(set) var crashCount: Int = 0
  /// The node that is down, and when it restarts.
  private(set) var outage: (node: NodeID, end: UInt64)?
  private let draws: LoadDraws

  init(_ plan: LoadPlan, draws: LoadDraws) {
    self.draws = draws
    guard plan.hasCrashes else { return }
    let count = min(max(plan.requestCount / Self.requestsPerCrash, 1), Self.crashCountMax)
    let stretch = plan.requestCount / count
    // A crash falls in the middle half of its stretch.
    moments = (0..<count).map { $0 * stretch + max(stretch / 4, 1) + draws.choice(.crashMoment, $0, among: max(stretch / 2, 1)) }
  }

  /// Returns the crash or restart that is due, which the caller must apply.
  mutating func nextInput(in cluster: Cluster, madeCount: Int) -> Input? {
    let isCrashDue = moments.first.map { $0 <= madeCount } ?? false
    if let outage {
      guard isCrashDue || cluster.time >= outage.end else { return nil }
      self.outage = nil
      return .restart(outage.node)
    }
    guard isCrashDue else { return nil }
    moments.removeFirst()
    guard let node = victim(in: cluster) else { return nil }
    crashCount += 1
    outage = (node, cluster.time + cluster.settings.electionTimeoutMicroseconds)
    return .crash(node, .now)
  }

  private func victim(in cluster: Cluster) -> NodeID? {
    let leader = cluster.leader
    let followers = cluster.nodes.filter { $0.isAlive && $0.id != leader }.map { $0.id }
    let isLeadersTurn = crashCount % 2 == 0 && leader != nil
    if isLeadersTurn || followers.isEmpty { return leader }
    return followers[draws.choice(.crashedNode, crashCount, among: followers.count)]
  }
}

extension ClusterSettings {
  package var electionTimeoutMicroseconds: UInt64 { UInt64(electionTicks) * tickMicroseconds }
}
