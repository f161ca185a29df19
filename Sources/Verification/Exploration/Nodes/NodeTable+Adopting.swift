/// A cache that maps the IDs of one ``NodeTable`` to those of another.
struct IDMapping: Sendable {
  // Each array is indexed by the ID in the source table. An element is the ID in the target table plus 1, or 0 if not yet mapped.
  private var states: [UInt32] = []
  private var logs: [UInt32] = []
  private var messages: [UInt32] = []

  /// Returns the ID in `table` of a node state from `other`, interning it if needed.
  mutating func nodeState(_ id: NodeStateID, of other: NodeTable, in table: inout NodeTable) -> NodeStateID {
    Self.number(id, &states) { table.intern(other.states[Int(id)]) }
  }

  /// Translates a log ID in `other` to the corresponding ID in `table`, interning the log if needed.
  mutating func log(_ id: LogID, of other: NodeTable, in table: inout NodeTable) -> LogID {
    Self.number(id, &logs) { table.intern(other.log(id)) }
  }

  /// Translates a message ID in `other` to the corresponding ID in `table`, interning the message if needed.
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
