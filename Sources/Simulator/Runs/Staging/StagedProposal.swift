import Raft
import Simulation

/// A proposal that reaches only chosen nodes, carried out on a copy of a cluster. The replies to it stay in flight.
struct StagedProposal {
  /// Bounds the exchange with which a leader first brings a follower up to date.
  private static let deliveryCountMax: Int = 200

  private(set) var rehearsal: Rehearsal
  private let recipients: [NodeID]
  private let sentCount: MessageNumber
  private let request: RequestID?
  /// The leader to which the proposer forwarded the value, if it did.
  private var relay: NodeID?
  private var problems: [String] = []

  /// - Throws: If a recipient cannot be reached, or a node drops the proposal.
  init(_ value: String, at proposer: NodeID, to recipients: [NodeID], in cluster: Cluster) throws(CommandFailure) {
    self.recipients = recipients
    sentCount = cluster.network.sentCount
    rehearsal = Rehearsal(cluster)
    let record = rehearsal.apply(.propose(node: proposer, value: value))
    request = rehearsal.state.requests.last?.id
    try Self.requireAccepted(record)
    rehearsal.finishWrites(of: proposer)
    try followForwarding()
    let sender = relay ?? proposer
    let others = recipients.filter { $0 != sender }
    for node in others { try requireReachable(node, from: sender) }
    let isAppended = rehearsal.state.running(sender)?.role == .leader
    dropOtherCopies(from: sender)
    for node in others {
      if isAppended { replicate(from: sender, to: node) } else { deliverProposal(to: node) }
    }
    dropOtherCopies(from: sender)
  }

  /// Says who has the value now, and why a recipient does not.
  var note: String {
    let holders = rehearsal.state.nodes.map { $0.id }.filter(holdsValue)
    let route = relay.map { "sent through \(nodeName($0)); " } ?? ""
    return route + (["stored on \(holders.isEmpty ? "no node" : nodeNames(holders))"] + problems).joined(separator: "; ")
  }

  private var copies: [InFlightMessage] {
    rehearsal.messages(after: sentCount).filter { item in
      [.propose, .fastProposal, .append].contains(item.message.kind) && item.message.entries.contains(where: isValue)
    }
  }

  private func isValue(_ entry: Entry) -> Bool { ApplicationCommand(decoding: entry.data)?.request == request }

  private func holdsValue(_ node: NodeID) -> Bool {
    guard let replica = rehearsal.state.running(node)?.replica else { return false }
    let tail = stride(from: replica.log.committed, through: replica.log.lastIndex, by: 1).compactMap { replica.log.entry(at: $0) }
    return (tail + replica.slots.entries).contains(where: isValue)
  }

  private static func requireAccepted(_ record: EventRecord) throws(CommandFailure) {
    for case .denied(let node, let reason) in record.facts {
      let cause =
        switch reason {
        case .noLeader: "it knows of no leader"
        case .handingOver: "it is transferring leadership"
        case .removed: "it has been removed from the cluster"
        case .tailFull: "it has too many uncommitted entries"
        default: "it cannot accept one now"
        }
      throw CommandFailure(.impossible, "\(nodeName(node)) would drop the proposal: \(cause)")
    }
  }

  private func requireReachable(_ node: NodeID, from sender: NodeID) throws(CommandFailure) {
    guard let obstacle = rehearsal.obstacle(at: node, over: [Link(from: sender, to: node)]) else { return }
    throw CommandFailure(.impossible, "the proposal cannot reach \(nodeName(node)): \(obstacle)")
  }

  /// On the classic track, a value reaches other nodes only through the leader.
  private mutating func followForwarding() throws(CommandFailure) {
    for _ in rehearsal.state.nodes where !recipients.isEmpty {
      guard let item = copies.first(where: { $0.message.kind == .propose }) else { return }
      try requireReachable(item.message.to, from: item.sender)
      guard rehearsal.canArrive(item) else { throw CommandFailure(.impossible, "the link \(item.link) would lose the proposal") }
      try Self.requireAccepted(rehearsal.apply(.deliver(item.number)))
      rehearsal.finishWrites(of: item.message.to)
      relay = item.message.to
    }
  }

  private mutating func dropOtherCopies(from sender: NodeID) {
    rehearsal.drop(copies.filter { $0.sender == sender && !recipients.contains($0.message.to) })
  }

  private mutating func deliverProposal(to node: NodeID) {
    let name = nodeName(node)
    guard let item = copies.first(where: { $0.message.to == node && $0.message.kind == .fastProposal }) else {
      return note(ifMissingAt: node, "\(name) was sent no copy")
    }
    guard rehearsal.canArrive(item) else { return note(ifMissingAt: node, "the link \(item.link) did not carry it") }
    let facts = rehearsal.apply(.deliver(item.number)).facts
    rehearsal.finishWrites(of: node)
    let isBehind = facts.contains { if case .decision(_, .slotRefused(_, _, .gateClosed)) = $0 { true } else { false } }
    note(ifMissingAt: node, isBehind ? "\(name) has no entry of its current term yet" : "\(name) cannot use that index")
  }

  /// Delivers the leader's appends in order, and any reply that the leader needs before it sends the value.
  private mutating func replicate(from leader: NodeID, to node: NodeID) {
    let link = Link(from: leader, to: node)
    for _ in 0..<Self.deliveryCountMax where !holdsValue(node) {
      let messages = rehearsal.state.network.messages.filter { rehearsal.state.network.status(of: $0) == .inFlight }
      let append = messages.first { $0.link == link && [.append, .snapshot].contains($0.message.kind) }
      guard let next = append ?? messages.first(where: { $0.link == link.reversed && $0.message.kind == .appendResponse }) else { break }
      rehearsal.apply(.deliver(next.number))
      rehearsal.finishWrites(of: node)
    }
    note(ifMissingAt: node, "no append that \(nodeName(node)) accepts is on its way")
  }

  private mutating func note(ifMissingAt node: NodeID, _ problem: String) {
    if !holdsValue(node) { problems.append(problem) }
  }
}
