import Raft
import RaftSimulation

/// Leadership that is handed over: the order to campaign is on its way, cannot arrive, or is not given yet.
extension WhyNotBuilder {
  /// The leader's order to campaign that is on its way to a node and counts there.
  func campaignOrder(to id: NodeID) -> InFlightMessage? {
    cluster.network.messages.first {
      $0.message.kind == .timeoutNow && $0.message.to == id && cluster.network.passage(of: $0) == .inFlight
        && $0.message.term == cluster.running(id)?.replica.term
    }
  }

  /// Who has given an order to campaign, and whether it still hands over to the same node.
  func words(for order: InFlightMessage) -> String {
    let (sender, successor) = (nodeName(order.message.from), successor(of: order.message.from))
    let arrival = "\(order.number) MsgTimeoutNow \(order.link) is "
    if successor == order.message.to { return "\(sender) hands over to it, and \(arrival)on its way" }
    let turn = successor == noNode ? "has given up handing over to it" : "hands over to \(nodeName(successor)) by now"
    return "\(sender) \(turn), but \(arrival)still on its way"
  }

  /// How far a leader is that hands over to the node without having reached it; nil where none does.
  func transfer(to id: NodeID) -> String? {
    guard let leader = cluster.leader, successor(of: leader) == id, let replica = cluster.running(leader)?.replica else { return nil }
    let (sender, last, match) = (nodeName(leader), replica.log.lastIndex, replica.tracker.progress[id]?.match ?? 0)
    let order = cluster.network.messages.first { $0.message.kind == .timeoutNow && $0.link == Link(from: leader, to: id) }
    let obstacle =
      if match < last {
        "it has all of \(sender)'s log up to \(match) as far as \(sender) knows, and needs all up to \(last) first"
      } else if let order {
        "\(order.number) MsgTimeoutNow \(order.link) cannot arrive, \(hindrance(of: order))"
      } else {
        "the order to campaign (MsgTimeoutNow) is lost, and is not sent again"
      }
    return "\(sender) hands over to it, but \(obstacle)"
  }

  /// For a node that a leader hands over to and has not reached: what lets that come to its end. A campaign of its own would leave behind what the node
  /// still lacks. Nil where neither messages nor the leader's next heartbeats do it.
  func succession(_ answer: WhyNot, _ id: NodeID) -> WhyNot? {
    guard campaignOrder(to: id) == nil, let leader = cluster.leader, let transfer = transfer(to: id) else { return nil }
    var answer = answer
    answer.rule = .leadershipTransfer
    answer.headline = "\(nodeName(id)) does not lead yet: \(transfer)"
    addWays(to: &answer, from: cluster)
    if answer.ways.isEmpty && (answer.ticks ?? .max) > cluster.settings.electionTicks { return nil }
    let match = cluster.running(leader)?.replica.tracker.progress[id]?.match ?? 0
    let silence = silence(of: id, to: leader, endedBy: answer.helpful, through: Self.replicating + [.timeoutNow]) { $0.bringsCloser(match) }
    answer.obstacles.append(WhyNot.Obstacle(node: id, text: silence))
    return answer
  }

  /// Whom a leader hands over to.
  private func successor(of leader: NodeID) -> NodeID { cluster.running(leader)?.replica.transferee ?? noNode }
}
