import Raft

extension Cluster {
  /// Who could vote for a candidate in a term, half by half: agreeing are those who have, opposing those who have voted for another, or have
  /// seen a higher term.
  package func votes(for candidate: NodeID, in term: Term, ignoring fresh: [NodeID] = []) -> QuorumCount? {
    votes(for: candidate, in: term, ignoring: fresh, hardStates)
  }

  /// Of each node, by position.
  private var hardStates: [HardState] { nodes.map { $0.raft?.basicStatus.hardState ?? $0.disk.hardState } }

  private func votes(for candidate: NodeID, in term: Term, ignoring fresh: [NodeID], _ states: [HardState]) -> QuorumCount? {
    let core = running(candidate) ?? nodes.lazy.compactMap(\.raft).first
    return core?.replica.count { voter in
      guard let position = position(of: voter), !fresh.contains(voter) else { return nil }
      let state = states[position]
      if state.term < term || state.term == term && state.vote == nil { return nil }
      return state.term == term && state.vote == candidate
    }
  }

  /// Notes that the votes which were given in this event leave a term without a winner.
  mutating func noteSplitVote() {
    // With a rule switched off nobody knows who may win.
    guard settings.recordsDecisions, settings.mutants.isEmpty else { return }
    var term: Term = 0
    var fresh: [NodeID] = []
    for case .decision(let node, let decision) in draft.facts {
      switch decision {
      case .voteGranted(_, let voted, preVote: false, _, _, _), .campaignStarted(let voted, preVote: false, _):
        if voted > term { fresh = [] }
        if voted >= term { fresh.append(node) }
        term = max(term, voted)
      default: break
      }
    }
    guard term > leaderTermLast, !canAnybodyWin(term, ignoring: []), canAnybodyWin(term, ignoring: fresh) else { return }
    let shares = nodes.compactMap { node -> SplitVote.Share? in
      guard let count = votes(for: node.id, in: term), !count.agreeing.isEmpty else { return nil }
      return SplitVote.Share(candidate: node.id, count: count)
    }
    draft.add(.voteSplit(SplitVote(term: term, shares: shares)))
  }

  private func canAnybodyWin(_ term: Term, ignoring fresh: [NodeID]) -> Bool {
    let states = hardStates
    return nodes.indices.contains { votes(for: nodes[$0].id, in: term, ignoring: fresh, states)?.isOutOfReach == false }
  }
}
