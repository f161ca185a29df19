import Raft

extension Cluster {
  /// The term and vote of each node, in the order of `nodes`.
  private var hardStates: [HardState] {
    nodes.indices.map { position in
      // For a running node, read only the term and vote, because reading the full hard state would copy the node.
      guard let raft = nodes[position].raft else { return disk(at: position).hardState }
      return HardState(term: raft.replica.term, vote: raft.replica.vote.ifAny)
    }
  }

  /// Tallies the votes for a candidate in the highest term. An absent voter counts against it.
  private func votes(for candidate: NodeID, in term: Term, _ states: [HardState], without absent: [NodeID]) -> QuorumCount? {
    let core = running(candidate) ?? nodes.lazy.compactMap { $0.raft }.first
    return core?.replica.count { voter in
      if let position = position(of: voter), states[position].term == term, let vote = states[position].vote { return vote == candidate }
      return absent.contains(voter) ? false : nil
    }
  }

  /// Records a split vote once no candidate can win the highest term with the voters that the candidates can reach.
  mutating func noteSplitVote() {
    // With a broken rule, the usual count does not predict who can win.
    guard settings.recordsDecisions, settings.mutants.isEmpty, draft.facts.contains(where: { $0.maySplitVote }) else { return }
    let states = hardStates
    guard let term = states.map({ $0.term }).max(), term > max(leaderTermLast, splitTermLast) else { return }
    let ids = nodes.map { $0.id }
    func isWinnable(without absent: [NodeID]) -> Bool {
      ids.contains { votes(for: $0, in: term, states, without: absent)?.isOutOfReach == false }
    }
    let shares = ids.compactMap { id -> SplitVote.Share? in
      guard let count = votes(for: id, in: term, states, without: []), !count.agreeing.isEmpty else { return nil }
      return SplitVote.Share(candidate: id, count: count)
    }
    guard shares.count > 1 else { return }
    var split = SplitVote(term: term, shares: shares)
    if isWinnable(without: []) {
      // Without a quorum in reach, a lone candidate would fail too.
      let hopefuls = shares.map { $0.candidate }.filter { node($0).map(reachesQuorum) == true }
      let present = hopefuls.flatMap(reach)
      let count = shares[0].count
      let voters = Set(count.incoming.voters + (count.outgoing?.voters ?? []))
      split.absentVoters = voters.subtracting(count.agreeing + count.opposing + present).sorted()
      if hopefuls.isEmpty || isWinnable(without: split.absentVoters) { return }
    }
    splitTermLast = term
    draft.add(.voteSplit(split))
  }
}

extension Fact {
  fileprivate var maySplitVote: Bool {
    switch self {
    case .decision(_, .voteGranted(_, _, preVote: false, _, _, _)), .decision(_, .campaignStarted(_, preVote: false, _)): true
    case .crashed, .linksCut: true
    default: false
    }
  }
}
