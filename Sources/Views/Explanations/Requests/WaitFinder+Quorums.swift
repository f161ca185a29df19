import Raft
import Simulation

extension WaitFinder {
  func causeOfCommitting(_ index: LogIndex, at leader: NodeID) -> WaitCause {
    let counted = cluster.countedIndex(for: index, at: leader)
    let cause = cause(ofCollecting: .acknowledgements(index: counted), at: leader)
    guard case .heartbeat = cause, counted != index else { return cause }
    return cluster.node(leader)?.logEntry(at: counted)?.data.isEmpty == true ? .noOp(leader: leader) : cause
  }

  func cause(ofCollecting quorum: Quorum, at leader: NodeID) -> WaitCause {
    guard let replica = cluster.replica(of: leader) else { return causeOfElecting }
    func faults(of voter: NodeID) -> [Fault] {
      if quorum.hasCounted(voter, at: leader, in: cluster) { return [] }
      guard quorum.isForRead else { return blockers(between: leader, and: voter, (.append, .appendResponse)) }
      return blockers(between: leader, and: voter, (.heartbeat, .heartbeatResponse)).filter { $0 != .stalledDisk(voter) }
    }
    let count = replica.count { faults(of: $0).isEmpty }
    let missing = count.isReached ? [] : count.opposing.flatMap(faults)
    return obstruction(.majority(leader: leader), missing, around: leader) ?? .heartbeat(leader: leader)
  }

  func missingMajority(at leader: NodeID) -> WaitCause? {
    obstruction(.majority(leader: leader), quorumBlockers(of: leader, (.append, .appendResponse)), around: leader)
  }

  /// Set if the leader has no majority, and the client's side can elect another.
  func succession(of leader: NodeID) -> WaitCause? {
    guard request.node != leader, cluster.isVoter(request.node, at: leader), cluster.running(request.node) != nil else { return nil }
    let faults = quorumBlockers(of: leader, (.append, .appendResponse))
    guard !faults.isEmpty, quorumBlockers(of: request.node, (.vote, .voteResponse)).isEmpty else { return nil }
    // Heartbeats keep a leader in office, even if its appends are blocked.
    if quorumBlockers(of: leader, (.heartbeat, .heartbeatResponse)).isEmpty { return nil }
    return .successor(of: leader, isCutOff: !isOnOwnSide(leader))
  }

  var causeOfElecting: WaitCause {
    let hopefuls = cluster.nodes.filter { cluster.isVoter($0.id, at: $0.id) }
    let electable = hopefuls.map { $0.id }.filter { quorumBlockers(of: $0, (.vote, .voteResponse)).isEmpty }
    if electable.isEmpty {
      // Repairs around a node with an outdated log would elect nobody.
      let best = hopefuls.max { !$0.lastLogPosition.isUpToDate(with: $1.lastLogPosition) }?.id
      let down = cluster.nodes.filter { !$0.isAlive }.map { Fault.down($0.id) }
      let faults = best.map { quorumBlockers(of: $0, (.vote, .voteResponse)) } ?? down
      if let cause = obstruction(.election, faults, around: best ?? request.node) { return cause }
    }
    if !electable.contains(where: isOnOwnSide), let cause = missingMajority(at: request.node) { return cause }
    if let outdated = cluster.leader { return succession(of: outdated) ?? .staleLeader(outdated, hasSuccessor: false) }
    return .noLeader
  }

  // MARK: Faults

  private typealias Exchange = (request: MessageKind, reply: MessageKind)

  /// Empty if the node can reach a quorum despite any faults.
  private func quorumBlockers(of hub: NodeID, _ exchange: Exchange) -> [Fault] {
    guard let replica = cluster.replica(of: hub) else { return [] }
    let count = replica.count { blockers(between: hub, and: $0, exchange).isEmpty }
    return count.isReached ? [] : count.opposing.flatMap { blockers(between: hub, and: $0, exchange) }
  }

  private func blockers(between hub: NodeID, and peer: NodeID, _ exchange: Exchange) -> [Fault] {
    let link = Link(from: hub, to: peer)
    return blockers(of: peer) + blockers(on: link, [exchange.request]) + blockers(on: link.reversed, [exchange.reply])
  }

  func blockers(of node: NodeID) -> [Fault] { cluster.faults(of: node).filter { $0 == .down(node) || $0 == .stalledDisk(node) } }

  /// The faults that let no message of these kinds through.
  func blockers(on link: Link, _ kinds: [MessageKind]) -> [Fault] {
    cluster.faults(on: link, kinds).filter { if case .lossy(_, let percent) = $0 { percent == 100 } else { true } }
  }

  func holds(on messages: [InFlightMessage]) -> [Fault] { messages.filter { $0.isHeld }.map { .held($0.number, $0.link) } }

  func obstruction(_ need: Obstruction.Need, _ faults: [Fault], around hub: NodeID) -> WaitCause? {
    faults.isEmpty ? nil : .obstructed(Obstruction(need: need, faults: faults, hub: hub))
  }
}

extension Quorum {
  fileprivate var isForRead: Bool { if case .confirmations = self { true } else { false } }
}
