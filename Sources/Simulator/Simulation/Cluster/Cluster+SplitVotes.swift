import Raft

extension Cluster {
  /// Tallies the votes for a candidate in a term, separately for each half of a joint configuration. A voter counts as a rejection if it
  /// voted for another node or has moved to a higher term.
  package func votes(for candidate: NodeID, in term: Term, ignoring fresh: [NodeID] = []) -> QuorumCount? {
    votes(for: candidate, in: term, ignoring: fresh, hardStates)
  }

  /// The term and vote of each node, in the order of `nodes`.
  private var hardStates: [HardState] {
    nodes.indices.map { position in
      // For a running node, read only the term and vote, because reading the full hard state would copy the node.
      guard let raft = nodes[position].raft else { return disk(at: position).hardState }
      return HardState(term: raft.replica.term, vote: raft.replica.vote.ifAny)
    }
  }

  private func votes(for candidate: NodeID, in term: Term, ignoring fresh: [NodeID], _ states: [HardState]) -> QuorumCount? {
    let core = running(candidate) ?? nodes.lazy.compactMap { $0.raft }.first
    return core?.replica.count { voter in
      guard let position = position(of: voter), !fresh.contains(voter) else { return nil }
      let state = states[position]
      if state.term < term || state.term == term && state.vote == nil { return nil }
      return state.term == term && state.vote == candidate
    }
  }

  /// Records a split vote if the votes cast in this event made the term unwinnable.
  mutating func noteSplitVote() {
    // Skip split vote detection if a protocol rule is disabled, because the usual vote count then does not predict who can win.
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
    guard term > leaderTermLast, !isWinnable(term, ignoring: []), isWinnable(term, ignoring: fresh) else { return }
    let shares = nodes.compactMap { node -> SplitVote.Share? in
      guard let count = votes(for: node.id, in: term), !count.agreeing.isEmpty else { return nil }
      return SplitVote.Share(candidate: node.id, count: count)
    }
    draft.add(.voteSplit(SplitVote(term: term, shares: shares)))
  }

  private func isWinnable(_ term: Term, ignoring fresh: [NodeID]) -> Bool {
    let states = hardStates
    func canWin(_ position: Int) -> Bool { votes(for: nodes[position].id, in: term, ignoring: fresh, states)?.isOutOfReach == false }
    // Start with a node that voted for itself. Such a node can usually still win, in which case the other nodes need not be checked.
    let first = nodes.indices.first { states[$0].term == term && states[$0].vote == nodes[$0].id }
    return first.map(canWin) == true || nodes.indices.contains(where: canWin)
  }
}
