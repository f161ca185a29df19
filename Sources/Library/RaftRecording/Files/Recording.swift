import Raft
import RaftCoding

/// A sequential reader for one node's recording.
package struct Recording: Sendable {
  /// Whether a recording ends cleanly or with a torn write.
  package enum Ending: Hashable, Sendable {
    /// The last record is complete.
    case whole
    /// The last record, which starts at this offset, is incomplete: the process was killed, the disk was full or the file was truncated.
    case torn(byte: Int)
  }

  /// The file name, for error messages.
  package let name: String
  package let header: RecordingHeader
  /// Whether the last record is complete or torn, or nil until the reader reaches the end.
  package private(set) var ending: Ending?
  /// The timestamp of the last record read, in microseconds since the Unix epoch.
  package private(set) var time: UInt64

  /// Whether this is a live stream that may still deliver more data.
  package private(set) var isOpen = false
  /// The reason that a live stream ended. Nil for files.
  private(set) var endOfStream: String?
  /// The node's latest report on its choice between the fast and classic tracks. Only live streams carry these.
  private(set) var trackReport: TrackReport?

  /// Whether the recording comes from a live stream, which may have ended. When reading a stream, the data of large snapshots is discarded,
  /// because observers don't need the application's state.
  let isStream: Bool
  private var bytes: [UInt8]
  private var position: Int
  private var sum: UInt32 = 0
  /// The number of consumed bytes discarded from the front of `bytes`.
  private var forgottenByteCount = 0

  package var byteCount: Int { bytes.count }

  /// Decodes the header of an in-memory recording.
  ///
  /// - Throws: ``RecordingError``.
  package init(_ bytes: [UInt8], name: String) throws(RecordingError) { try self.init(bytes, name: name, isStream: false) }

  private init(_ bytes: [UInt8], name: String, isStream: Bool) throws(RecordingError) {
    guard bytes.starts(with: RecordingFormat.magic) else { throw .foreign }
    (self.name, self.isStream) = (name, isStream)
    self.bytes = bytes
    position = RecordingFormat.magic.count
    guard let record = try Self.record(in: bytes, &position, &sum) else { throw .damaged("its header is truncated") }
    header = try RecordingHeader(reading: record, dropsLargeSnapshots: isStream)
    if header.time > RecordingFormat.timeMax { throw .damaged("the time in its header is out of range") }
    time = header.time
  }

  /// Returns the next record, or nil at the end.
  ///
  /// - Throws: ``RecordingError/damaged(_:)``.
  package mutating func next() throws(RecordingError) -> RecordedItem? {
    while true {
      let start = position
      guard let record = try Self.record(in: bytes, &position, &sum, isOpen: isOpen) else {
        if isOpen { return nil }
        ending = start == bytes.count ? .whole : .torn(byte: forgottenByteCount + start)
        return nil
      }
      var reader = RecordReader(record, hashesPayloads: header.hashesPayloads, dropsLargeSnapshots: isStream)
      let elapsed = reader.number()
      let report: TrackReport? = isStream ? TrackReport(reading: &reader) : nil
      let item: RecordedItem? = report == nil ? RecordedItem(reading: &reader) : nil
      if !reader.isAtEnd { reader.refuse("unexpected trailing bytes") }
      guard reader.problem == nil, elapsed <= RecordingFormat.timeMax - time else {
        throw .damaged("the record at byte \(forgottenByteCount + start) is not readable: \(reader.problem ?? "its time is out of range")")
      }
      time += elapsed
      if let item { return item }
      trackReport = report
    }
  }

  /// Verifies and returns the bytes of the next record, or returns nil if the record is incomplete.
  private static func record(
    in bytes: [UInt8], _ position: inout Int, _ sum: inout UInt32, isOpen: Bool = false
  ) throws(RecordingError) -> ArraySlice<UInt8>? {
    let start = position + RecordingFormat.frameByteCount
    guard start <= bytes.count else { return nil }
    let (length, expected) = (number(in: bytes, at: position), number(in: bytes, at: position + 4))
    if isOpen && length > byteCountMax { throw .damaged("a record of \(length) bytes is too large") }
    guard Int(length) <= bytes.count - start else { return nil }
    let end = start + Int(length)
    let found = bytes.withUnsafeBytes { CheckSum.sum(of: UnsafeRawBufferPointer(rebasing: $0[start..<end]), after: sum) }
    if found != expected || length == 0 {
      // A bad last record or a zero-filled tail is a torn write: after a power failure, unwritten blocks usually read as zeros.
      if !isOpen && (end == bytes.count || bytes[position...].allSatisfy({ $0 == 0 })) { return nil }
      throw .damaged("the checksum of the record at byte \(position) is wrong")
    }
    sum = found
    position = end
    return bytes[start..<end]
  }

  private static func number(in bytes: [UInt8], at position: Int) -> UInt32 {
    (0..<4).reduce(0) { $0 | UInt32(bytes[position + $1]) << (8 * UInt32($1)) }
  }
}

/// Support for reading a live stream from a running node.
extension Recording {
  /// The size limit for a header or record received from a stream.
  private static let byteCountMax = 1 << 30

  /// Starts reading a stream from the bytes received so far. Returns nil if the header is still incomplete.
  ///
  /// - Throws: ``RecordingError`` if the bytes aren't a valid recording.
  package init?(stream bytes: [UInt8], name: String) throws(RecordingError) {
    if !RecordingFormat.magic.starts(with: bytes.prefix(RecordingFormat.magic.count)) { throw .foreign }
    let start = RecordingFormat.magic.count + RecordingFormat.frameByteCount
    guard bytes.count >= start else { return nil }
    let length = Int(Self.number(in: bytes, at: RecordingFormat.magic.count))
    if length > Self.byteCountMax { throw .damaged("a header of \(length) bytes is too large") }
    guard bytes.count >= start + length else { return nil }
    try self.init(bytes, name: name, isStream: true)
    isOpen = true
  }

  /// Appends newly received bytes.
  package mutating func append(_ more: [UInt8]) {
    if position > 1 << 16 {
      // Copy into a new array to release the old buffer, which may have grown to hold a large header.
      bytes = Array(bytes[position...])
      (forgottenByteCount, position) = (forgottenByteCount + position, 0)
    }
    bytes += more
  }

  /// Marks the stream as ended and saves the reason.
  package mutating func end(because reason: String) { (isOpen, endOfStream) = (false, reason) }
}

extension RecordedItem {
  /// Decodes the part of a record after its timestamp. On failure, returns nil and sets the reader's `problem`.
  fileprivate init?(reading reader: inout RecordReader) {
    var rest = reader
    if rest.number() == Self.markCode {
      var values: [UInt64] = []
      rest.serialize(&values)
      reader = rest
      self = .mark(StateSummary(values: values))
    } else if let input = NodeInput(reading: &reader) {
      self = .input(input)
    } else {
      return nil
    }
  }
}
