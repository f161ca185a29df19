import Raft

/// A search granularity in which each step is one message delivery or one action by a node. Sending a message only adds it to the in-flight
/// set. Delivering it is a separate step.
enum SingleMessages: StepGranularity {
  static let granularity = Granularity.singleMessages

  static func listActions(
    of node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ model: ClusterModel<SingleMessages>, into steps: inout [ScheduleStep]
  ) {
    if summary.role == .leader {
      if model.bounds.isClassic { model.addAppends(node, summary, state, &steps) } else { steps.add(.decide(node)) }
    } else if summary.term < model.bounds.termMax {
      steps.add(.campaign(node))
    }
    for (position, id) in state.inFlight.enumerated() where model.table.envelope(id).to == node && state.asleep >> position & 1 == 0 {
      steps.add(.deliver(Delivery(fingerprint: model.table.deliveryFingerprint(id))))
    }
  }

  /// Partial-order reduction: after delivering a message to a node, skip any message that was already in flight to a node with a lower ID.
  ///
  /// Deliveries to different nodes commute, because a delivery changes only its receiver's state and can only add new messages. The search
  /// tries the lower ID first, so it has already reached the same state by making the two deliveries in the other order. This prunes
  /// transitions but no states (Bošnački, Elkind, Genest and Peled, "On Commutativity Based Edge Lean Search", 2007).
  static func asleep(in next: SystemState, after step: MacroStep, from state: SystemState, _ model: ClusterModel<SingleMessages>) -> UInt64
  {
    guard case .deliver(let delivery) = step, let delivered = model.table.message(delivery, in: state) else { return 0 }
    let receiver = model.table.envelope(delivered).to
    var asleep: UInt64 = 0
    for (position, id) in next.inFlight.enumerated() where model.table.envelope(id).to < receiver && state.inFlight.contains(id) {
      asleep |= 1 << position
    }
    return asleep
  }

  static func execute(_ step: MacroStep, _ state: inout SystemState, _ model: inout ClusterModel<SingleMessages>) {
    switch step {
    case .campaign(let node):
      let term = model.summary(state, Int(node) - 1).term + 1
      state.termLast = max(state.termLast, UInt8(term))
      model.apply(.campaign(term: term), to: node, &state)
    case .deliver(let delivery):
      // The message stays in flight, because it may be delivered again.
      guard let id = model.table.message(delivery, in: state) else { return }
      model.apply(.message(id), to: model.table.envelope(id).to, &state)
    default: preconditionFailure("\(step) is a macro step; expected a single delivery or node action")
    }
  }

  /// Adds a message to the in-flight set, which is sorted by fingerprint so that the order of sending does not matter.
  static func send(_ id: MessageID, _ state: inout SystemState, _ model: inout ClusterModel<SingleMessages>) {
    let message = model.table.envelope(id)
    if message.kind == .appendResponse && !message.reject { model.checkAcknowledgement(message, state) }
    let fingerprint = model.table.deliveryFingerprint(id)
    let position = state.inFlight.firstIndex { model.table.deliveryFingerprint($0) >= fingerprint } ?? state.inFlight.count
    if position < state.inFlight.count && state.inFlight[position] == id { return }
    state.inFlight.insert(id, at: position)
  }

  /// Returns the fingerprint without node or value symmetry reduction.
  static func fingerprint(of state: SystemState, _ model: ClusterModel<SingleMessages>) -> Fingerprint {
    let table = model.table
    var fingerprint = Fingerprint(8)
    for column in 0..<table.nodeCount { fingerprint.combine(table.exactFingerprints[Int(state.nodes[column])]) }
    var sum = Fingerprint()
    for id in state.inFlight { sum.add(table.exactMessageFingerprints[Int(id)]) }
    fingerprint.combine(sum)
    for testimony in state.testimonies {
      let term = Int(testimony.term)
      fingerprint.combine(testimony.anonymous(.none))
      fingerprint.combine(UInt64(testimony.node) << 16 | UInt64(state.commits[term]) << 8 | UInt64(state.fasts[term]))
    }
    for term in 1...Int(state.termLast) where state.logs[term] > 0 {
      fingerprint.combine(UInt64(term) << 8 | UInt64(state.owners[term]))
      fingerprint.combine(table.logFingerprints[(Int(state.logs[term]) - 1) * table.swapCount])
    }
    for index in 1...ExplorationBounds.numberMax {
      fingerprint.combine(UInt64(state.committedTerms[index]) << 32 | UInt64(state.committed[index]))
    }
    return fingerprint
  }
}
