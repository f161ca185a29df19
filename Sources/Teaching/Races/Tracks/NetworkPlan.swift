import Raft
import Simulation

/// A network topology on which the tracks are compared, given as the latencies between its nodes.
package struct NetworkPlan: Hashable, Sendable {
  /// The name used on the command line.
  package let name: String
  /// The heading used in reports.
  package let title: String
  /// The one-way latency between each pair of nodes, indexed by sender and then by receiver. Index 0 is S1.
  package let microseconds: [[UInt64]]
  /// The maximum random latency that is added to a message's base latency. Up to half of it is an offset that is fixed for each link, and
  /// up to half is jitter that varies from message to message.
  package var jitterMicroseconds: UInt64
  /// The length of a tick. It is longer than the slowest round trip, as it would be in production.
  package let tickMicroseconds: UInt64

  /// One datacenter: 0.25 ms between any two nodes.
  package static let datacenter = NetworkPlan(
    name: "datacenter", title: "one datacenter", microseconds: even(5, 250), jitterMicroseconds: 100, tickMicroseconds: 10_000)

  /// Five regions around the world, with one node in each. Each latency is half a typical round trip.
  package static let regions = NetworkPlan(
    name: "regions", title: "five regions",
    microseconds: [
      [0, 30_000, 35_000, 80_000, 100_000], [30_000, 0, 62_000, 50_000, 70_000], [35_000, 62_000, 0, 105_000, 128_000],
      [80_000, 50_000, 105_000, 0, 52_000], [100_000, 70_000, 128_000, 52_000, 0],
    ],
    jitterMicroseconds: 4_000, tickMicroseconds: 300_000)

  /// Four nodes close together, and S5 far away.
  package static let farProposer = NetworkPlan(
    name: "far", title: "one far proposer",
    microseconds: (0..<5).map { from in (0..<5).map { to in from == to ? 0 : from == 4 || to == 4 ? 75_000 : 1_000 } },
    jitterMicroseconds: 1_000, tickMicroseconds: 200_000)

  package static let all = [datacenter, regions, farProposer]

  /// Returns the latencies of `count` equidistant nodes.
  static func even(_ count: Int, _ microseconds: UInt64) -> [[UInt64]] {
    (0..<count).map { from in (0..<count).map { $0 == from ? 0 : microseconds } }
  }

  /// The nodes other than the leader, S1.
  package var followers: [NodeID] { microseconds.indices.dropFirst().map { NodeID($0 + 1) } }

  /// Returns the settings of a cluster on this network.
  func settings(seed: UInt64, mode: ComparedMode) -> ClusterSettings {
    var settings = mode.standardSettings
    settings.seed = seed
    apply(to: &settings)
    return settings
  }

  /// Puts a cluster on this network, with a node at each of its places.
  package func apply(to settings: inout ClusterSettings) {
    settings.nodeCount = microseconds.count
    settings.latencyMatrix = microseconds
    settings.jitterMicroseconds = jitterMicroseconds
    settings.tickMicroseconds = tickMicroseconds
  }
}
