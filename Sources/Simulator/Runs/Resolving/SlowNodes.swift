import Raft
import Simulation

// A slow node adds its delay to each of its links, so a link between two slow nodes has both. The links are the only record of that.

extension ClusterSettings {
  /// The mean round trip between the initial voters, with its jitter. At least 1.
  package var meanRoundTripMicroseconds: UInt64 {
    let linkCount = UInt64(latencyMatrix.count * max(latencyMatrix.count - 1, 0))
    let oneWay = linkCount == 0 ? latencyMicroseconds : latencyMatrix.joined().reduce(0, +) / linkCount
    return max(2 * oneWay + jitterMicroseconds, 1)
  }
}

extension Cluster {
  /// The microseconds that a node adds to every message that it sends or receives. 0 unless all its links are slower than usual.
  package func slowness(of node: NodeID) -> UInt64 {
    guard network.isImpaired else { return 0 }
    let others = nodes.map { $0.id }.filter { $0 != node }
    guard let least = others.map({ extraLatency(between: node, and: $0) }).min(), least > 0 else { return 0 }
    if others.count == 1 { return least }
    // The links may be slow because of the nodes at their other ends. The link between two of those shows how much they add.
    var own: UInt64 = 0
    for one in others {
      for other in others where one < other {
        let detour = extraLatency(between: node, and: one) + extraLatency(between: node, and: other)
        own = max(own, (detour - min(extraLatency(between: one, and: other), detour)) / 2)
      }
    }
    return min(own, least)
  }

  private func extraLatency(between one: NodeID, and other: NodeID) -> UInt64 {
    let extras = Link.both(one, other).map { link -> UInt64 in
      let usual = settings.usualLatency(on: link)
      return max(network.ownLatencyMicroseconds(on: link) ?? usual, usual) - usual
    }
    return extras.min() ?? 0
  }
}

extension Run {
  /// The longest latency that a journal can hold.
  static let latencyMicrosecondsMax: UInt64 = 60_000_000

  /// Returns the inputs that make a node add `microseconds` to each of its links, one for each resulting latency.
  func inputs(slowing node: NodeID, by microseconds: UInt64) throws(CommandFailure) -> [Input] {
    let links = isolation(of: node)
    if links.isEmpty { throw impossible("\(nodeName(node)) has no links") }
    // Real nodes add the latency to that of their network.
    if isAtLiveHead { return [.setLatency(links, microseconds: microseconds)] }
    var changes: [UInt64: [Link]] = [:]
    for link in links {
      let usual = settings.usualLatency(on: link)
      // With only two nodes, nothing tells which of them is the slow one.
      let othersShare = cluster.nodes.count == 2 ? 0 : cluster.slowness(of: link.from == node ? link.to : link.from)
      let wanted = min(usual + microseconds + othersShare, Self.latencyMicrosecondsMax)
      if wanted != cluster.network.ownLatencyMicroseconds(on: link) ?? usual { changes[wanted, default: []].append(link) }
    }
    if changes.isEmpty {
      let state = microseconds == 0 ? "is not slow" : "is already slow by \(milliseconds(microseconds))"
      throw impossible("\(nodeName(node)) \(state)")
    }
    return changes.sorted { $0.key < $1.key }.map { .setLatency($0.value, microseconds: $0.key) }
  }
}
