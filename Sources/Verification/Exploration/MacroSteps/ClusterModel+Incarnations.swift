import Raft

/// Election steps for searches with slow disks. A candidate can crash, forget its term and campaign in it again, so one term can have
/// several vote requests and several granted votes per voter.
extension ClusterModel where Steps == MacroSteps {
  func addIncarnations(_ node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]) {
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
        // A voter that has already voted for this candidate still responds to the request. It does not matter whether the candidate sent
        // the request before or after restarting.
        if voter.term < term || (voter.term == term && (voter.vote == noNode || voter.vote == node)) {
          steps.add(.answer(NodeID(column + 1), candidate: node, ago: ago))
        }
      }
    }
  }

  /// Adds a `win` step for every minimal set of nodes whose votes elect the candidate. If a voter has granted its vote several times, adds
  /// one step for each of its responses.
  ///
  /// On the fast track, a candidate cannot win until its own vote is durable (rule R10), and it keeps collecting votes in the meantime. For
  /// a candidate that is still waiting for its own vote, this method therefore adds steps for non-minimal sets too.
  private func addWins(
    byAnyOf node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]
  ) {
    for voters in winningSets(node, summary, state, collectsBeyondQuorum: !summary.hasOwnVote && !bounds.isClassic) {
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

/// Handles nodes that lose unpersisted writes in a crash and so forget that they campaigned.
extension ClusterModel where Steps == MacroSteps {
  /// Makes a restarted node campaign in the same term as before its crash.
  mutating func campaignAgain(_ node: NodeID, _ term: Int, _ state: inout SystemState) {
    guard term <= Int(state.termLast), Int(state.owners[term]) == Int(node) - 1 else { return }
    state.origins[term] = UInt8(summary(state, Int(node) - 1).lastIndex)
    apply(.campaign(term: term), to: node, &state)
  }

  /// Stores a vote request if the sender is the candidate that `state.owners` records for the request's term. Other nodes campaign in that
  /// term only in order to reach a higher term, so their requests are discarded.
  mutating func storeVoteRequest(_ message: Message, _ state: inout SystemState) {
    guard state.owners[Int(message.term.value)] == UInt8(message.from.value) - 1, message.term > 1 else { return }
    var request = message
    // Every voter gets the same request, so store it once.
    request.to = noNode
    let id = table.intern(request)
    if !state.inFlight.contains(id) { state.inFlight.append(id) }
  }

  /// Returns a candidate's vote requests, newest first.
  func requests(of candidate: NodeID, _ state: SystemState) -> [Message] {
    state.inFlight.reversed().map { table.message($0) }.filter { $0.from == candidate }
  }

  mutating func answerAny(_ voter: NodeID, _ candidate: NodeID, ago: Int, _ state: inout SystemState) {
    let requests = requests(of: candidate, state)
    if requests.indices.contains(ago) { apply(.message(table.intern(requests[ago])), to: voter, &state) }
  }

  /// Returns the vote responses that a `win` step delivers. A voter may have granted its vote several times in `term`, so `ago` holds two
  /// bits per voter to select one of those responses. A value of 0 selects the newest.
  func grants(_ voters: [NodeID], ago: Int, inTerm term: Int, _ state: SystemState) -> [MessageID] {
    voters.indices.compactMap { position in
      let grants = state.grants(of: voters[position], inTerm: term)
      let number = ago >> (position * 2) & 3
      return grants.indices.contains(number) ? grants[number].message : nil
    }
  }

  /// Returns a bitmask of the terms in which a node has campaigned without having persisted the term yet. After a crash, the node could
  /// campaign in the same term again.
  func forgettableTerms(_ state: SystemState) -> UInt8 {
    guard bounds.hasSlowDisks, state.termLast > 1 else { return 0 }
    var terms: UInt8 = 0
    for term in 2..<Int(state.termLast) + 1 where summary(state, Int(state.owners[term])).durableTerm < term {
      terms |= 1 << UInt8(term)
    }
    return terms
  }

  /// Adds two things to each node's fingerprint: the node's outstanding vote requests, identified by term, and the terms in which the node
  /// has campaigned but that it has not persisted yet. After a crash, the node could campaign in those terms again.
  func addIncarnations(_ columns: UnsafeMutableBufferPointer<Fingerprint>, _ state: SystemState) {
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
