import HistoryChecker
import Raft
import Simulation

/// A possible next step in an ``OnwardSearch``.
package struct OnwardChoice: Hashable, Sendable {
  /// The kinds of step, used for statistics and bounds.
  package enum Kind: Int, Hashable, Sendable, CaseIterable {
    /// A message arrives.
    case deliver
    /// A pending write on a slow disk becomes durable.
    case persist
    /// A node starts an election.
    case campaign
    /// A client proposes a value at a node.
    case propose
    /// A node crashes and restarts.
    case crash
    /// A node that is down restarts.
    case restart
    /// A leader's clock ticks.
    case heartbeat
    /// A client requests a linearizable read at a node.
    case read
    /// A membership change is proposed.
    case change
    /// A node's clock ticks.
    case tick
  }

  var kind: Kind
  /// The inputs to apply, in order.
  var inputs: [Input]
  /// The node that the step affects.
  var node: NodeID
}

extension OnwardChoice {
  /// Returns all enabled steps other than deliveries, in an order that depends only on the state.
  static func actions(in cluster: Cluster, budgetUsed: OnwardBudgetUsed, bounds: OnwardBounds, termMax: Term, values: [String])
    -> [OnwardChoice]
  {
    var choices: [OnwardChoice] = []
    if budgetUsed.changes < bounds.changesMax { choices += changes(in: cluster) }
    for node in cluster.nodes where !node.isAlive && budgetUsed.restarts < bounds.restartsMax {
      choices.append(OnwardChoice(kind: .restart, inputs: [.restart(node.id)], node: node.id))
    }
    for node in cluster.nodes where node.isAlive {
      guard let status = node.raft?.basicStatus else { continue }
      let isLeader = status.softState.role == .leader
      if !node.waitingWrites.isEmpty { choices.append(OnwardChoice(kind: .persist, inputs: [.persist(node.id)], node: node.id)) }
      if !isLeader && status.hardState.term < termMax {
        choices.append(OnwardChoice(kind: .campaign, inputs: [.campaign(node.id)], node: node.id))
      }
      if budgetUsed.proposals < bounds.proposalsMax {
        let value = values[budgetUsed.proposals]
        // If the search includes reads, propose a key-value write, so that there is a key to read.
        let input: Input =
          bounds.readsMax > 0 ? .put(node: node.id, key: keys(in: cluster)[0], value: value) : .propose(node: node.id, value: value)
        choices.append(OnwardChoice(kind: .propose, inputs: [input], node: node.id))
      }
      if budgetUsed.reads < bounds.readsMax {
        for key in keys(in: cluster) { choices.append(OnwardChoice(kind: .read, inputs: [.read(node: node.id, key: key)], node: node.id)) }
      }
      if budgetUsed.crashes < bounds.crashesMax {
        choices.append(OnwardChoice(kind: .crash, inputs: [.crash(node.id, .now), .restart(node.id)], node: node.id))
      }
      if budgetUsed.ticks < bounds.ticksMax { choices.append(OnwardChoice(kind: .tick, inputs: [.tick(node.id)], node: node.id)) }
      if isLeader && budgetUsed.heartbeats < bounds.heartbeatsMax {
        choices.append(OnwardChoice(kind: .heartbeat, inputs: [.tick(node.id)], node: node.id))
      }
    }
    return choices
  }

  /// Returns a delivery for each deliverable message, skipping duplicates.
  static func deliveries(in cluster: Cluster) -> [OnwardChoice] {
    var seen: Set<Message> = []
    return cluster.network.messages.compactMap { item in
      guard cluster.network.status(of: item) == .inFlight, seen.insert(item.message).inserted else { return nil }
      return OnwardChoice(kind: .deliver, inputs: [.deliver(item.number)], node: item.message.to)
    }
  }

  /// The sorted keys that clients have used, or a default key if there are none.
  private static func keys(in cluster: Cluster) -> [String] {
    let known = Set(cluster.clientHistory.operations.map { $0.key }).sorted()
    return known.isEmpty ? ["k"] : known
  }
}

extension OnwardChoice.Kind: CustomStringConvertible {
  package var description: String {
    switch self {
    case .deliver: "deliver"
    case .persist: "persist"
    case .campaign: "campaign"
    case .propose: "propose"
    case .crash: "crash"
    case .restart: "restart"
    case .heartbeat: "heartbeat"
    case .read: "read"
    case .change: "change"
    case .tick: "tick"
    }
  }
}
