/// Saves allocations for a node's queues of outgoing messages, which every `Ready` takes away.
struct QueueRoom: Sendable {
  /// A longer queue is not kept, so that one burst does not hold its memory.
  private static let keptCapacityMax: Int = 32

  /// The lengths that the two queues had at the last `Ready`.
  var count: Int = 0
  var countAfterAppend: Int = 0
  /// The last `Ready`'s messages. By the time that the node sends again, the application has usually let go of them.
  private var kept: [Message] = []

  @inline(__always)
  mutating func keep(_ messages: [Message]) {
    if !messages.isEmpty && messages.capacity <= Self.keptCapacityMax { kept = messages }
  }

  /// Returns an empty queue with room for `capacity` messages.
  mutating func queue(for capacity: Int) -> [Message] {
    var queue: [Message] = []
    swap(&queue, &kept)
    if !queue.isEmpty { queue.removeAll(keepingCapacity: true) }
    if queue.capacity < capacity { queue.reserveCapacity(capacity) }
    return queue
  }
}
