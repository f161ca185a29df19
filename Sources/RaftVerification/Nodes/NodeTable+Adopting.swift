/// What the numbers of one table are in another.
struct KnownNumbers: Sendable {
  // Plus 1; 0 is not known yet.
  private var states: [UInt32] = []
  private var logs: [UInt32] = []
  private var messages: [UInt32] = []

  /// The number of the other table's node state in the table that it is taken into.
  mutating func nodeState(_ id: NodeStateID, of other: NodeTable, in table: inout NodeTable) -> NodeStateID {
    Self.number(id, &states) { table.intern(other.states[Int(id)]) }
  }

  /// The same for a log.
  mutating func log(_ id: LogID, of other: NodeTable, in table: inout NodeTable) -> LogID {
    Self.number(id, &logs) { table.intern(other.log(id)) }
  }

  /// The same for a message.
  mutating func message(_ id: MessageID, of other: NodeTable, in table: inout NodeTable) -> MessageID {
    Self.number(id, &messages) { table.intern(other.message(id)) }
  }

  private static func number(_ id: UInt32, _ known: inout [UInt32], intern: () -> UInt32) -> UInt32 {
    let position = Int(id)
    if position >= known.count { known += Array(repeating: 0, count: position + 1 - known.count + known.count / 2) }
    if known[position] == 0 { known[position] = intern() + 1 }
    return known[position] - 1
  }
}
