import Raft
import RaftSession
import RaftSimulation

/// A stale read shows only where a client has heard of the write before.
extension ScenarioWriter {
  /// Where all values are written.
  static let key = "k"

  /// Lets the learners that propose hear everything that leaders send them.
  mutating func tellClients(above last: NodeID) {
    deliverAll { message, cluster in
      (message.kind == .append && message.to > last)
        || (message.kind == .appendResponse && message.from > last && cluster.node(message.to)?.raft?.replica.term == message.term)
    }
  }

  mutating func read(at leader: NodeID) -> Bool {
    act(.read(node: leader, key: Self.key))
    deliverAll { message, _ in [.heartbeat, .heartbeatResponse].contains(message.kind) && !message.context.isEmpty }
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
