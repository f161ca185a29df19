import Raft

/// Elections where more than one request and grant count: where disks are slow these outlive the life that asked for them.
extension ClusterModel where Grain == MacroSteps {
  func addLives(_ node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]) {
    if summary.role != .leader && summary.isVoter(node) {
      for term in 1...Int(state.termLast) where term > max(summary.term, 1) && NodeID(Int(state.owners[term]) + 1) == node {
        steps.add(.campaignAgain(node, term: term))
      }
    }
    addAnswers(to: node, summary, state, &steps)
    if summary.role == .candidate { addWins(byAnyOf: node, summary, state, &steps) }
  }

  private func addAnswers(to node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]) {
    for (ago, request) in requests(of: node, state).enumerated() {
      for column in 0..<bounds.nodeCount where NodeID(column + 1) != node && summary.isVoter(NodeID(column + 1)) {
        let voter = table[state.nodes[column]]
        let term = Int(request.term.value)
        // Who has voted for a life of the candidate answers the others as well.
        if voter.term < term || (voter.term == term && (voter.vote == noNode || voter.vote == node)) {
          steps.add(.answer(NodeID(column + 1), candidate: node, ago: ago))
        }
      }
    }
  }

  /// Every set of granters that is just large enough, with each of their grants. Without its own vote a candidate may hear from more on the
  /// fast track, where it has to wait for that (rule R10).
  private func addWins(
    byAnyOf node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]
  ) {
    for voters in winningSets(node, summary, state, hearsMore: !summary.hasOwnVote && !bounds.isClassic) {
      addWins(node, voters, ago: 0, position: 0, state, summary.term, &steps)
    }
  }

  private func addWins(
    _ node: NodeID, _ voters: [NodeID], ago: Int, position: Int, _ state: SystemState, _ term: Int, _ steps: inout [ScheduleStep]
  ) {
    if position == voters.count { return steps.add(.win(node, grants: voters, ago: ago)) }
    for number in 0..<min(state.grants(of: voters[position], inTerm: term).count, 4) {
      addWins(node, voters, ago: ago | number << (position * 2), position: position + 1, state, term, &steps)
    }
  }
}

/// Nodes that lose some of what they wrote, and with it the memory of having campaigned.
extension ClusterModel where Grain == MacroSteps {
  /// A node campaigns in the term in which an earlier life of its did, which it has forgotten.
  mutating func campaignAgain(_ node: NodeID, _ term: Int, _ state: inout SystemState) {
    guard term <= Int(state.termLast), Int(state.owners[term]) == Int(node) - 1 else { return }
    state.origins[term] = UInt8(summary(state, Int(node) - 1).lastIndex)
    apply(.campaign(term: term), to: node, &state)
  }

  /// Keeps a request for votes, if it is that of its term's candidate: who is on its way to a higher term passes terms of others.
  mutating func keepRequest(_ message: Message, _ state: inout SystemState) {
    guard state.owners[Int(message.term.value)] == UInt8(message.from.value) - 1, message.term > 1 else { return }
    var request = message
    // It goes to all voters alike.
    request.to = noNode
    let id = table.intern(request)
    if !state.inFlight.contains(id) { state.inFlight.append(id) }
  }

  /// The requests of a node, the last one first.
  func requests(of candidate: NodeID, _ state: SystemState) -> [Message] {
    state.inFlight.reversed().map { table.message($0) }.filter { $0.from == candidate }
  }

  mutating func answerAny(_ voter: NodeID, _ candidate: NodeID, ago: Int, _ state: inout SystemState) {
    let requests = requests(of: candidate, state)
    if requests.indices.contains(ago) { apply(.message(table.intern(requests[ago])), to: voter, &state) }
  }

  /// The grants that a step names.
  func grants(_ voters: [NodeID], ago: Int, inTerm term: Int, _ state: SystemState) -> [MessageID] {
    voters.indices.compactMap { position in
      let grants = state.grants(of: voters[position], inTerm: term)
      let number = ago >> (position * 2) & 3
      return grants.indices.contains(number) ? grants[number].message : nil
    }
  }

  /// The terms whose candidate has forgotten that it campaigned, or may forget it, and may do so again, as bits.
  func forgettableTerms(_ state: SystemState) -> UInt8 {
    guard bounds.hasSlowDisks, state.termLast > 1 else { return 0 }
    return (2...Int(state.termLast)).reduce(0) { terms, term in
      table[state.nodes[Int(state.owners[term])]].durableTerm < term ? terms | 1 << UInt8(term) : terms
    }
  }

  /// Adds to each node's fingerprint what its earlier lives asked for, and which terms it may campaign in again. Terms tell the requests apart.
  func addLives(_ columns: UnsafeMutableBufferPointer<Fingerprint>, _ state: SystemState) {
    for id in state.inFlight {
      let message = table.message(id)
      var fingerprint = Fingerprint(21)
      for number in [message.term.value, message.logTerm.value, message.index] { fingerprint.combine(number) }
      columns[Int(message.from) - 1].add(fingerprint)
    }
    let terms = forgettableTerms(state)
    for term in 1...Int(state.termLast) where terms >> UInt8(term) & 1 == 1 {
      var fingerprint = Fingerprint(22)
      fingerprint.combine(UInt64(term))
      columns[Int(state.owners[term])].add(fingerprint)
    }
  }
}
