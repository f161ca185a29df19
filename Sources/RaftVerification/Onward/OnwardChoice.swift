import Raft
import RaftSimulation

/// One thing that may happen next in an ``OnwardSearch``.
public struct OnwardChoice: Hashable, Sendable {
  /// The kinds, to count and to bound them.
  public enum Kind: Int, Hashable, Sendable, CaseIterable {
    /// A message arrives.
    case deliver
    /// A write reaches a slow disk.
    case persist
    /// A node starts an election.
    case campaign
    /// A client at a node proposes a value.
    case propose
    /// A node crashes and starts again.
    case crash
    /// A node that is down starts again.
    case restart
    /// A leader's clock ticks.
    case heartbeat
    /// A client at a node asks for a linearizable read.
    case read
    /// The membership is to change.
    case change
    /// The clock of any node ticks.
    case tick
  }

  /// What it is.
  var kind: Kind
  /// What it does, in order.
  var inputs: [Input]
  /// The node that it happens to.
  var node: NodeID
}

extension OnwardChoice {
  /// Everything that may happen next, in an order that depends on the state alone.
  static func choices(in cluster: Cluster, spent: OnwardSpent, bounds: OnwardBounds, termMax: Term, values: [String]) -> [OnwardChoice] {
    var choices = deliveries(in: cluster)
    if spent.changes < bounds.changesMax { choices += changes(in: cluster) }
    for node in cluster.nodes where !node.isAlive && spent.restarts < bounds.restartsMax {
      choices.append(OnwardChoice(kind: .restart, inputs: [.restart(node.id)], node: node.id))
    }
    for node in cluster.nodes where node.isAlive {
      guard let status = node.raft?.basicStatus else { continue }
      let isLeader = status.softState.role == .leader
      if !node.waitingWrites.isEmpty { choices.append(OnwardChoice(kind: .persist, inputs: [.persist(node.id)], node: node.id)) }
      if !isLeader && status.hardState.term < termMax {
        choices.append(OnwardChoice(kind: .campaign, inputs: [.campaign(node.id)], node: node.id))
      }
      if spent.proposals < bounds.proposalsMax {
        let value = values[spent.proposals]
        // Only what stands under a key can be read.
        let input: Input =
          bounds.readsMax > 0 ? .put(node: node.id, key: keys(in: cluster)[0], value: value) : .propose(node: node.id, value: value)
        choices.append(OnwardChoice(kind: .propose, inputs: [input], node: node.id))
      }
      if spent.reads < bounds.readsMax {
        for key in keys(in: cluster) { choices.append(OnwardChoice(kind: .read, inputs: [.read(node: node.id, key: key)], node: node.id)) }
      }
      if spent.crashes < bounds.crashesMax {
        choices.append(OnwardChoice(kind: .crash, inputs: [.crash(node.id, .now), .restart(node.id)], node: node.id))
      }
      if spent.ticks < bounds.ticksMax { choices.append(OnwardChoice(kind: .tick, inputs: [.tick(node.id)], node: node.id)) }
      if isLeader && spent.heartbeats < bounds.heartbeatsMax {
        choices.append(OnwardChoice(kind: .heartbeat, inputs: [.tick(node.id)], node: node.id))
      }
    }
    return choices
  }

  /// Each message that can arrive; of equal ones the first.
  private static func deliveries(in cluster: Cluster) -> [OnwardChoice] {
    var seen: Set<Message> = []
    return cluster.network.messages.compactMap { item in
      guard cluster.network.status(of: item) == .inFlight, seen.insert(item.message).inserted else { return nil }
      return OnwardChoice(kind: .deliver, inputs: [.deliver(item.number)], node: item.message.to)
    }
  }

  /// The keys that clients have written, in order; a new one where there are none.
  private static func keys(in cluster: Cluster) -> [String] {
    let known = Set(cluster.clientHistory.operations.map(\.key)).sorted()
    return known.isEmpty ? ["k"] : known
  }
}
