import Raft

/// Watches that no index stays undecided at a leader for longer than rule L3 allows, each by itself: a cluster that decides late still gets
/// on, so that nothing else would tell.
package struct SlotPatience: Sendable {
  /// For how many ticks of its leader each index has had a slot or a vote.
  private struct Watch: Sendable {
    var term: Term
    var ticks: [LogIndex: Int] = [:]
  }

  private let ticksMax: Int
  private var watches: [NodeID: Watch] = [:]

  /// Watches over leaders that decide alone after so many ticks.
  package init(ticksMax: Int) {
    self.ticksMax = ticksMax
  }

  /// Looks at the leaders whose clocks have ticked.
  ///
  /// - Returns: what waits too long, if something does.
  package mutating func see(_ record: EventRecord, in cluster: Cluster) -> ScheduleFailure? {
    guard case .tick(let ticked) = record.input else { return nil }
    // The limit of the uncommitted tail forbids deciding, and only the core knows when.
    guard cluster.settings.fastPath, cluster.settings.limits.uncommittedBytesMax == 0 else { return nil }
    for position in cluster.nodes.indices {
      let id = cluster.nodes[position].id
      guard ticked == nil || id == ticked, let late = see(id, cluster.nodes[position].raft) else { continue }
      // What the tick itself brought counts from the next one on.
      if late.ticks > ticksMax + 1 { return .overdue(node: id, index: late.index, ticks: late.ticks) }
    }
    return nil
  }

  /// Counts a tick of a node; returns the index that has waited longest, if it leads and something waits.
  private mutating func see(_ id: NodeID, _ raft: RunningNode?) -> (index: LogIndex, ticks: Int)? {
    guard raft?.role == .leader, let replica = raft?.replica, replica.haltReason == nil, let leadership = replica.leadership else {
      watches[id] = nil
      return nil
    }
    // While its leadership is being handed over, a leader decides nothing.
    if leadership.transferee != noNode { return nil }
    var watch = watches[id] ?? Watch(term: replica.term)
    if watch.term != replica.term { watch = Watch(term: replica.term) }
    let held = replica.slots.entries.map(\.index) + leadership.fast.possibleEntries.tallies.map(\.index)
    var ticks: [LogIndex: Int] = [:]
    for index in held where index > replica.log.lastIndex { ticks[index] = (watch.ticks[index] ?? 0) + 1 }
    watch.ticks = ticks
    watches[id] = watch
    return held.compactMap { index in ticks[index].map { (index, $0) } }.max { $0.1 < $1.1 }
  }
}
