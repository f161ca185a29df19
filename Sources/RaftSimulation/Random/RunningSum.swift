/// A sum that goes on from where it stood, the same in every process. Share tokens and snapshots hold such sums, so it must never change.
package struct RunningSum {
  /// The sum of everything that was combined so far.
  package private(set) var value: UInt64

  package init(_ value: UInt64 = 0) { self.value = value }

  /// Adds a number.
  package mutating func combine(_ number: UInt64) {
    value = Randomness.mix(value ^ number)
  }

  /// Adds bytes and their count.
  package mutating func combine(bytes: [UInt8]) {
    combine(UInt64(bytes.count))
    var word: UInt64 = 0
    for (position, byte) in bytes.enumerated() {
      word = word << 8 | UInt64(byte)
      if position % 8 == 7 { combine(word) }
    }
    if bytes.count % 8 != 0 { combine(word) }
  }

  /// Adds a text, as UTF-8.
  package mutating func combine(text: String) {
    combine(bytes: Array(text.utf8))
  }
}
