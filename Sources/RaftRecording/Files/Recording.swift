import Raft
import RaftCoding

/// A recording of a node, as it is read record by record.
package struct Recording: Sendable {
  /// How a recording ends.
  package enum Ending: Hashable, Sendable {
    /// Behind a whole record.
    case whole
    /// Within a record that begins at this byte: the process was killed or the disk was full, or the file was cut.
    case torn(byte: Int)
  }

  /// The file's name, for messages.
  package let name: String
  /// What it says first.
  package let heading: Heading
  /// How it ends, once the end was read.
  package private(set) var ending: Ending?
  /// The time of the last record, in microseconds since 1970.
  package private(set) var time: UInt64

  /// Whether more of it may come, since the node runs.
  package private(set) var isOpen = false
  /// Why the node's stream has ended, if it was one.
  private(set) var endOfStream: String?

  private var bytes: [UInt8]
  private var position: Int
  private var sum: UInt32 = 0
  /// How many bytes were there before those that are kept.
  private var forgottenByteCount = 0

  /// How many bytes it has.
  package var byteCount: Int { bytes.count }

  /// Reads a file's heading.
  ///
  /// - Throws: ``RecordingError``.
  package init(path: String) throws(RecordingError) {
    let bytes: [UInt8]
    do throws(FileCalls.Failure) { bytes = try FileCalls.read(path) } catch { throw .unreadable(error.reason) }
    try self.init(bytes, name: path)
  }

  /// Reads the heading of a recording.
  ///
  /// - Throws: ``RecordingError``.
  package init(_ bytes: [UInt8], name: String) throws(RecordingError) {
    guard bytes.starts(with: RecordingFormat.magic) else { throw .foreign }
    self.name = name
    self.bytes = bytes
    position = RecordingFormat.magic.count
    guard let record = try Self.record(in: bytes, &position, &sum) else { throw .damaged("it ends within its heading") }
    heading = try Heading(reading: record)
    if heading.time > RecordingFormat.timeMax { throw .damaged("the time in its heading cannot be") }
    time = heading.time
  }

  /// The next record; nil at the end.
  ///
  /// - Throws: ``RecordingError/damaged(_:)``.
  package mutating func next() throws(RecordingError) -> RecordedItem? {
    let start = position
    guard let record = try Self.record(in: bytes, &position, &sum, isOpen: isOpen) else {
      if isOpen { return nil }
      ending = start == bytes.count ? .whole : .torn(byte: forgottenByteCount + start)
      return nil
    }
    var reader = RecordReader(record, hashesPayloads: heading.hashesPayloads)
    let elapsed = reader.number()
    let item = RecordedItem(reading: &reader)
    if !reader.isAtEnd { reader.refuse("more follows where it should end") }
    guard reader.problem == nil, let item, elapsed <= RecordingFormat.timeMax - time else {
      throw .damaged("the record at byte \(forgottenByteCount + start) is not readable: \(reader.problem ?? "its time cannot be")")
    }
    time += elapsed
    return item
  }

  /// The next record's bytes; nil where there is no whole one.
  private static func record(
    in bytes: [UInt8], _ position: inout Int, _ sum: inout UInt32, isOpen: Bool = false
  ) throws(RecordingError) -> ArraySlice<UInt8>? {
    let start = position + RecordingFormat.frameByteCount
    guard start <= bytes.count else { return nil }
    let (length, expected) = (number(in: bytes, at: position), number(in: bytes, at: position + 4))
    if isOpen && length > byteCountMax { throw .damaged("a record would have \(length) bytes") }
    guard Int(length) <= bytes.count - start else { return nil }
    let end = start + Int(length)
    let found = bytes.withUnsafeBytes { CheckSum.sum(of: UnsafeRawBufferPointer(rebasing: $0[start..<end]), after: sum) }
    if found != expected || length == 0 {
      // What a disk had not written yet when the power failed is mostly nothing but zeros.
      if !isOpen && (end == bytes.count || bytes[position...].allSatisfy({ $0 == 0 })) { return nil }
      throw .damaged("the check sum of the record at byte \(position) is wrong")
    }
    sum = found
    position = end
    return bytes[start..<end]
  }

  private static func number(in bytes: [UInt8], at position: Int) -> UInt32 {
    (0..<4).reduce(0) { $0 | UInt32(bytes[position + $1]) << (8 * UInt32($1)) }
  }
}

/// A recording that comes while its node runs.
extension Recording {
  /// The longest heading or record that is taken from a stream.
  private static let byteCountMax = 1 << 30

  /// Begins with what a node has sent so far; nil as long as its heading is not whole.
  ///
  /// - Throws: ``RecordingError``, with the node's own words if it has refused.
  package init?(stream bytes: [UInt8], name: String) throws(RecordingError) {
    if !RecordingFormat.magic.starts(with: bytes.prefix(RecordingFormat.magic.count)) { throw .foreign }
    let start = RecordingFormat.magic.count + RecordingFormat.frameByteCount
    guard bytes.count >= start else { return nil }
    let length = Int(Self.number(in: bytes, at: RecordingFormat.magic.count))
    if length > Self.byteCountMax { throw .damaged("its heading would have \(length) bytes") }
    guard bytes.count >= start + length else { return nil }
    try self.init(bytes, name: name)
    isOpen = true
  }

  /// Takes what comes next.
  package mutating func append(_ more: [UInt8]) {
    if position > 1 << 16 {
      bytes.removeFirst(position)
      (forgottenByteCount, position) = (forgottenByteCount + position, 0)
    }
    bytes += more
  }

  /// Nothing more comes, for this reason.
  package mutating func end(because reason: String) { (isOpen, endOfStream) = (false, reason) }
}

extension RecordedItem {
  /// Reads what stands behind a record's time; nil where there is nothing, and the reader says why.
  fileprivate init?(reading reader: inout RecordReader) {
    var rest = reader
    if rest.number() == Self.markCode {
      var values: [UInt64] = []
      rest.pass(&values)
      reader = rest
      self = .mark(StateMark(values: values))
    } else if let input = NodeInput(reading: &reader) {
      self = .input(input)
    } else {
      return nil
    }
  }
}
