/// A sequence of unframed records, stored contiguously.
struct RecordBatch: Sendable {
  private(set) var bytes: [UInt8] = []
  /// The length of each record, in bytes.
  private(set) var lengths: [Int] = []

  mutating func append(_ record: [UInt8]) {
    bytes += record
    lengths.append(record.count)
  }
}

extension RecordFrames {
  /// Frames and appends each record in the batch.
  mutating func append(_ batch: RecordBatch) {
    var start = 0
    for length in batch.lengths {
      append(batch.bytes[start..<start + length])
      start += length
    }
  }
}
