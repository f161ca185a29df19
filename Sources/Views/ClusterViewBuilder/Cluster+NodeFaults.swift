import ClusterView
import Explanations
import Raft
import Runs
import Simulation

extension Cluster {
  /// The messages of one kind that are neither lost nor blocked.
  func arrivingMessages(_ kind: MessageKind) -> [Message] {
    let items = network.messages
    return items.indices.filter { items[$0].message.kind == kind && network.linkStatus(of: items[$0]) == .inFlight }.map {
      items[$0].message
    }
  }

  /// What is wrong with a node's disk, its clock and the links from it, in a few words each.
  func faults(of node: SimulatedNode) -> [String] {
    var faults: [String] = []
    if node.isDiskStalled { faults.append("disk stalled") }
    if node.isDiskLying { faults.append("disk lies") }
    if node.clockPercent != 100 { faults.append("clock \(node.clockPercent)%") }
    guard network.isImpaired || !network.blocked.isEmpty else { return faults }

    let links = nodes.filter { $0.id != node.id }.map { Link(from: node.id, to: $0.id) }
    var receivers: [String: [String]] = [:]
    for link in links {
      for fault in self.faults(of: link) { receivers[fault, default: []].append(nodeName(link.to)) }
    }
    for (fault, names) in receivers.sorted(by: { $0.key < $1.key }) {
      faults.append(names.count == links.count ? fault : "\(fault) to " + names.joined(separator: ","))
    }
    return faults
  }

  private func faults(of link: Link) -> [String] {
    var faults: [String] = []
    let loss = network.lossPercent(on: link)
    if loss > 0 { faults.append("\(loss)% loss") }
    if network.blocked.contains(where: { $0.link == link }) { faults.append("filtered") }
    // A slow node has a badge of its own.
    let hasSlowEnd = slowness(of: link.from) > 0 || slowness(of: link.to) > 0
    if !hasSlowEnd, let latency = network.ownLatencyMicroseconds(on: link), latency != settings.usualLatency(on: link) {
      faults.append("takes " + durationText(latency))
    }
    return faults
  }
}
