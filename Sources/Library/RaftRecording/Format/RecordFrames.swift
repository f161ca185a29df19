import RaftCoding

/// A buffer of framed records, each prefixed with its length and checksum.
struct RecordFrames {
  /// The frames appended since the last ``removeAll()``.
  private(set) var bytes: [UInt8] = []
  /// The previous record's checksum. Checksums are chained so that removed or reordered records are detected.
  private var sum: UInt32 = 0

  init() {}

  private init(bytes: [UInt8], sum: UInt32) { (self.bytes, self.sum) = (bytes, sum) }

  /// Clears the buffer without resetting the checksum chain.
  mutating func removeAll() { bytes.removeAll(keepingCapacity: true) }

  /// An empty buffer that continues the checksum chain.
  var continuation: RecordFrames { RecordFrames(bytes: [], sum: sum) }

  mutating func append(_ record: [UInt8]) { append(record[...]) }

  mutating func append(_ record: ArraySlice<UInt8>) {
    sum = record.withUnsafeBytes { CheckSum.sum(of: $0, after: sum) }
    append(UInt32(record.count))
    append(sum)
    bytes.append(contentsOf: record)
  }

  private mutating func append(_ number: UInt32) {
    for shift in 0..<4 { bytes.append(UInt8(truncatingIfNeeded: number >> (8 * UInt32(shift)))) }
  }
}
