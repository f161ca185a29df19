/// The message pattern of a driver run, recorded so that `MessageFloor` can replay it.
struct Traffic {
  /// The index of each message's receiver, in send order.
  private(set) var receivers: [UInt8] = []
  /// The number of messages sent in each turn. A turn is one call of `processReady` for one node. The nodes take their turns in order, and
  /// each node has two turns per round.
  private(set) var turns: [Int] = []

  mutating func beginTurn() { turns.append(0) }

  mutating func send(to receiver: Int) {
    receivers.append(UInt8(receiver))
    turns[turns.count - 1] += 1
  }
}
