import Raft

extension Cluster {
  /// The time of the next delivery, tick or end of a sync, in microseconds.
  package var nextDue: UInt64 { min(nextMessageOrTick, nextSyncedWrite?.dueAt ?? .max) }

  /// The next input in simulated time: a write, a message delivery or a tick.
  package var nextDueInput: Input {
    if settings.syncMicroseconds == 0, let firstWriting { return .persist(firstWriting) }
    if let write = nextSyncedWrite, write.dueAt <= time || write.dueAt < nextMessageOrTick { return .persist(write.node) }
    guard let next = network.nextDelivery, next.dueAt <= nextTickAt else { return .tick(nil) }
    return .deliver(next.number)
  }

  private var nextMessageOrTick: UInt64 { min(network.nextDelivery?.dueAt ?? nextTickAt, nextTickAt) }

  /// The queued write that is done first, if syncs take time.
  private var nextSyncedWrite: (node: NodeID, dueAt: UInt64)? {
    guard settings.syncMicroseconds > 0 else { return nil }
    var next: (node: NodeID, dueAt: UInt64)?
    for position in nodes.indices where nodes[position].isWriting {
      let dueAt: UInt64 = nodes[position].writeDueTimes[0]
      if dueAt < next?.dueAt ?? .max { next = (nodes[position].id, dueAt) }
    }
    return next
  }

  /// When a write that is queued now will be done. A sync begins when its disk is idle, and covers every write that is queued by then.
  func dueTime(ofWriteAt position: Int, needsSync: Bool) -> UInt64 {
    let previous: UInt64 = max(nodes[position].writeDueTimes.last ?? time, time)
    let hasLastSyncBegun: Bool = previous < time + settings.syncMicroseconds
    return needsSync && hasLastSyncBegun ? previous + settings.syncMicroseconds : previous
  }

  /// Moves simulated time to a moment before the next event. No input does this, so it is only for measurements.
  package mutating func passTime(until moment: UInt64) { time = max(time, moment) }

  /// Stops links with a limited capacity for a while, without losing anything. No input does this, so it is only for measurements.
  package mutating func stall(_ links: [Link], for microseconds: UInt64) { network.stall(links, until: time + microseconds) }
}
