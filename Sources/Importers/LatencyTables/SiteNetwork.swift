import Simulation

/// A network with one node at each of the user's sites. The first site is S1.
package struct SiteNetwork: Hashable, Sendable {
  package static let siteCounts: ClosedRange<Int> = 3...ClusterSettings.nodeCountMax
  /// A tick is long enough for a heartbeat and then a whole write, so that no timer affects the write.
  private static let messageDelaysPerTick: UInt64 = 8

  package let names: [String]
  /// The one-way latency between each pair of sites, which is half of their round trip.
  package let microseconds: [[UInt64]]

  /// The sites' positions, with the leader's first.
  package func order(ledBy leader: Int) -> [Int] { [leader] + names.indices.filter { $0 != leader } }

  /// Puts a cluster's nodes at the sites, with S1 at the site `leader`.
  package func apply(to settings: inout ClusterSettings, leader: Int) {
    let order = order(ledBy: leader)
    let longest = microseconds.joined().max() ?? 0
    settings.nodeCount = names.count
    settings.siteNames = order.map { names[$0] }
    settings.latencyMatrix = order.map { from in order.map { microseconds[from][$0] } }
    settings.jitterMicroseconds = 0
    settings.tickMicroseconds = max(settings.tickMicroseconds, Self.messageDelaysPerTick * longest)
  }
}
