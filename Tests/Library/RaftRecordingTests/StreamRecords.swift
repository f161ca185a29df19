import RaftCoding
import RaftRecording

/// The unframed records of a stream. Tests can modify a record and re-encode the stream with valid checksums.
struct StreamRecords {
  var records: [[UInt8]] = []

  init(_ records: [[UInt8]]) { self.records = records }

  init(_ bytes: [UInt8]) {
    var position = RecordingFormat.magic.count
    while position + 8 <= bytes.count {
      let length = (0..<4).reduce(0) { $0 | Int(bytes[position + $1]) << (8 * $1) }
      records.append(Array(bytes[position + 8..<position + 8 + length]))
      position += 8 + length
    }
  }

  /// The records, framed as a stream.
  var bytes: [UInt8] {
    var (bytes, sum) = (RecordingFormat.magic, UInt32(0))
    for record in records {
      sum = record.withUnsafeBytes { CheckSum.sum(of: $0, after: sum) }
      for number in [UInt32(record.count), sum] { bytes += (0..<4).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) } }
      bytes += record
    }
    return bytes
  }
}
