/// Reads an open log back, a little at a time, to notice bytes that were overwritten in place. A file's modification time would not
/// show that, because the log's own writes keep changing it.
struct LogScrubber {
  private static let stepByteCount: Int = 256 << 10

  /// Where the next record begins.
  private var offset: Int = 0
  /// Where the log ended when this pass began. A pass that followed a growing log would never come back to its beginning.
  private var passEnd: Int = 0
  /// How far the earlier steps have exceeded their share, because a record was longer than a step.
  private var excessByteCount: Int = 0

  /// Checks the next records of a log that ends at `end`. Returns false if one is damaged.
  mutating func step(through file: LogFile, upTo end: Int, firstLine: [UInt8]) throws(SystemError) -> Bool {
    if excessByteCount > 0 {
      excessByteCount -= Self.stepByteCount
      return true
    }
    if offset >= passEnd {
      guard try file.read(at: 0, count: firstLine.count) == firstLine else { return false }
      offset = firstLine.count
      passEnd = end
    }
    let restCount: Int = passEnd - offset
    if restCount < LogFormat.headerByteCount { return restCount == 0 }
    let firstCount: Int = try LogFormat.byteCount(ofRecordWithHeader: file.read(at: offset, count: LogFormat.headerByteCount))
    let bytes: [UInt8] = try file.read(at: offset, count: min(max(firstCount, Self.stepByteCount), restCount))
    excessByteCount = bytes.count - Self.stepByteCount
    let intactCount: Int = Self.intactByteCount(of: bytes, at: offset)
    // The last record may reach beyond this step. The next step then begins with it.
    let isIntact: Bool = bytes.count == restCount ? intactCount == restCount : intactCount > 0
    offset += intactCount
    return isIntact
  }

  private static func intactByteCount(of bytes: [UInt8], at offset: Int) -> Int {
    var count: Int = 0
    while let end: Int = bytes.withUnsafeBytes({ LogFormat.read($0, at: count, partOffset: offset)?.payload.upperBound }) { count = end }
    return count
  }
}
