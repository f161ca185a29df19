import TextFormats

/// A set of small numbers that needs no allocation for those below 64.
struct SlotSet: Hashable {
  private var low: UInt64 = 0
  /// The other members, in ascending order.
  private var high: [Int] = []

  func contains(_ slot: Int) -> Bool { slot < 64 ? low & 1 << UInt64(slot) != 0 : high.contains(slot) }

  mutating func insert(_ slot: Int) {
    if slot < 64 {
      low |= 1 << UInt64(slot)
    } else if !high.contains(slot) {
      high.insert(slot, at: high.partitionPoint { $0 > slot })
    }
  }

  mutating func remove(_ slot: Int) {
    if slot < 64 { low &= ~(1 << UInt64(slot)) } else { high.removeAll { $0 == slot } }
  }

  static func == (left: SlotSet, right: SlotSet) -> Bool {
    left.low == right.low && (left.high.isEmpty && right.high.isEmpty || left.high == right.high)
  }
}
