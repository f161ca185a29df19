import Raft
import RaftSession
import RaftSimulation

/// A stale read shows only where a client has heard of the write before.
extension ScenarioWriter {
  /// Where the values of an index are written. Under one key, writes that overlap could be taken in another order.
  static func key(_ index: Int) -> String { "k\(index)" }

  /// Lets the learners that propose hear everything that leaders send them.
  mutating func tellClients(above last: NodeID) {
    deliverAll { message, cluster in
      (message.kind == .append && message.to > last)
        || (message.kind == .appendResponse && message.from > last && cluster.node(message.to)?.raft?.replica.term == message.term)
    }
  }

  /// Reads at the followers too: a leader may have applied more than the index that it names.
  mutating func read(at leader: NodeID) -> Bool {
    if let id = replay.slowApplication { act(.holdApplication(id, false)) }
    guard let newest = run.cluster.commits.records.last(where: { $0.request != nil }) else { return false }
    for node in run.cluster.nodes where node.raft?.replica.leader == leader { act(.read(node: node.id, key: Self.key(Int(newest.index)))) }
    deliverAll { message, _ in
      [.readIndex, .readIndexResponse].contains(message.kind)
        || ([.heartbeat, .heartbeatResponse].contains(message.kind) && !message.context.isEmpty)
    }
    return true
  }

  private mutating func deliverAll(where fits: (Message, Cluster) -> Bool) {
    while !isDone,
      let next = run.cluster.network.messages.first(where: {
        fits($0.message, run.cluster) && run.cluster.network.status(of: $0) == .inFlight
      })
    {
      act(.deliver(next.number))
    }
  }
}
