import Raft

extension SingleMessages {
  static func normalize(_ state: inout SystemState, _ model: ClusterModel<SingleMessages>) {
    let nodes = state.nodes
    var termMin = UInt8.max
    for column in 0..<model.bounds.nodeCount { termMin = min(termMin, UInt8(model.table[nodes[column]].termAfterCrash)) }
    for term in 1...Int(state.termLast) where term < Int(termMin) { state.logs[term] = 0 }
    // Whether a value was committed in an earlier term is asked of new leaders only, and nobody can win in a term that all have left.
    for index in 1...ExplorationBounds.numberMax where state.committedTerms[index] < termMin { state.committedTerms[index] = 0 }
    state.inFlight.removeAll {
      let message = model.table.envelope($0)
      return isIgnored(message, model.table[nodes[Int(message.to) - 1]], model.broken)
    }
  }

  /// Whether its receiver ignores the message now and for ever.
  private static func isIgnored(_ message: Envelope, _ receiver: NodeSummary, _ broken: BrokenRules) -> Bool {
    let term = Int(message.term.value)
    if broken.hearsOlderTerm(of: .fastVote) && message.kind == .fastVote { return false }
    if term != receiver.term { return term < receiver.termAfterCrash }
    // Its memory may be lost, and the term with it.
    if term > receiver.termAfterCrash { return false }
    switch message.kind {
    // Whoever led the term and does not any more will not again.
    case .appendResponse, .heartbeatResponse, .fastVote: return receiver.role != .leader
    // Grants are fixed at the moment of winning (rule R10).
    case .voteResponse: return receiver.role != .candidate
    default: return false
    }
  }
}
