import Raft
import RaftSimulation

/// Checks what ``WaitFinder`` reads from the present against the future. The requests of one moment share the rehearsals.
package struct Outlook {
  /// With more messages and writes waiting, a rehearsal would hold up the screen.
  private static let waitingCountMax: Int = 500

  private let cluster: Cluster
  private var rehearsals: [[Input]: Projection] = [:]

  package init(_ cluster: Cluster) { self.cluster = cluster }

  /// What an unanswered request waits for.
  ///
  /// A value is stranded if the leader lacks it, no node will see it through, and no rehearsal commits it.
  package mutating func wait(ofRequestAt position: Int) -> (cause: WaitCause, isStranded: Bool) {
    let record = cluster.requestHistory.records[position]
    let request = TrackedRequest(record)
    let cause = WaitFinder(request, in: cluster).cause
    guard !cluster.settings.isRecorded, cluster.waitingCount <= Self.waitingCountMax else { return (cause, false) }
    let isOpenWrite = !record.isRead && !request.isCommitted
    if isOpenWrite, let stranding = stranding(of: request, at: position, cause) { return (stranding, true) }
    guard case .obstructed(var obstruction) = cause, !isWorthRepairing(obstruction, forRequestAt: position) else { return (cause, false) }
    obstruction.faults = []
    return (.obstructed(obstruction), false)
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
    let campaigns = copies.holders.map { repairs + [.campaign($0)] }
    for inputs in [repairs, []] + campaigns where mayCommit(requestAt: position, after: inputs) { return nil }
    if isLookedAfter {
      let carriers = copies.proposal == nil ? copies.handovers + copies.messages.map { $0.message.to } : [request.node]
      guard let end = rehearsals[repairs]?.latest, let reference = end.referenceNode else { return nil }
      if mayGiveUp && Whereabouts(of: request, in: end).proposal == nil { return .givingUp(proposer: request.node) }
      return carriers.first { end.progress(of: $0, at: reference) == nil }.map { .removedCarrier($0) }
    }
    switch cause {
    case .staleLeader, .stranded, .strayMessage: return cause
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
    rehearse(inputs) { future in
      _ = future.ticks { state in
        let record = state.requestHistory.records[position]
        return record.commit != nil || record.loss != nil
      }
      return future.latest.requestHistory.records[position].commit != nil || future.isCutShort
    }
  }

  // MARK: Faults

  /// Whether the wait ends sooner without the named faults, with the others either all in place or all repaired.
  private mutating func isWorthRepairing(_ obstruction: Obstruction, forRequestAt position: Int) -> Bool {
    let faults = cluster.faults
    let named = Self.repairs(of: faults.filter(obstruction.names))
    let others = Self.repairs(of: faults.filter { !obstruction.names($0) })
    let isOver = endOfWait(for: obstruction.need, ofRequestAt: position)
    for context in [[], others] {
      guard let ticks = rehearse(named + context, { $0.ticks { isOver($0) && !Self.lingers(requestAt: position, in: $0) } }) else {
        continue
      }
      if rehearse(context, { $0.ticks(atMost: ticks, until: isOver) }) == nil { return true }
    }
    return rehearsals[named]?.isCutShort == true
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

  private mutating func rehearse<Result>(_ inputs: [Input], _ ask: (inout Projection) -> Result) -> Result {
    var rehearsal = rehearsals.removeValue(forKey: inputs) ?? Projection(inputs, in: cluster)
    defer { rehearsals[inputs] = rehearsal }
    return ask(&rehearsal)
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
