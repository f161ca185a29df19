/// A checksum that can be computed incrementally and is the same in every process. The algorithm must never change, because these
/// checksums are stored in snapshots and in the tokens that users exchange to share a run.
package struct RunningChecksum {
  /// The checksum of everything combined so far.
  package private(set) var value: UInt64

  package init(_ value: UInt64 = 0) { self.value = value }

  package mutating func combine(_ number: UInt64) {
    value = Randomness.mix(value ^ number)
  }

  /// Adds a byte array to the checksum, preceded by its length.
  package mutating func combine(bytes: [UInt8]) {
    combine(UInt64(bytes.count))
    var word: UInt64 = 0
    for (position, byte) in bytes.enumerated() {
      word = word << 8 | UInt64(byte)
      if position % 8 == 7 { combine(word) }
    }
    if bytes.count % 8 != 0 { combine(word) }
  }

  /// Adds the UTF-8 bytes of a string to the checksum.
  package mutating func combine(text: String) {
    combine(bytes: Array(text.utf8))
  }
}
