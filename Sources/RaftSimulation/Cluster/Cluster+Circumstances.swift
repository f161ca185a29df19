import Raft

extension Cluster {
  /// What is so before an event.
  var circumstances: Circumstances {
    var circumstances = Circumstances()
    guard settings.recordsDecisions else { return circumstances }
    circumstances.standings.reserveCapacity(nodes.count)
    for position in nodes.indices where nodes[position].isAlive {
      circumstances.standings[nodes[position].id] = nodes[position].observed.standing
    }
    circumstances.newestLeader = newestLeader
    circumstances.lyingDisks = nodes.indices.filter { nodes[$0].isDiskLying }.map { nodes[$0].id }
    return circumstances
  }

  /// Adds what is so when the event has happened.
  mutating func noteCircumstances() {
    guard settings.recordsDecisions else { return }
    draft.circumstances.lies = lies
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

  private mutating func backlog(at position: Int) -> Backlog? {
    let applied = nodes[position].application.appliedIndex
    guard let (frontier, written) = inspect(position, { ($0.replica.log.frontier, $0.storage.lastIndex()) }), frontier > applied else {
      return nil
    }
    return Backlog(applied: applied, written: written, isHeld: nodes[position].isApplicationHeld)
  }

  /// What disks have acknowledged and not written, and would lose by a crash.
  var lies: [DiskFault] {
    nodes.indices.compactMap { position in
      guard nodes[position].isDiskLying, let event = nodes[position].firstLieEvent, let kept = nodes[position].keptDisk else { return nil }
      return DiskFault(node: nodes[position].id, kind: .lied, event: event, before: nodes[position].copyOfDisk, after: kept)
    }
  }
}
