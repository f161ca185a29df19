import Raft
import Runs
import Simulation

/// Reproduces the search's slow disks. A search can mix slow and fast disks, but a simulated cluster with slow disks queues the writes of
/// every node. To imitate a fast disk, the writer completes that disk's writes after every input.
extension ScenarioWriter {
  /// Whether the node's disk must stay slow, because the rest of the schedule has a `persist` or `restart` step for the node.
  private func isDiskSlow(_ id: NodeID) -> Bool {
    schedule[position...].contains { $0.step == .persist(id) || $0.step == .restart(id) }
  }

  /// Completes the pending writes of every node that has no `persist` or `restart` step left in the schedule.
  mutating func flushFastDisks() {
    guard run.settings.hasSlowDisks else { return }
    while let node = run.cluster.nodes.first(where: { canWrite($0) }) { run.apply(.persist(node.id)) }
  }

  private func canWrite(_ node: SimulatedNode) -> Bool {
    guard node.isAlive, let next = node.waitingWrites.first else { return false }
    // An empty write completes as soon as it reaches the front of the queue, even on a slow disk.
    return next.storageWrite.isEmpty || !isDiskSlow(node.id)
  }

  /// Persists the node's pending writes until the simulated disk matches the state that the search recorded for this step.
  mutating func persist(_ id: NodeID) -> Bool {
    guard let target = replay.details[position].disk else { return false }
    while let node = run.cluster.node(id), !node.waitingWrites.isEmpty, !Self.isSame(node.disk, target.raft.storage) {
      run.apply(.persist(id))
      if isDone { return true }
    }
    return true
  }

  private static func isSame(_ disk: MemoryStorage, _ target: MemoryStorage) -> Bool {
    disk.hardState.term == target.hardState.term && (disk.hardState.vote == nil) == (target.hardState.vote == nil)
      && disk.lastIndex() == target.lastIndex() && (try? disk.term(at: disk.lastIndex())) == (try? target.term(at: target.lastIndex()))
      && disk.slots.map { $0.index } == target.slots.map { $0.index } && disk.hardState.incarnation == target.hardState.incarnation
  }

  private func isNeededAgain(_ message: Message, to id: NodeID) -> Bool {
    (position + 1..<schedule.count).contains { later in
      guard replay.details[later].messages.contains(message) else { return false }
      switch schedule[later].step {
      case .answer(id, _, _), .win(id, _, _): return true
      default: return false
      }
    }
  }

  /// Repeats the current search step's deliveries of vote requests and granted votes, using the matching messages in the simulation.
  ///
  /// - Returns: False if the simulation has no match for one of the messages.
  mutating func deliverDetails(to id: NodeID) -> Bool {
    for message in replay.details[position].messages {
      let found = run.cluster.network.messages.first {
        let other = $0.message
        return other.kind == message.kind && other.from == message.from && other.to == id && other.term == message.term
          && other.index == message.index && other.logTerm == message.logTerm && !other.reject
          && other.entries.map { $0.index } == message.entries.map { $0.index }
      }
      guard let found else { return false }
      // The same granted vote may be delivered both before and after the candidate restarts.
      if isNeededAgain(message, to: id) { apply(.duplicate(found.number)) }
      apply(.deliver(found.number))
    }
    return true
  }
}
