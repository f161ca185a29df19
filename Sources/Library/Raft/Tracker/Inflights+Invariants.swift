extension Inflights {
  /// Checks that the messages are in index order and match the window's count and byte total.
  @inline(__always)
  package func checkInvariants() throws(BrokenInvariant) {
    if count == 0 && bytes == 0 { return }
    try invariant(count <= messagesMax, "\(count) messages are in flight, but no more than \(messagesMax) may be")
    var sum: UInt64 = 0
    for offset in 0..<count {
      let message = message(offset)
      sum += message.bytes
      if offset == 0 { continue }
      let before = self.message(offset - 1).index
      try invariant(before < message.index, "the message up to index \(message.index) was sent after the one up to \(before)")
    }
    try invariant(sum == bytes, "\(bytes) bytes count as in flight, but the messages have \(sum)")
  }

  /// The last index of the oldest message in flight.
  var firstIndex: LogIndex? { count == 0 ? nil : message(0).index }

  /// The last index of the newest message in flight.
  var lastIndex: LogIndex? { count == 0 ? nil : message(count - 1).index }
}
