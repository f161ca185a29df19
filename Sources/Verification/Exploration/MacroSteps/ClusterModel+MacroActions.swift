import Raft

/// Lists the steps that are specific to the macro-step search.
extension ClusterModel where Steps == MacroSteps {
  /// Adds the steps that the node can take as a leader or in an election.
  func addLeadership(_ node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]) {
    if summary.role == .leader {
      if !bounds.isClassic { steps.add(.decide(node)) }
      addAppends(node, summary, state, &steps)
      addSnapshots(node, summary, state, &steps)
      addChange(node, summary, &steps)
      if bounds.hasReads { steps.add(.read(node)) }
    } else if Int(state.termLast) < bounds.termMax && summary.isVoter(node) {
      steps.add(.campaign(node))
    }
    if bounds.keepsRequests { return addIncarnations(node, summary, state, &steps) }
    if summary.role == .candidate {
      addAnswers(node, summary, state, &steps)
      for voters in winningSets(node, summary, state) { steps.add(.win(node, grants: voters)) }
    }
  }

  /// Whether the candidate has a quorum with the votes of the nodes in the `granters` bitmask, plus its own vote if that is durable.
  func wins(_ node: NodeID, _ candidate: NodeSummary, with granters: UInt8) -> Bool {
    let granters = granters | (candidate.hasOwnVote ? 1 << node.value : 0)
    func agrees(_ half: UInt8) -> Bool {
      let count = half.nonzeroBitCount
      let needed = QuorumSize.classic(voters: count, broken: broken)
      return (granters & half).nonzeroBitCount >= needed
    }
    return agrees(candidate.incomingBits) && (candidate.outgoingBits == 0 || agrees(candidate.outgoingBits))
  }

  /// Returns every minimal set of nodes whose votes elect the candidate. Larger sets are normally omitted, because the candidate would win
  /// before all of their votes arrived.
  ///
  /// - Parameter collectsBeyondQuorum: Whether the candidate keeps collecting votes after it has a quorum. If so, larger sets are included.
  func winningSets(_ node: NodeID, _ candidate: NodeSummary, _ state: SystemState, collectsBeyondQuorum: Bool = false) -> [[NodeID]] {
    let granters = state.granters(inTerm: candidate.term)
    guard wins(node, candidate, with: granters), !wins(node, candidate, with: 0) else { return [] }
    return (1...granters).compactMap { bits in
      guard bits & ~granters == 0, wins(node, candidate, with: bits) else { return nil }
      let voters = (1...NodeID(bounds.nodeCount)).filter { bits >> $0.value & 1 == 1 }
      return collectsBeyondQuorum || voters.contains { !wins(node, candidate, with: bits & ~(1 << $0.value)) } ? voters : nil
    }
  }

  private func addChange(_ node: NodeID, _ summary: NodeSummary, _ steps: inout [ScheduleStep]) {
    guard summary.stage != .after, summary.lastIndex < bounds.userIndexMax else { return }
    let appliedCount = summary.stage == .joint ? 1 : 0
    if table.log(summary.log).entries.count(where: { $0.kind.isConfChange }) <= appliedCount { steps.add(.change(leader: node)) }
  }

  private func addSnapshots(_ node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]) {
    guard summary.firstIndex > 1 else { return }
    for column in 0..<bounds.nodeCount where NodeID(column + 1) != node {
      let other = table[state.nodes[column]]
      if other.term <= summary.term && other.commit < summary.snapshotIndex {
        steps.add(.snapshot(from: node, to: NodeID(column + 1)))
      }
    }
  }

  private func addAnswers(_ node: NodeID, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]) {
    for column in 0..<bounds.nodeCount where NodeID(column + 1) != node {
      let voter = table[state.nodes[column]]
      guard summary.isVoter(NodeID(column + 1)) else { continue }
      if voter.term < summary.term || (voter.term == summary.term && voter.vote == noNode) {
        steps.add(.answer(NodeID(column + 1), candidate: node))
      }
    }
  }

  func addReplications(
    _ column: Int, _ summary: NodeSummary, _ state: SystemState, _ steps: inout [ScheduleStep]
  ) {
    let node = NodeID(column + 1)
    guard summary.term <= Int(state.termLast) else { return }
    for term in summary.term...Int(state.termLast) where state.logs[term] > 0 && Int(state.owners[term]) != column {
      let log = table.logs[Int(state.logs[term]) - 1]
      let behind = max(summary.commit, log.first - 1)
      guard behind <= log.last else { continue }
      // Start with an empty append, which tells the follower who the leader is and how far their logs match. Add this step even if the
      // follower already knows the leader. If a node may not cast fast votes, its fingerprint omits its leader, so this state may share a
      // fingerprint with a state in which the follower does not know the leader yet.
      var through = behind
      while through <= log.last {
        steps.add(.replicate(term: term, behind: behind, through: through, to: node))
        through += 1
      }
      // A new leader first probes a follower at the last log index that the leader had when it campaigned. That index may be below the
      // follower's commit index.
      let origin = Int(state.origins[term])
      guard origin < behind, origin >= log.first - 1 else { continue }
      for through in (broken.isEmpty ? log.last : origin + 1)...log.last {
        steps.add(.replicate(term: term, behind: origin, through: through, to: node))
      }
    }
  }
}
