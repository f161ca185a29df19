import Raft

extension SingleMessages {
  static func normalize(_ state: inout SystemState, _ model: ClusterModel<SingleMessages>) {
    let nodes = state.nodes
    var termMin = UInt8.max
    for column in 0..<model.bounds.nodeCount { termMin = min(termMin, UInt8(model.table[nodes[column]].termAfterCrash)) }
    for term in 1...Int(state.termLast) where term < Int(termMin) { state.logs[term] = 0 }
    // Reset `committedTerms[index]` to 0 if it is lower than every node's term. This is safe because the value is only compared with the
    // terms of future leaders, and those terms are all higher.
    for index in 1...ExplorationBounds.numberMax where state.committedTerms[index] < termMin { state.committedTerms[index] = 0 }
    state.inFlight.removeAll {
      let message = model.table.envelope($0)
      return isIgnored(message, model.table[nodes[Int(message.to) - 1]], model.broken)
    }
  }

  /// Whether the receiver will ignore the message, both now and in every future state.
  private static func isIgnored(_ message: Envelope, _ receiver: NodeSummary, _ broken: BrokenRules) -> Bool {
    let term = Int(message.term.value)
    if broken.acceptsOlderTerm(of: .fastVote) && message.kind == .fastVote { return false }
    // Rule E8: a message of any term can raise the commit index, which a slow disk can lose again.
    let commitAfterCrash: Int = receiver.isDiskSlow ? 1 : receiver.commit
    if Int(message.sharedCommit) > commitAfterCrash { return false }
    if term != receiver.term { return term < receiver.termAfterCrash }
    // The receiver's term is not durable yet, so a crash could revert it.
    if term > receiver.termAfterCrash { return false }
    switch message.kind {
    // A leader that has stepped down never leads the same term again.
    case .appendResponse, .heartbeatResponse, .fastVote: return receiver.role != .leader
    // Only a candidate counts votes. After it wins, it ignores further votes and the self-approved entries that they report (rule R10).
    case .voteResponse: return receiver.role != .candidate
    default: return false
    }
  }
}
