import Raft
import Runs
import Simulation

/// Reproduces stale reads in the simulation. A read is detected as stale only if a client has already seen a newer write succeed.
extension ScenarioWriter {
  /// The key written at `index`. Each index has its own key, because concurrent writes to one key could be linearized in either order.
  static func key(_ index: Int) -> String { "k\(index)" }

  /// Delivers all appends addressed to the client nodes, and then delivers their responses. The client nodes are the learners whose IDs are
  /// greater than `last`.
  mutating func replicateToClients(above last: NodeID, termMax: Term? = nil) {
    deliverAll { message, cluster in
      if let termMax, message.term > termMax { return false }
      return (message.kind == .append && message.to > last)
        || (message.kind == .appendResponse && message.from > last && cluster.node(message.to)?.raft?.replica.term == message.term)
    }
  }

  /// Lets the client nodes commit directly, before the leader hears the same evidence. That is the moment at which a read can be stale.
  mutating func informClients(above last: NodeID) {
    let before: LogIndex = run.cluster.commits.lastIndex
    // A client forgets its evidence in a new term, so it stays behind while the schedule still replicates an earlier one.
    let pendingTerms: [Term] = schedule[position...].compactMap {
      if case .replicate(let term, _, _, _) = $0.step { Term(term) } else { nil }
    }
    replicateToClients(above: last, termMax: pendingTerms.min())
    deliverAll { message, _ in message.isCopy }
    guard replay.property == .linearizable, run.cluster.commits.lastIndex > before, let leader: NodeID = run.cluster.leader else { return }
    _ = read(at: leader)
  }

  /// Reads at the leader and at its followers. Reading only at the leader could hide a stale read index, because the leader may already
  /// have applied later entries.
  mutating func read(at leader: NodeID) -> Bool {
    if let id = replay.slowApplication { apply(.holdApplication(id, false)) }
    guard let newest = run.cluster.commits.records.last(where: { $0.request != nil }) else { return false }
    for node in run.cluster.nodes where node.raft?.replica.leader == leader {
      apply(.read(node: node.id, key: Self.key(Int(newest.index))))
    }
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
      apply(.deliver(next.number))
    }
  }
}
