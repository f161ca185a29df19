import Raft

/// Drives a cluster until it is quiescent, delivering messages while any are deliverable and ticking the clocks otherwise.
package struct Settling: Sendable {
  package enum End: Hashable, Sendable {
    /// Every member that can reach the leader has replicated, committed and applied the leader's whole log.
    case settled
    /// No message is deliverable, and no quorum is up and connected.
    case withoutQuorum
    /// The cluster made no progress, or failed to settle, within this many ticks.
    case stuck(ticks: Int)
  }

  package enum Step: Hashable, Sendable {
    case apply(Input)
    case end(End)
  }

  /// The number of election timeouts without progress after which the cluster is considered stuck.
  ///
  /// Raft makes long leaderless periods unlikely but does not rule them out. Every vote request with a higher term restarts the receiver's
  /// randomized timeout (etcd/raft's `becomeFollower`), even if the candidate cannot win. The worst case is four nodes with four different
  /// logs: only two of them can get three votes, and 54% of election rounds fail, counting ties. A round lasts 10 to 19 ticks, 11.4 on
  /// average. One such leaderless period in 500 exceeds 12 timeouts, but at most one in 10¹¹ exceeds 64 timeouts, which is about 55 rounds.
  /// The tests measure this.
  package static let timeoutsWithoutProgressMax = 64

  /// The number of deliveries between progress checks.
  private static let deliveriesBetweenChecks = 512
  /// The maximum number of messages that may be delivered without a tick or any progress. Beyond this limit, the nodes are assumed to be
  /// exchanging messages forever. Four extra deliveries are allowed per in-flight message, because there may be a large backlog when fault
  /// injection ends: retransmitting proposals on every tick can leave about 20,000 messages in flight.
  private static let idleDeliveriesMax = 2048

  /// The total number of election timeouts allowed, even with progress. This catches a cluster whose leaders keep replacing each other: it
  /// commits entries but never settles.
  private static let timeoutsMax = 10 * timeoutsWithoutProgressMax

  package var ticksWithoutProgress: Int { ticks }

  private var ticks = 0
  private var totalTicks = 0
  private var mark: UInt64 = 0
  private var deliveries = 0
  private var idleDeliveries = 0
  private var inFlightMax = 0

  package init() {}

  /// Returns the next step. The caller must apply each step before calling this again.
  package mutating func next(_ cluster: Cluster) -> Step {
    if let writing = cluster.firstWriting { return .apply(.persist(writing)) }
    if let next = cluster.network.nextDeliverable {
      deliveries += 1
      if deliveries % Self.deliveriesBetweenChecks == 0 {
        idleDeliveries = cluster.progressMark == mark ? idleDeliveries + Self.deliveriesBetweenChecks : 0
        mark = cluster.progressMark
        inFlightMax = max(inFlightMax, cluster.network.messages.count)
        if idleDeliveries > Self.idleDeliveriesMax + 4 * inFlightMax { return .end(.stuck(ticks: ticks)) }
      }
      return .apply(.deliver(next.number))
    }
    if cluster.isSettled { return .end(.settled) }
    if !cluster.isQuorumAlive { return .end(.withoutQuorum) }
    if cluster.progressMark != mark {
      mark = cluster.progressMark
      ticks = 0
    }
    ticks += 1
    totalTicks += 1
    deliveries = 0
    idleDeliveries = 0
    inFlightMax = 0
    if ticks > Self.timeoutsWithoutProgressMax * cluster.settings.electionTicks { return .end(.stuck(ticks: ticks - 1)) }
    if totalTicks > Self.timeoutsMax * cluster.settings.electionTicks { return .end(.stuck(ticks: totalTicks - 1)) }
    return .apply(.tick(nil))
  }
}
