import Raft

/// The nodes' output: messages for the next round, and application state.
struct RoundResults {
  var outboxes: [[Message]]
  private(set) var applied: [Int]
  private(set) var messageCount = 0
  private(set) var hash: UInt64 = 0
  /// The recorded message pattern, if recording is enabled.
  var traffic: Traffic?

  init(nodes count: Int) {
    outboxes = Array(repeating: [], count: count)
    applied = Array(repeating: 0, count: count)
  }

  /// Handles a node's `Ready`s until there are none left. `Traffic` records each call as one turn.
  mutating func processReady<Store: MeasuredStorage>(_ node: inout RawNode<Store>, _ position: Int) throws {
    traffic?.beginTurn()
    while node.hasReady() {
      let ready = node.ready()
      if !ready.entries.isEmpty || ready.hardState != nil || !ready.slotWrites.isEmpty { try node.storage.write(ready.storageWrite) }
      for entry in ready.committedEntries.indices { apply(ready.committedEntries[entry].data, position) }
      for message in ready.messages { outboxes[Int(message.to) - 1].append(message) }
      if traffic != nil { for message in ready.messages { traffic?.send(to: Int(message.to) - 1) } }
      messageCount += ready.messages.count
      node.advance()
    }
  }

  /// A minimal state machine: a counter and a hash. The leader's no-op entries are skipped.
  private mutating func apply(_ payload: [UInt8], _ position: Int) {
    guard let first = payload.first else { return }
    applied[position] += 1
    hash = hash &* 31 &+ UInt64(first)
  }
}
