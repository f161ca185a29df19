import Raft
import Runs
import Simulation

/// Finds the status of requests. ``WaitFinder`` suggests a cause from the present state, and a ``FaultExperiment`` tries it.
package struct StatusFinder {
  let cluster: Cluster
  /// All requests share its futures.
  var experiment: FaultExperiment

  package init(_ cluster: Cluster) {
    self.cluster = cluster
    experiment = FaultExperiment(cluster)
  }

  var canRehearse: Bool { cluster.canBeRehearsedInAFrame }

  package mutating func status(ofRequestAt position: Int) -> RequestStatus {
    let record = cluster.requestHistory.records[position]
    if record.answer != nil { return .answered }
    if record.commit == nil, let loss = record.loss { return .lost(reason: cluster.words(for: loss, of: record)) }
    let request = TrackedRequest(record)
    if request.isCommitted { return .committed(triedCause(of: request)) }
    if canRehearse, !record.isRead, let stranding = stranding(of: request, at: position) { return .stranded(stranding) }
    return .waiting(triedCause(of: request))
  }

  /// The status of a value that a node holds.
  mutating func status(of entry: Entry, at node: NodeID) -> RequestStatus {
    if let position = cluster.requestPosition(of: entry) { return status(ofRequestAt: position) }
    var request = TrackedRequest(change: entry, at: node)
    request.index = entry.index
    return status(ofChange: request)
  }

  package mutating func status(ofChange request: TrackedRequest) -> RequestStatus {
    let cause = triedCause(of: request)
    return request.isCommitted ? .committed(cause) : .waiting(cause)
  }

  /// Lets time pass with a blocker in place, and replaces it if the request succeeds anyway.
  mutating func triedCause(of request: TrackedRequest) -> WaitCause {
    let cause = presentCause(of: request)
    guard canRehearse else { return cause }
    if case .obstructed(var obstruction) = cause {
      if experiment.firstTick(after: [], where: request.hasSucceeded) != nil {
        return succeedsWithoutElection(request) ? .timer : .election
      }
      let awaitsOnlyAnswer = obstruction.need == .answer && (request.isCommitted || request.pendingRead(in: cluster) != nil)
      if awaitsOnlyAnswer || isWorthRepairing(obstruction, for: request) { return cause }
      // The proposer cannot hear who won its index, but hearing it would not be enough.
      if obstruction.need == .answer { return .contestedIndex(request.index) }
      obstruction.faults = []
      return .obstructed(obstruction)
    }
    if cause.needsElection && succeedsWithoutElection(request) { return .timer }
    if case .rival(let index, _, _, isKnown: false) = cause, let ticks = ticks(toSucceed: request, unawareOf: index) {
      return ticks == 0 ? .otherTraffic : .timer
    }
    guard case .successor(let former, _) = cause, !getsSuccessor(of: former, at: request.node) else { return cause }
    return .obstructed(Obstruction(need: .majority(leader: former), faults: [], hub: former))
  }

  /// Whether the client's node has no majority, but the other side would elect a leader and commit the value without it.
  mutating func commitsElsewhere(_ request: TrackedRequest, despite cause: WaitCause) -> Bool {
    guard case .obstructed(let obstruction) = cause, obstruction.need == .majority(leader: request.node) else { return false }
    guard canRehearse, cluster.leader == nil, !request.isCommitted else { return false }
    return experiment.firstTick(after: [], where: request.hasSucceeded) != nil
  }

  private mutating func succeedsWithoutElection(_ request: TrackedRequest) -> Bool {
    let ids = cluster.nodes.map { $0.id }
    let links = ids.flatMap { from in ids.filter { $0 != from }.map { Link(from: from, to: $0) } }
    let leaderTerm = cluster.leaderTermLast
    // A sole voter is elected without any message.
    let end = experiment.firstTick(after: [.block(links, .vote)]) { request.hasSucceeded(in: $0) || $0.leaderTermLast > leaderTerm }
    return end?.state.leaderTermLast == leaderTerm
  }

  /// A proposer that hears nothing may hand its value to the leader. Nil if it hears of the index first.
  private mutating func ticks(toSucceed request: TrackedRequest, unawareOf index: LogIndex) -> Int? {
    func isAware(_ state: Cluster) -> Bool { state.running(request.node)?.knownCommit ?? 0 >= index }
    let end = experiment.firstTick(after: []) { isAware($0) || request.hasSucceeded(in: $0) }
    return end.flatMap { isAware($0.state) ? nil : $0.number }
  }

  private mutating func getsSuccessor(of former: NodeID, at node: NodeID) -> Bool {
    let end = experiment.firstTick(after: []) { state in
      guard let leader = state.running(node)?.leader else { return false }
      return leader != noNode && leader != former
    }
    return end != nil
  }

  // MARK: Stranded values

  private mutating func stranding(of request: TrackedRequest, at position: Int) -> WaitCause? {
    if let leader = cluster.actingLeader.flatMap(cluster.node), request.logIndex(at: leader, in: cluster) != nil { return nil }
    let copies = Whereabouts(of: request, in: cluster)
    // A copy of a forward that may have been resent is dropped by a later leader or run (rule E13).
    let isLookedAfter = copies.isLookedAfter || copies.messages.contains { $0.message.kind == .propose && !$0.message.isResendable }
    let mayGiveUp = copies.isResent || (copies.proposal != nil && canProposersGiveUp)
    if isLookedAfter && !mayGiveUp && !hasMembershipChange { return nil }
    let repairs = cluster.faults.withoutArmedCrashes.repairs
    var campaigns = copies.holders.map { repairs + [.campaign($0)] }
    // A repair may bring back a rival. A holder that has missed a term needs a second campaign.
    if cluster.actingLeader == nil { campaigns += copies.holders.map { [.campaign($0), .campaign($0)] } }
    for inputs in [repairs, []] + campaigns where mayCommit(requestAt: position, after: inputs) { return nil }
    if isLookedAfter {
      let carriers = copies.proposal == nil ? copies.handovers + copies.messages.map { $0.message.to } : [request.node]
      let end = experiment[after: repairs].play { _ in false }.state
      guard let reference = end.referenceNode else { return nil }
      let rest = Whereabouts(of: request, in: end)
      if mayGiveUp && rest.proposal == nil && !rest.isResent { return .givingUp(proposer: request.node) }
      guard let removed = carriers.first(where: { end.progress(of: $0, at: reference) == nil }) else { return nil }
      return removed == request.node && cluster.isRemoved(removed) ? .notMember(removed) : .removedCarrier(removed)
    }
    let cause = WaitFinder(request, in: cluster).cause
    switch cause {
    case .staleLeader, .stranded: return cause
    case .strayMessage where copies.messages.allSatisfy({ cluster.network.status(of: $0) != .inFlight }): return cause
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
    let end = experiment.firstTick(after: inputs) { state in
      let record = state.requestHistory.records[position]
      return record.commit != nil || record.loss != nil
    }
    guard let end else { return experiment[after: inputs].isCutShort }
    return end.state.requestHistory.records[position].commit != nil
  }

  // MARK: Faults

  /// Whether the wait ends sooner without the named faults, with the others either all in place or all repaired.
  private mutating func isWorthRepairing(_ obstruction: Obstruction, for request: TrackedRequest) -> Bool {
    guard let position = request.position(in: cluster) else { return true }
    let faults = cluster.faults.withoutArmedCrashes
    let named = faults.filter(obstruction.names)
    let others = faults.filter { !obstruction.names($0) }
    let isOver = endOfWait(for: obstruction.need, ofRequestAt: position)
    func isClean(_ state: Cluster) -> Bool { !Self.lingers(requestAt: position, in: state) }
    let helps = [[], others].contains { experiment.helpsToRemove(named, besides: $0, until: isOver, leaving: isClean) }
    return helps || experiment[after: named.repairs].isCutShort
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
