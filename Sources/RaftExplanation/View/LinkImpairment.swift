import Raft
import RaftSimulation

/// What is not as it should be from one node to another, without being cut.
public struct LinkImpairment: Hashable, Sendable {
  /// The direction.
  public var link: Link
  /// What is wrong there: `loses 30 of 100, lets no MsgApp pass`.
  public var text: String
}

extension LinkImpairment {
  /// What is wrong in one direction; nil when nothing is.
  init?(_ link: Link, in network: Network) {
    var parts: [String] = []
    let loss = network.lossPercent(on: link)
    if loss > 0 { parts.append("loses \(loss) of 100") }
    if let microseconds = network.ownLatencyMicroseconds(on: link) { parts.append("takes \(milliseconds(microseconds))") }
    let kinds = network.blocked.filter { $0.link == link }.map(\.kind.description).sorted()
    if !kinds.isEmpty { parts.append("lets no \(kinds.joined(separator: ", ")) pass") }
    if parts.isEmpty { return nil }
    self.init(link: link, text: parts.joined(separator: ", "))
  }
}
