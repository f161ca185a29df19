import Raft
import RaftSession
import RaftSimulation

/// What links keep from arriving.
extension WhyNotBuilder {
  /// Which of some kinds of message a link between two nodes lets not pass, or that it loses all; nil when nothing stands in their way.
  func blockage(between one: NodeID, and other: NodeID, of kinds: [MessageKind]) -> String? {
    let links = [Link(from: other, to: one), Link(from: one, to: other)]
    return links.lazy.compactMap { link in kinds.lazy.compactMap { filter(on: link, of: $0) }.first }.first
  }

  /// What keeps one kind of message from a link, a cut included; nil when nothing does.
  func closure(of link: Link, to kind: MessageKind) -> String? {
    cluster.network.isCut(link) ? "the link \(link) is cut (\(Command(for: .mend([link]))) ends that)" : filter(on: link, of: kind)
  }

  /// What keeps one kind of message from a link that is not cut, and what ends that.
  private func filter(on link: Link, of kind: MessageKind) -> String? {
    if cluster.network.lossPercent(on: link) == 100 {
      return "the link \(link) loses every message (\(Command(for: .loseMessages([link], percent: 0))) ends that)"
    }
    guard cluster.network.blocked.contains(where: { $0.link == link && $0.kind == kind }) else { return nil }
    return "the link \(link) lets no \(kind) pass (\(Command(for: .unblock([link], kind))) ends that)"
  }

  /// Why a message cannot arrive: `since S1 is down`.
  func hindrance(of item: InFlightMessage) -> String {
    switch cluster.network.passage(of: item) {
    case .receiverDown: "since \(nodeName(item.message.to)) is down"
    case .swallowed: "since the link \(item.link) has lost it"
    default: "since \(closure(of: item.link, to: item.message.kind) ?? "the link \(item.link) does not let it pass")"
    }
  }

  func obstruction(of node: NodeID, to receiver: NodeID) -> String? {
    if cluster.node(node)?.isUnknown == true { return "is unknown" }
    if cluster.node(node)?.isAlive != true { return "is down" }
    let (answers, requests) = (Link(from: node, to: receiver), Link(from: receiver, to: node))
    switch (cluster.network.isCut(answers), cluster.network.isCut(requests)) {
    case (true, true): return "is cut off from \(nodeName(receiver))"
    case (true, false): return "hears \(nodeName(receiver)), but its answers do not arrive: the link \(answers) is cut"
    case (false, true): return "hears nothing from \(nodeName(receiver)): the link \(requests) is cut"
    case (false, false): return nil
    }
  }
}
