import Raft

extension ClusterModel where Steps == MacroSteps {
  /// Discards data that can no longer have any effect, so that equivalent states compare equal.
  func normalize(_ state: inout SystemState) {
    state.electing = electingTerms(state)
    for term in 1...Int(state.termLast) {
      let isElecting = state.electing >> UInt8(term) & 1 == 1
      if !isElecting { state.requests[term] = 0 }
      let isWitnessed: Bool = state.testimonies.contains { Int($0.term) == term }
      if state.logs[term] != 0 && !isWitnessed && !hasReceiver(term, state) {
        state.logs[term] = 0
        state.commits[term] = 0
        state.fasts[term] = 0
      }
      if !isElecting && state.logs[term] == 0 { state.origins[term] = 0 }
    }
    if !state.inFlight.isEmpty {
      let electing = state.electing
      state.inFlight.removeAll { electing >> table.envelope($0).term.value & 1 == 0 }
    }
    if !state.grants.isEmpty { state.grants.removeAll { state.electing >> $0.term & 1 == 0 } }
    for index in 1...ExplorationBounds.numberMax where state.committedTerms[index] > 0 {
      state.committedTerms[index] = Self.relevant(state.committedTerms[index], state.electing)
    }
  }

  /// Returns a bitmask of the terms whose candidate can still win. A candidate has lost if it lacks a quorum and every voter has either
  /// answered or moved to a later term.
  private func electingTerms(_ state: SystemState) -> UInt8 {
    var terms = forgettableTerms(state)
    for column in 0..<bounds.nodeCount {
      let candidate = table[state.nodes[column]]
      guard candidate.role == .candidate else { continue }
      if wins(NodeID(column + 1), candidate, with: state.granters(inTerm: candidate.term))
        || canAnyVoterAnswer(candidate, column, state)
      {
        terms |= 1 << UInt8(candidate.term)
      }
    }
    return terms
  }

  private func canAnyVoterAnswer(_ candidate: NodeSummary, _ column: Int, _ state: SystemState) -> Bool {
    for other in 0..<bounds.nodeCount where other != column && candidate.isVoter(NodeID(other + 1)) {
      if table[state.nodes[other]].mayAnswer(inTerm: candidate.term) { return true }
    }
    return false
  }

  /// Whether any node can still accept entries from the leader of `term`.
  private func hasReceiver(_ term: Int, _ state: SystemState) -> Bool {
    for column in 0..<bounds.nodeCount where column != Int(state.owners[term]) {
      if table[state.nodes[column]].termAfterCrash <= term { return true }
    }
    return false
  }

  /// Rounds `committedTerm` down to the nearest term whose election can still be won, or to 0 if there is none. The term in which a value
  /// was committed is only ever compared with the terms of future leaders, so states that round to the same term are equivalent.
  private static func relevant(_ committedTerm: UInt8, _ electing: UInt8) -> UInt8 {
    var term = committedTerm
    while term > 0 && electing >> term & 1 == 0 { term -= 1 }
    return term
  }
}
