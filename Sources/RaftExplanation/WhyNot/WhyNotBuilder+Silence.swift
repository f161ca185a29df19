import Raft
import RaftSimulation

/// Why a receiver has not heard of a node. What is on its way already arrives, whatever has become of its sender since.
extension WhyNotBuilder {
  /// The same of a vote that was asked for.
  ///
  /// - Parameters:
  ///   - kinds: the kinds of message that carry the node's answer.
  ///   - requests: the kinds that ask for it.
  ///   - reason: why the node would say nothing, though it is up and connected.
  func silence(
    of node: NodeID, to receiver: NodeID, carried kinds: [MessageKind], asked requests: [MessageKind], reason: String?
  ) -> String {
    let term = cluster.running(receiver)?.replica.term ?? 0
    let answer = cluster.network.messages.first {
      kinds.contains($0.message.kind) && $0.link == Link(from: node, to: receiver) && $0.message.term >= term
    }
    if let arrival = answer.flatMap(arrival) { return arrival }
    let isSilent = cluster.node(node)?.isAlive == true ? reason : nil
    return isSilent ?? obstruction(of: node, to: receiver) ?? waitingWrites(of: node) ?? stalledDisk(of: node)
      ?? blockage(between: node, and: receiver, of: kinds + requests) ?? Self.silence
  }

  /// The same where it is known what would help.
  ///
  /// - Parameters:
  ///   - steps: what would help, the most helpful first.
  ///   - kinds: the kinds of message that carry the matter.
  ///   - concerns: whether a message is about the matter. Much else may be on its way between the two.
  func silence(
    of node: NodeID, to receiver: NodeID, endedBy steps: [WhyNot.Step], through kinds: [MessageKind], concerns: (Message) -> Bool
  ) -> String {
    let helpful = steps.filter { $0.message != nil && $0.speaks(for: node, to: receiver) }
    if let item = helpful.first(where: { $0.link.from == node })?.message.flatMap(cluster.network.message) { return travels(item) }
    let term = cluster.running(receiver)?.replica.term ?? 0
    let answer = cluster.network.messages.first {
      concerns($0.message) && $0.link == Link(from: node, to: receiver) && $0.message.term >= term
        && cluster.network.passage(of: $0) != .inFlight
    }
    if let answer, let arrival = arrival(of: answer) { return arrival }
    if let obstruction = obstruction(of: node, to: receiver) { return obstruction }
    if let item = helpful.first?.message.flatMap(cluster.network.message) { return travels(item) }
    if let writes = waitingWrites(of: node) ?? stalledDisk(of: node) { return writes }
    if let blockage = blockage(between: node, and: receiver, of: kinds) { return blockage }
    let other = cluster.network.messages.first { item in
      concerns(item.message) && item.link.joins(node, receiver) && cluster.network.passage(of: item) == .inFlight
    }
    return other.map { travels($0) + (futility(of: $0.message) ?? ", and is not enough by itself") } ?? Self.silence
  }

  /// The kinds of message by which a leader's log gets to others.
  static let replicating: [MessageKind] = [.append, .appendResponse, .snapshot]

  private static let silence = "nothing of it is on its way"

  /// That a node's answer is on its way, or what keeps it from arriving; nil where the whole link is cut, which is said of the node.
  private func arrival(of answer: InFlightMessage) -> String? {
    if cluster.network.passage(of: answer) == .inFlight { return travels(answer) + (answer.message.reject ? ", and refuses" : "") }
    if cluster.network.isCut(answer.link), cluster.node(answer.sender)?.isAlive == true { return nil }
    return "has answered, but \(answer.number) \(answer.message.kind) \(answer.link) cannot arrive, \(hindrance(of: answer))"
  }

  /// Why a message will come to nothing when it arrives: its receiver has seen a higher term.
  private func futility(of message: Message) -> String? {
    guard let term = cluster.running(message.to)?.replica.term, message.term > 0, message.term < term else { return nil }
    return ", but counts for nothing: it is of term \(message.term), and \(nodeName(message.to)) is in term \(term)"
  }

  /// Whether a message between two nodes of one of these kinds is on its way and can arrive.
  func isUnderWay(between one: NodeID, and other: NodeID, of kinds: [MessageKind]) -> Bool {
    cluster.network.messages.contains {
      kinds.contains($0.message.kind) && $0.link.joins(one, other) && cluster.network.passage(of: $0) == .inFlight
    }
  }

  func travels(_ item: InFlightMessage) -> String {
    "\(item.number) \(item.message.kind) \(item.link) is on its way" + (item.isHeld ? ", held back" : "")
  }
}
