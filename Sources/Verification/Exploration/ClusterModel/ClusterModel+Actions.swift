import Raft

extension ClusterModel {
  /// Lists the steps enabled in `state`, in a fixed order. Steps that would have no effect are omitted when that is cheap to detect.
  func listActions(in state: SystemState, into actions: inout [ScheduleStep]) {
    actions.removeAll(keepingCapacity: true)
    for column in 0..<bounds.nodeCount {
      let summary = table[state.nodes[column]]
      if summary.isHalted { continue }
      let node = NodeID(column + 1)
      addProposals(node, summary, state, &actions)
      if checksMoves { addLosers(node, summary, state, &actions) }
      Steps.listActions(of: node, summary, state, self, into: &actions)
      addFaults(node, summary, state, &actions)
    }
  }

  private func addFaults(_ node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]) {
    if summary.isWriting { steps.add(.persist(node)) }
    if summary.isApplying { steps.add(.apply(node)) }
    if Int(state.crashes) < bounds.crashesMax && (summary.isDiskSlow || !bounds.hasSlowDisks) {
      steps.add(.restart(node))
    }
    if Int(state.compactions) < bounds.compactionsMax && summary.compactionIndexMax >= summary.firstIndex {
      steps.add(.compact(node))
    }
  }

  private func addProposals(_ node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]) {
    guard summary.isGateOpen, !bounds.isClassic, summary.lastIndex < bounds.userIndexMax else { return }
    for index in (summary.lastIndex + 1)...bounds.userIndexMax {
      if summary.slotBits >> UInt32(index) & 1 == 1 && !broken.overwritesSlots { continue }
      for value in 0..<valueCount(at: index, state) {
        steps.add(.propose(node, index: index, value: value))
        if broken.sendsBeforeDurable(.fastVote) && !bounds.hasSlowDisks && Int(state.crashes) < bounds.crashesMax {
          steps.add(.proposeAndCrash(node, index: index, value: value))
        }
      }
    }
  }

  /// Adds the proposals that reach a leader after it has filled their indexes (rule E10.4).
  private func addLosers(_ node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]) {
    guard summary.role == .leader, summary.lastIndex < bounds.indexMax else { return }
    for index in stride(from: 2, through: min(summary.lastIndex, bounds.userIndexMax), by: 1) {
      for value in 0..<valueCount(at: index, state) { steps.add(.propose(node, index: index, value: value)) }
    }
  }

  /// Returns how many of the competing values to propose at `index`: those already proposed there, plus one new value. One new value is
  /// enough, because values that have not been proposed yet are interchangeable.
  private func valueCount(at index: Int, _ state: SystemState) -> Int {
    // The Raft core breaks a tie by comparing content IDs. If the search uses only that tie-break, the values are not interchangeable, so
    // each one must be tried.
    if !triesBothTies { return bounds.valuesPerIndex }
    return min(bounds.valuesPerIndex, state.introducedCount(at: index) + 1)
  }

  func addAppends(_ node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]) {
    let index = summary.lastIndex + 1
    guard index <= bounds.userIndexMax, summary.slotBits >> UInt32(index) & 1 == 0 else { return }
    for value in 0..<valueCount(at: index, state) { steps.add(.append(node, index: index, value: value)) }
  }
}

extension [ScheduleStep] {
  /// Appends a step that uses the Raft core's default tie-breaking.
  mutating func add(_ step: MacroStep) { append(ScheduleStep(step)) }
}
