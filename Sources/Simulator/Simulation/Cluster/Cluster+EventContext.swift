import Raft

extension Cluster {
  /// Records the cluster's state before the current event, which is later used to explain the event.
  mutating func captureContextBefore() {
    guard settings.recordsDecisions else { return }
    for position in nodes.indices {
      let id = nodes[position].id
      let now = EventContext.NodeState(node: id, summary: nodes[position].isAlive ? nodes[position].observed.summary : nil)
      if position == summaries.count { summaries.append(now) } else if summaries[position] != now { summaries[position] = now }
      if nodes[position].isDiskLying { draft.context.lyingDisks.append(id) }
    }
    draft.context.summaries = summaries
    draft.context.newestLeader = newestLeader
  }

  /// Records the cluster's state after the current event, which is later used to explain the event.
  mutating func captureContextAfter() {
    guard settings.recordsDecisions else { return }
    if nodes.indices.contains(where: { nodes[$0].isDiskLying }) { draft.context.lies = lies }
    for position in nodes.indices {
      if let backlog = backlog(at: position) { draft.context.backlogs[nodes[position].id] = backlog }
    }
    guard settings.fastPath else { return }
    for case .decision(let node, .fastVoteCounted(let index, _, _, _, _, _)) in draft.facts {
      guard let position = position(of: node), let counted = inspect(position, { CountedIndex(index, at: $0.replica) }) ?? nil else {
        continue
      }
      if !draft.context.counted.contains(counted) { draft.context.counted.append(counted) }
    }
  }

  private func backlog(at position: Int) -> Backlog? {
    let applied = nodes[position].application.appliedIndex
    guard let raft = nodes[position].raft, raft.knownCommit > applied else { return nil }
    return Backlog(applied: applied, written: raft.storage.lastIndex(), isHeld: nodes[position].isApplicationHeld)
  }

  /// One fault for each disk that has acknowledged writes without persisting them. Each fault describes the data that a crash would lose.
  var lies: [DiskFault] {
    nodes.indices.compactMap { position in
      guard nodes[position].isDiskLying, let event = nodes[position].firstLieEvent, let kept = nodes[position].savedDisk else { return nil }
      return DiskFault(node: nodes[position].id, kind: .lied, event: event, before: nodes[position].copyOfDisk, after: kept)
    }
  }
}
