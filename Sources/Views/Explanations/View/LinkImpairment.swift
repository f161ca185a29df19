import Raft
import Runs
import Simulation

/// A fault on one direction of a link, other than a cut.
package struct LinkImpairment: Hashable, Sendable {
  package var link: Link
  /// A description of the loss rate, latency and blocked message types.
  package var text: String
}

extension LinkImpairment {
  /// Returns nil if the link has no message loss, unusual latency or blocked message types.
  init?(_ link: Link, in cluster: Cluster, names: MessageNames) {
    let network = cluster.network
    var parts: [String] = []
    let loss = network.lossPercent(on: link)
    if loss > 0 { parts.append("drops \(loss)% of messages") }
    if let microseconds = network.ownLatencyMicroseconds(on: link), microseconds != cluster.settings.usualLatency(on: link) {
      parts.append("takes \(milliseconds(microseconds))")
    }
    let kinds = network.blocked.filter { $0.link == link }.map { names.name(of: $0.kind) }.sorted()
    if !kinds.isEmpty { parts.append("blocks \(kinds.joined(separator: ", "))") }
    if parts.isEmpty { return nil }
    self.init(link: link, text: parts.joined(separator: ", "))
  }
}
