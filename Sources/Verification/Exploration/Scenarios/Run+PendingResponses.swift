import Raft
import Runs
import Simulation

extension Run {
  /// Delivers each pending vote and acknowledgement whose recipient is still the leader of the message's term, as a macro step does.
  ///
  /// - Returns: Whether any message was delivered.
  @discardableResult
  mutating func deliverPendingResponses(nodeCount: Int) -> Bool {
    var isAny = false
    while let next = cluster.network.messages.first(where: { isPendingResponse($0, nodeCount) }) {
      apply(.deliver(next.number))
      isAny = true
    }
    return isAny
  }

  private func isPendingResponse(_ item: InFlightMessage, _ nodeCount: Int) -> Bool {
    cluster.network.linkStatus(of: item) == .inFlight && isImmediateResponse(item.message, nodeCount)
  }

  /// Whether a macro step would deliver the message as soon as it is sent.
  func isImmediateResponse(_ message: Message, _ nodeCount: Int) -> Bool {
    guard message.from <= NodeID(nodeCount), message.to <= NodeID(nodeCount) else { return false }
    guard let leader = cluster.node(message.to)?.raft?.replica, leader.role == .leader else { return false }
    switch message.kind {
    case .appendResponse: return leader.term == message.term
    case .fastVote: return !message.reject && (leader.term == message.term || leader.broken.acceptsOlderTerm(of: .fastVote))
    default: return false
    }
  }
}
