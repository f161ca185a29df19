import Raft
import Simulation

extension Run {
  /// Resolves the link selectors in a command to a sorted list of links.
  func links(_ selectors: [LinkSelector]) throws(CommandFailure) -> [Link] {
    var links: Set<Link> = []
    for selector in selectors {
      let senders: [NodeID] = selector.from == .all ? cluster.nodes.map { $0.id } : [try known(selector.from)]
      let receivers: [NodeID] = selector.to == .all ? cluster.nodes.map { $0.id } : [try known(selector.to)]
      if senders.count == 1 && senders == receivers { throw impossible("a node has no link to itself") }
      for from in senders {
        for to in receivers where to != from { links.formUnion(selector.isOneWay ? [Link(from: from, to: to)] : Link.both(from, to)) }
      }
    }
    return links.sorted()
  }

  /// Every link to or from a node.
  func isolation(of id: NodeID) -> [Link] {
    cluster.nodes.filter { $0.id != id }.flatMap { Link.both(id, $0.id) }.sorted()
  }

  /// Returns the links that connect nodes in different groups. Nodes that are not listed form one additional group.
  func partition(_ groups: [[NodeSelector]]) throws(CommandFailure) -> [Link] {
    var group: [NodeID: Int] = [:]
    for (number, members) in groups.enumerated() {
      for member in members {
        let id = try known(member)
        if let other = group[id], other != number { throw impossible("\(nodeName(id)) is in two groups") }
        group[id] = number
      }
    }
    let ids = cluster.nodes.map { $0.id }
    return ids.flatMap { from in
      ids.filter { $0 != from && (group[$0] ?? groups.count) != (group[from] ?? groups.count) }.map { Link(from: from, to: $0) }
    }
  }

  /// Returns the links whose state would change if they were cut (`isCut` is true) or healed (`isCut` is false). Throws if there are none.
  func changed(_ links: [Link], isCut: Bool) throws(CommandFailure) -> [Link] {
    let changed = links.filter { cluster.network.isCut($0) != isCut }
    if changed.isEmpty { throw impossible(isCut ? "those links are already cut" : "those links are not cut") }
    return changed
  }
}
