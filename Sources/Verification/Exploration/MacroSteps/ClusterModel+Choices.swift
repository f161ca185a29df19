import Raft
import Simulation

/// Executes the steps that are specific to the macro-step search.
extension ClusterModel where Steps == MacroSteps {
  /// Routes a sent message. Acknowledgements and fast votes reach the leader immediately. Election messages are stored for a later step.
  mutating func route(_ id: MessageID, _ state: inout SystemState) {
    let message = table.envelope(id)
    switch message.kind {
    case .voteResponse: if bounds.keepsRequests { state.addAnotherGrant(message, id) } else { state.addGrant(message, id) }
    case .vote:
      if bounds.keepsRequests { return storeVoteRequest(table.message(id), &state) }
      // A node campaigns repeatedly until it reaches an unused term. Ignore the vote requests that it sends for the intermediate terms.
      if message.term == Term(state.termLast) { state.requests[Int(message.term.value)] = id + 1 }
    case .appendResponse:
      checkAcknowledgement(message, state)
      deliverToLeader(message, id, &state)
    case .fastVote:
      if broken.acceptsOlderTerm(of: .fastVote) { state.addVote(id) }
      deliverToLeader(message, id, &state)
    default: break
    }
  }

  private mutating func deliverToLeader(_ message: Envelope, _ id: MessageID, _ state: inout SystemState) {
    let leader = summary(state, Int(message.to) - 1)
    guard leader.role == .leader, leader.term == Int(message.term.value) || broken.acceptsOlderTerm(of: .fastVote) else { return }
    apply(.message(id), to: message.to, &state)
  }

  mutating func campaign(_ node: NodeID, _ state: inout SystemState) {
    let term = Int(state.termLast) + 1
    state.termLast = UInt8(term)
    state.owners[term] = UInt8(node.value - 1)
    state.origins[term] = UInt8(summary(state, Int(node) - 1).lastIndex)
    apply(.campaign(term: term), to: node, &state)
  }

  mutating func answer(_ voter: NodeID, _ candidate: NodeID, _ ago: Int, _ state: inout SystemState) {
    if bounds.keepsRequests { return answerAny(voter, candidate, ago: ago, &state) }
    let request = state.requests[summary(state, Int(candidate) - 1).term]
    guard request > 0 else { return }
    apply(.message(request - 1), to: voter, &state)
  }

  mutating func win(_ node: NodeID, _ voters: [NodeID], _ ago: Int, _ state: inout SystemState) {
    let grants = grants(voters, ago: ago, inTerm: summary(state, Int(node) - 1).term, state)
    guard grants.count == voters.count else { return }
    apply(.grants(grants), to: node, &state)
    guard broken.acceptsOlderTerm(of: .fastVote) else { return }
    for vote in state.votes where table.envelope(vote).to == node { deliverToLeader(table.envelope(vote), vote, &state) }
  }

  mutating func replicate(_ term: Int, _ behind: Int, _ through: Int, _ node: NodeID, _ state: inout SystemState) {
    guard state.logs[term] > 0 else { return }
    // Send the leader's commit indexes even if they exceed `through`. The receiver must clamp them to the last entry in the message.
    apply(
      .entries(
        state.logs[term] - 1, term: term, from: NodeID(Int(state.owners[term]) + 1), behind: behind, through: through,
        commit: Int(state.commits[term]), fast: Int(state.fasts[term])), to: node, &state)
  }

  mutating func sendSnapshot(_ from: NodeID, _ node: NodeID, _ state: inout SystemState) {
    let leader = summary(state, Int(from) - 1)
    var message = Message(kind: .snapshot, to: node, from: from, term: Term(leader.term), fastPath: !bounds.isClassic)
    message.acceptsVotesByID = bounds.options.including(broken)[.votesByID]
    message.snapshot = table.states[Int(state.nodes[Int(from) - 1])].raft.storage.snapshot()
    apply(.message(table.intern(message)), to: node, &state)
  }
}
