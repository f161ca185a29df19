import Raft

/// The followers that have missed entries. It tells catching up from ordinary replication, in which a follower is behind for a moment.
struct LaggingFollowers: Sendable {
  private struct Follower: Sendable {
    let id: NodeID
    /// The end of the leader's log when the follower last missed something. A busy leader is always a little further.
    var target: LogIndex
    /// The first index that the follower has got since it fell behind.
    var firstGained: LogIndex?
  }

  private var followers: [Follower] = []

  /// Returns a development for each follower that the event brought up to date.
  mutating func note(_ record: EventRecord, in cluster: Cluster) -> [Development] {
    var found: [Development] = []
    for fact in record.facts {
      switch fact {
      case .dropped(let item), .lost(let item, _):
        if item.message.kind == .append && !item.message.entries.isEmpty { add(item.message.to, behind: item.sender, in: cluster) }
      case .restarted(let node, _), .joined(let node): if let leader = cluster.leader { add(node, behind: leader, in: cluster) }
      case .decision(let node, .appendRejected(let leader, _, _, _)): add(node, behind: leader, in: cluster)
      case .decision(let node, .roleChanged(.leader, _, _)):
        // Nobody has missed what the new leader appends.
        let last = record.context.summary(of: node)?.last ?? 0
        for position in followers.indices { followers[position].target = min(followers[position].target, last) }
      case .decision(let node, .appendAccepted(let leader, _, let last, _)):
        guard let gained = accept(through: last, at: node, from: leader, record, cluster) else { continue }
        found.append(.caughtUp(node, gained))
      default: break
      }
    }
    return found
  }

  private mutating func add(_ id: NodeID, behind leader: NodeID, in cluster: Cluster) {
    let target = cluster.node(leader)?.lastLogIndex ?? 0
    if let position = followers.firstIndex(where: { $0.id == id }) {
      followers[position].target = target
    } else {
      followers.append(Follower(id: id, target: target))
    }
  }

  /// Returns the indexes that the follower had missed, once it has them all.
  private mutating func accept(
    through last: LogIndex, at id: NodeID, from leader: NodeID, _ record: EventRecord, _ cluster: Cluster
  ) -> ClosedRange<LogIndex>? {
    guard let position = followers.firstIndex(where: { $0.id == id }) else { return nil }
    if let first = record.firstIndexWritten(at: id), first <= last {
      followers[position].firstGained = min(followers[position].firstGained ?? first, first)
    }
    // A new leader may have a shorter log than the one that set the target.
    let target = min(followers[position].target, cluster.node(leader)?.lastLogIndex ?? 0)
    guard last >= target else { return nil }
    guard let first = followers.remove(at: position).firstGained, first <= target else { return nil }
    return first...last
  }
}

extension EventRecord {
  /// The index from which an append that the node accepted in this event has changed its log, if it reached that far.
  package func firstIndexWritten(at node: NodeID) -> LogIndex? {
    for case .decision(node, .entriesCut(_, let positions, _)) in facts { return positions.first?.index }
    return context.summary(of: node).map { $0.last + 1 }
  }
}
