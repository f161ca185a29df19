import Raft
import Simulation

extension WaitFinder {
  /// How far a voter is from being counted, nearest first.
  private enum Distance: Int, CaseIterable {
    case counted, replying, writing, receiving, catchingUp, held, idle, obstructed
  }

  private struct Voter {
    let id: NodeID
    let distance: Distance
    var messages: [InFlightMessage] = []
    var faults: [Fault] = []
  }

  func causeOfCommitting(_ index: LogIndex, at leader: NodeID) -> WaitCause {
    let counted = cluster.countedIndex(for: index, at: leader)
    let cause = cause(ofCollecting: .acknowledgements(index: counted), at: leader)
    guard case .messages(_, _, _, false) = cause, counted != index else { return cause }
    return cluster.node(leader)?.logEntry(at: counted)?.data.isEmpty == true ? .noOp(leader: leader) : cause
  }

  /// A quorum waits for the farthest of its nearest voters.
  func cause(ofCollecting quorum: Quorum, at leader: NodeID) -> WaitCause {
    guard let replica = cluster.replica(of: leader) else { return causeOfElecting }
    // A heartbeat from before a read confirms only earlier ones.
    let start = quorum.isForRead ? request.pendingRead(in: cluster)?.event ?? 0 : 0
    let exchanged = cluster.network.messages.filter {
      $0.message.term == replica.term && $0.message.serves(quorum) && $0.sentByEvent >= start
    }
    let voters = replica.tracker.voterNodes.map { voter($0, of: quorum, at: leader, exchanged) }
    let distance = Distance.allCases.first { limit in
      replica.count { id in voters.contains { $0.id == id && $0.distance.rawValue <= limit.rawValue } }.isReached
    }
    let farthest = voters.filter { $0.distance == distance }
    let messages = farthest.flatMap { $0.messages }
    let cause: WaitCause? =
      switch distance {
      case .replying: travel(quorum.isForRead ? .confirmation : .ack, messages)
      case .receiving: travel(quorum.isForRead ? .heartbeat : .append, messages)
      case .writing: .disks(farthest.map { $0.id })
      case .catchingUp: .catchUp(farthest.map { $0.id })
      case .held, .obstructed: obstruction(.majority(leader: leader), farthest.flatMap { $0.faults }, around: leader)
      case .counted, .idle, nil: nil
      }
    return cause ?? .heartbeat(leader: leader)
  }

  private func voter(_ id: NodeID, of quorum: Quorum, at leader: NodeID, _ exchanged: [InFlightMessage]) -> Voter {
    if quorum.hasCounted(id, at: leader, in: cluster) { return Voter(id: id, distance: .counted) }
    let link = Link(from: leader, to: id)
    let replies = exchanged.filter { $0.link == link.reversed && isMoving($0) }
    if !replies.isEmpty { return Voter(id: id, distance: .replying, messages: replies) }
    var faults = blockers(between: leader, and: id, quorum.isForRead ? (.heartbeat, .heartbeatResponse) : (.append, .appendResponse))
    if quorum.isForRead { faults.removeAll { $0 == .stalledDisk(id) } }
    if !faults.isEmpty { return Voter(id: id, distance: .obstructed, faults: faults) }
    if case .acknowledgements(let index) = quorum, cluster.canWrite(id), cluster.node(id)?.lastLogIndex ?? 0 >= index {
      return Voter(id: id, distance: .writing)
    }
    let requests = exchanged.filter { $0.link == link && isMoving($0) }
    if !requests.isEmpty { return Voter(id: id, distance: .receiving, messages: requests) }
    let held = holds(on: exchanged.filter { $0.link.joins(leader, id) })
    // Another message can make the leader send a replacement.
    if !held.isEmpty && !cluster.network.messages.contains(where: isMoving) { return Voter(id: id, distance: .held, faults: held) }
    return Voter(id: id, distance: !quorum.isForRead && isCatchingUp(id, with: leader) ? .catchingUp : .idle)
  }

  func isCatchingUp(_ id: NodeID, with leader: NodeID) -> Bool {
    let links = [Link(from: leader, to: id), Link(from: id, to: leader)]
    return cluster.network.messages.contains {
      MessageKind.replication.contains($0.message.kind) && links.contains($0.link) && isMoving($0)
    }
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
    let candidates = cluster.nodes.filter { $0.raft?.role == .candidate || $0.raft?.role == .preCandidate }
    return .noLeader(candidates: candidates.map { $0.id }.filter(isOnOwnSide))
  }

  // MARK: Faults and messages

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

  func isMoving(_ item: InFlightMessage) -> Bool { cluster.network.status(of: item) == .inFlight }

  /// Nil if none of the messages can arrive.
  func travel(_ errand: WaitCause.Errand, _ messages: [InFlightMessage]) -> WaitCause? {
    let links = Set(messages.filter(isMoving).map { $0.link })
    if links.isEmpty { return nil }
    let isSlow = links.allSatisfy(cluster.isSlowed)
    return .messages(errand, to: Set(links.map { $0.to }).sorted(), count: links.count, isOnSlowLinks: isSlow)
  }
}

extension Quorum {
  fileprivate var isForRead: Bool { if case .confirmations = self { true } else { false } }
}

extension Message {
  fileprivate func serves(_ quorum: Quorum) -> Bool {
    guard case .acknowledgements(let needed) = quorum else { return quorum.concerns(self) }
    guard kind == .append || kind == .appendResponse, !reject, !isCopy else { return false }
    return index + LogIndex(entries.count) >= needed
  }
}
