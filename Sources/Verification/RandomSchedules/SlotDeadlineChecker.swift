import Raft
import Simulation

/// Checks that a leader chooses the value for each proposed index within the time that rule L3 allows. The general liveness check cannot
/// detect a missed deadline, because a cluster that decides late still makes progress.
package struct SlotDeadlineChecker: Sendable {
  /// Tracks, for each undecided index, how many ticks a leader has held a self-approved entry or a fast vote at that index.
  private struct Watch: Sendable {
    var term: Term
    var ticks: [LogIndex: Int] = [:]
  }

  private let ticksMax: Int
  private var watches: [NodeID: Watch] = [:]

  /// Creates a checker for leaders that must decide an index within `ticksMax` ticks.
  package init(ticksMax: Int) {
    self.ticksMax = ticksMax
  }

  /// Checks the leaders whose clocks ticked in the event.
  ///
  /// - Returns: A failure if an index is overdue.
  package mutating func observe(_ record: EventRecord, in cluster: Cluster) -> ScheduleFailure? {
    guard case .tick(let ticked) = record.input else { return nil }
    // The limit on uncommitted bytes can legitimately delay a decision, and the checker cannot tell when that happens. Skip the check if
    // that limit is set.
    guard cluster.settings.fastPath, cluster.settings.limits.uncommittedBytesMax == 0 else { return nil }
    for position in cluster.nodes.indices {
      let id = cluster.nodes[position].id
      guard ticked == nil || id == ticked, let late = observe(id, cluster.nodes[position].raft) else { continue }
      // Allow one extra tick, because the checker starts counting an index's age only at the tick after its proposal arrived.
      if late.ticks > ticksMax + 1 { return .overdue(node: id, index: late.index, ticks: late.ticks) }
    }
    return nil
  }

  /// Adds one tick to the age of each index that the node has not yet decided. Returns the oldest such index and its age, or nil if there
  /// is none or the node is not the leader.
  private mutating func observe(_ id: NodeID, _ raft: RunningNode?) -> (index: LogIndex, ticks: Int)? {
    guard raft?.role == .leader, let replica = raft?.replica, replica.haltReason == nil, let leadership = replica.leadership else {
      watches[id] = nil
      return nil
    }
    // A leader chooses no values during a leadership transfer, so that time does not count.
    if leadership.transferee != noNode { return nil }
    var watch = watches[id] ?? Watch(term: replica.term)
    if watch.term != replica.term { watch = Watch(term: replica.term) }
    let held = replica.freshSlotEntries.map { $0.index } + leadership.fast.possibleEntries.tallies.map { $0.index }
    var ticks: [LogIndex: Int] = [:]
    for index in held where index > replica.log.lastIndex { ticks[index] = (watch.ticks[index] ?? 0) + 1 }
    watch.ticks = ticks
    watches[id] = watch
    return held.compactMap { index in ticks[index].map { (index, $0) } }.max { $0.1 < $1.1 }
  }
}
