import Raft

extension Cluster {
  /// Captures the part of the event's context that precedes it.
  mutating func captureContextBefore() {
    guard settings.recordsDecisions else { return }
    for position in nodes.indices {
      let id = nodes[position].id
      let now = Circumstances.Standing(node: id, standing: nodes[position].isAlive ? nodes[position].observed.standing : nil)
      if position == standings.count { standings.append(now) } else if standings[position] != now { standings[position] = now }
      if nodes[position].isDiskLying { draft.circumstances.lyingDisks.append(id) }
    }
    draft.circumstances.standings = standings
    draft.circumstances.newestLeader = newestLeader
  }

  /// Captures the rest of the context once the event has been processed.
  mutating func captureContextAfter() {
    guard settings.recordsDecisions else { return }
    if nodes.indices.contains(where: { nodes[$0].isDiskLying }) { draft.circumstances.lies = lies }
    for position in nodes.indices {
      if let backlog = backlog(at: position) { draft.circumstances.backlogs[nodes[position].id] = backlog }
    }
    guard settings.fastPath else { return }
    for case .decision(let node, .fastVoteCounted(let index, _, _, _, _, _)) in draft.facts {
      guard let position = position(of: node), let counted = inspect(position, { CountedIndex(index, at: $0.replica) }) ?? nil else {
        continue
      }
      if !draft.circumstances.counted.contains(counted) { draft.circumstances.counted.append(counted) }
    }
  }

  private func backlog(at position: Int) -> Backlog? {
    let applied = nodes[position].application.appliedIndex
    guard let raft = nodes[position].raft, raft.frontier > applied else { return nil }
    return Backlog(applied: applied, written: raft.storage.lastIndex(), isHeld: nodes[position].isApplicationHeld)
  }

  /// The writes that lying disks have acknowledged but would lose in a crash.
  var lies: [DiskFault] {
    nodes.indices.compactMap { position in
      guard nodes[position].isDiskLying, let event = nodes[position].firstLieEvent, let kept = nodes[position].keptDisk else { return nil }
      return DiskFault(node: nodes[position].id, kind: .lied, event: event, before: nodes[position].copyOfDisk, after: kept)
    }
  }
}
