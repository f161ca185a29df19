import Raft
import RaftSimulation

/// What follows an action if nobody interferes. It is worked out on a copy of the cluster.
package struct ActionSequel {
  package private(set) var inputs: [Input] = []
  package private(set) var cluster: Cluster

  /// Enough for several elections of a large cluster.
  private static let eventCountMax: Int = 1000

  /// Runs until the cluster is idle, or violates an invariant. Without a quorum, it runs until
  /// every election timer has run out.
  package init(of start: Cluster) {
    cluster = start
    var ticksLeft = start.isQuorumAlive ? Int.max : 2 * start.settings.electionTicks
    while inputs.count < Self.eventCountMax {
      let input = cluster.nextStepInput
      if input == .tick(nil) {
        if ticksLeft == 0 || cluster.isSettled { return }
        ticksLeft -= 1
      }
      inputs.append(input)
      if !cluster.apply(input).violations.isEmpty { return }
    }
  }
}
