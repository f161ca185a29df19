import Raft
import Runs
import Simulation

/// Finds the status of requests. It checks what ``WaitFinder`` reads from the present against rehearsals, which all requests share.
package struct StatusFinder {
  /// With more messages and writes waiting, a rehearsal would hold up the screen.
  private static let waitingCountMax: Int = 500

  let cluster: Cluster
  /// For some inputs, the state at the end of each tick after them, as far as it has been asked for.
  private var futures: [[Input]: [Cluster]] = [:]

  package init(_ cluster: Cluster) { self.cluster = cluster }

  private var canRehearse: Bool { !cluster.settings.isRecorded && cluster.waitingCount <= Self.waitingCountMax }

  package mutating func status(ofRequestAt position: Int) -> RequestStatus {
    let record = cluster.requestHistory.records[position]
    if record.answer != nil { return .answered }
    if record.commit == nil, let loss = record.loss { return .lost(reason: cluster.words(for: loss, of: record)) }
    let request = TrackedRequest(record)
    let cause = WaitFinder(request, in: cluster).cause
    if request.isCommitted { return .committed(checked(cause, ofRequestAt: position)) }
    if canRehearse, !record.isRead, let stranding = stranding(of: request, at: position, cause) { return .stranded(stranding) }
    return .waiting(checked(cause, ofRequestAt: position))
  }

  /// The status of a value that a node holds. Without a record of its request, only the present is read.
  mutating func status(of entry: Entry, at node: NodeID) -> RequestStatus {
    if let position = cluster.requestPosition(of: entry) { return status(ofRequestAt: position) }
    var request = TrackedRequest(change: entry, at: node)
    request.index = entry.index
    return .waiting(WaitFinder(request, in: cluster).cause)
  }

  /// Leaves out the faults of a cause if repairing them would not help, a new leader if none would come, and a needless heartbeat.
  package mutating func checked(_ cause: WaitCause, ofRequestAt position: Int) -> WaitCause {
    guard canRehearse else { return cause }
    if case .successor(let former, _) = cause, !getsSuccessor(of: former, forRequestAt: position) {
      return .obstructed(Obstruction(need: .majority(leader: former), faults: [], hub: former))
    }
    if case .heartbeat = cause, !needsHeartbeat(requestAt: position) { return .otherTraffic }
    guard case .obstructed(var obstruction) = cause else { return cause }
    if !isWorthRepairing(obstruction, forRequestAt: position) { obstruction.faults = [] }
    return .obstructed(obstruction)
  }

  private mutating func needsHeartbeat(requestAt position: Int) -> Bool {
    let nextTick = cluster.nextTickAt
    let excluded = cluster.network.messages.filter { $0.isHeartbeat || $0.dueAt >= nextTick }
    let isOver = endOfWait(for: .answer, ofRequestAt: position)
    return firstTick(after: excluded.map { .drop($0.number) }, atMost: 0, where: isOver) == nil
  }

  private mutating func getsSuccessor(of former: NodeID, forRequestAt position: Int) -> Bool {
    let node = cluster.requestHistory.records[position].node
    let end = firstTick(after: []) { state in
      guard let leader = state.running(node)?.leader else { return false }
      return leader != noNode && leader != former
    }
    return end != nil
  }

  // MARK: Stranded values

  private mutating func stranding(of request: TrackedRequest, at position: Int, _ cause: WaitCause) -> WaitCause? {
    if let leader = cluster.actingLeader.flatMap(cluster.node), request.logIndex(at: leader, in: cluster) != nil { return nil }
    let copies = Whereabouts(of: request, in: cluster)
    let isForwarded = copies.messages.contains { $0.message.kind == .propose }
    let isLookedAfter = copies.proposal != nil || !copies.handovers.isEmpty || isForwarded
    let mayGiveUp = copies.proposal != nil && canProposersGiveUp
    if isLookedAfter && !mayGiveUp && !hasMembershipChange { return nil }
    let repairs = Self.repairs(of: cluster.faults)
    var campaigns = copies.holders.map { repairs + [.campaign($0)] }
    // A repair may bring back a rival. A holder that has missed a term needs a second campaign.
    if cluster.actingLeader == nil { campaigns += copies.holders.map { [.campaign($0), .campaign($0)] } }
    for inputs in [repairs, []] + campaigns where mayCommit(requestAt: position, after: inputs) { return nil }
    if isLookedAfter {
      let carriers = copies.proposal == nil ? copies.handovers + copies.messages.map { $0.message.to } : [request.node]
      guard let end = lastState(after: repairs), let reference = end.referenceNode else { return nil }
      if mayGiveUp && Whereabouts(of: request, in: end).proposal == nil { return .givingUp(proposer: request.node) }
      guard let removed = carriers.first(where: { end.progress(of: $0, at: reference) == nil }) else { return nil }
      return removed == request.node && cluster.isRemoved(removed) ? .notMember(removed) : .removedCarrier(removed)
    }
    switch cause {
    case .staleLeader, .stranded, .strayMessage: return cause
    case .obstructed(var obstruction) where obstruction.need == .majority(leader: obstruction.hub):
      obstruction.faults = []
      return .obstructed(obstruction)
    default: return .abandoned(holders: copies.holders)
    }
  }

  private var canProposersGiveUp: Bool {
    cluster.settings.options[.boundProposals] || cluster.nodes.contains { $0.firstLogIndex > 1 || $0.crashPoint != nil }
  }

  private var hasMembershipChange: Bool {
    let founders = cluster.initialConfState
    return cluster.nodes.contains { node in
      node.confState != founders || node.logEntries(from: node.application.appliedIndex + 1).contains { $0.kind.isConfChange }
    }
  }

  private mutating func mayCommit(requestAt position: Int, after inputs: [Input]) -> Bool {
    let end = firstTick(after: inputs) { state in
      let record = state.requestHistory.records[position]
      return record.commit != nil || record.loss != nil
    }
    guard let end else { return isCutShort(inputs) }
    return end.state.requestHistory.records[position].commit != nil
  }

  // MARK: Faults

  /// Whether the wait ends sooner without the named faults, with the others either all in place or all repaired.
  private mutating func isWorthRepairing(_ obstruction: Obstruction, forRequestAt position: Int) -> Bool {
    let faults = cluster.faults
    let named = Self.repairs(of: faults.filter(obstruction.names))
    let others = Self.repairs(of: faults.filter { !obstruction.names($0) })
    let isOver = endOfWait(for: obstruction.need, ofRequestAt: position)
    for context in [[], others] {
      let end = firstTick(after: named + context) { isOver($0) && !Self.lingers(requestAt: position, in: $0) }
      if let end, firstTick(after: context, atMost: end.number, where: isOver) == nil { return true }
    }
    return isCutShort(named)
  }

  private func endOfWait(for need: Obstruction.Need, ofRequestAt position: Int) -> (Cluster) -> Bool {
    let lastCommitted = cluster.commits.lastIndex
    if need == .election { return { $0.commits.lastIndex > lastCommitted } }
    let wasCommitted = cluster.requestHistory.records[position].commit != nil
    return { state in
      let record = state.requestHistory.records[position]
      if record.isRead || wasCommitted { return record.answer != nil }
      return record.commit != nil || record.loss != nil
    }
  }

  /// Whether a lost value is still on a node, where it looks as if it were waiting.
  private static func lingers(requestAt position: Int, in state: Cluster) -> Bool {
    let record = state.requestHistory.records[position]
    return record.loss != nil && !Whereabouts(of: TrackedRequest(record), in: state).holders.isEmpty
  }

  /// Disarming a crash would take a crash.
  private static func repairs(of faults: [Fault]) -> [Input] {
    faults.flatMap { fault -> [Input] in
      if case .armedCrash = fault { [] } else { fault.fix }
    }
  }

  // MARK: Rehearsals

  /// The first tick at whose end a condition holds, if only time passes after some inputs. Nil if it does not hold soon.
  mutating func firstTick(after inputs: [Input], atMost limit: Int? = nil, where holds: (Cluster) -> Bool) -> (number: Int, state: Cluster)?
  {
    for number in 0...(limit ?? Rehearsal(cluster).tickCountMax) {
      if number == futures[inputs, default: []].count {
        if isCutShort(inputs) { return nil }
        rehearseTick(after: inputs)
      }
      if let state = futures[inputs]?[number], holds(state) { return (number, state) }
    }
    return nil
  }

  /// It runs to the end, so that one request's status does not depend on how far others have looked.
  private mutating func lastState(after inputs: [Input]) -> Cluster? {
    _ = firstTick(after: inputs) { _ in false }
    return futures[inputs]?.last
  }

  private func isCutShort(_ inputs: [Input]) -> Bool {
    futures[inputs]?.last?.eventCount ?? 0 >= cluster.eventCount + Rehearsal.eventCountMax
  }

  private mutating func rehearseTick(after inputs: [Input]) {
    let previous = futures[inputs]?.last
    var rehearsal = Rehearsal(previous ?? cluster.applying(inputs))
    let armed = rehearsal.state.nodes.filter { $0.isAlive && $0.crashPoint != nil }.map { $0.id }
    func next(in state: Cluster) -> Input? {
      // An armed crash must not turn into a new fault.
      if let crashed = armed.first(where: { state.running($0) == nil }) { return .restart(crashed) }
      return state.awaitsTick ? nil : state.nextStepInput
    }
    if previous != nil { rehearsal.apply(.tick(nil)) }
    rehearsal.run(until: { _ in false }, next: next)
    futures[inputs, default: []].append(rehearsal.state)
  }
}

extension Obstruction {
  /// The words name the nodes of a cut, but not its direction.
  fileprivate func names(_ fault: Fault) -> Bool {
    guard case .cut(let link) = fault else { return faults.contains(fault) }
    var ends: [NodeID] = []
    for case .cut(let named) in faults { ends += [named.from, named.to] }
    return ends.contains(link.from) && ends.contains(link.to)
  }
}
