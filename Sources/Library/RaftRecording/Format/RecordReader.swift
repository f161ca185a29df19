import Raft
import RaftCoding

/// Decodes a record's fields from untrusted bytes. After the first error, reads return empty values, so callers can check `problem` once at
/// the end.
struct RecordReader: StateArchive {
  /// The limit on the total original size of the hashed payloads in one record.
  private static let hashedBytesMax: UInt64 = 1 << 28
  /// If `dropsLargeSnapshots` is set, snapshot data larger than this many bytes is discarded.
  private static let keptSnapshotBytesMax: Int = 1 << 20

  /// The first decoding error, if any.
  private(set) var problem: String?
  private let hashesPayloads: Bool
  /// Whether to discard the data of large snapshots. The protocol never reads it, so a replay is unaffected.
  private let dropsLargeSnapshots: Bool
  private let bytes: ArraySlice<UInt8>
  private var position: Int
  private var hashedBytes: UInt64 = 0

  init(_ bytes: ArraySlice<UInt8>, hashesPayloads: Bool, dropsLargeSnapshots: Bool = false) {
    self.bytes = bytes
    self.dropsLargeSnapshots = dropsLargeSnapshots
    self.hashesPayloads = hashesPayloads
    position = bytes.startIndex
  }

  /// Returns a reader for the remaining bytes.
  func rest(hashesPayloads: Bool) -> RecordReader {
    RecordReader(bytes[position...], hashesPayloads: hashesPayloads, dropsLargeSnapshots: dropsLargeSnapshots)
  }

  var isAtEnd: Bool { position == bytes.endIndex }

  var isReading: Bool { true }

  mutating func refuse(_ reason: String) {
    if problem == nil { problem = reason }
    position = bytes.endIndex
  }

  /// Reads a varint.
  mutating func number() -> UInt64 {
    if let number: UInt64 = try? Varint.read(from: bytes, at: &position, end: bytes.endIndex) { return number }
    refuse("it ends in the middle of a number")
    return 0
  }

  mutating func serialize(_ number: inout UInt64) { number = self.number() }

  mutating func serialize(_ bytes: inout [UInt8]) { bytes = Array(take()) }

  mutating func serialize(count: inout Int) {
    let number = self.number()
    // Every element takes at least one byte, so a count above the number of remaining bytes is invalid.
    if number > UInt64(bytes.endIndex - position) {
      refuse("a list of \(number) elements is truncated")
      count = 0
    } else {
      count = Int(number)
    }
  }

  mutating func serialize(_ entry: inout Entry) {
    var lengths = lengths()
    entry = value() ?? Entry()
    check(entry.position)
    if hashesPayloads { entry.changePayload { padHashedPayload(&$0, &lengths) } }
  }

  mutating func serialize(_ message: inout Message) { message = self.message() }

  mutating func serialize(_ snapshot: inout Snapshot) {
    var lengths = lengths()
    snapshot = value() ?? Snapshot()
    check(snapshot.position)
    if isDropped(byteCount: lengths.last ?? UInt64(snapshot.data.count)) { snapshot.data = [] }
    if !snapshot.data.isEmpty { padHashedPayload(&snapshot.data, &lengths) }
  }

  mutating func message() -> Message {
    var lengths = lengths()
    var message: Message = value() ?? Message(kind: .hup)
    if hashesPayloads { message.changePayloads { padHashedPayload(&$0, &lengths) } }
    if isDropped(byteCount: UInt64(message.snapshot?.data.count ?? 0)) { message.snapshot?.data = [] }
    return message
  }

  private func isDropped(byteCount: UInt64) -> Bool { dropsLargeSnapshots && byteCount > Self.keptSnapshotBytesMax }

  /// Reads a raw payload that isn't wrapped in an entry.
  mutating func payload() -> [UInt8] {
    var lengths = hashesPayloads ? [number()] : []
    var payload = Array(take())
    padHashedPayload(&payload, &lengths)
    return payload
  }

  private mutating func take() -> ArraySlice<UInt8> {
    let count = number()
    guard count <= UInt64(bytes.endIndex - position) else {
      refuse("it ends in the middle of a value")
      return []
    }
    let start = position
    position += Int(count)
    return bytes[start..<position]
  }

  private mutating func value<Value: WireValue>() -> Value? {
    do throws(CodingError) { return try Value(decodingProtobuf: Array(take())) } catch {
      refuse("\(error)")
      return nil
    }
  }

  /// Rejects an implausibly large index or term.
  private mutating func check(_ position: EntryPosition) {
    if max(position.index, position.term.value) >= numberMax { refuse("index \(position.index) of term \(position.term) is out of range") }
  }

  /// Reads the original length of each hashed payload in the next value. Returns the lengths in reverse order, so that the caller can pop
  /// them one by one.
  private mutating func lengths() -> [UInt64] {
    guard hashesPayloads else { return [] }
    var lengths: [UInt64] = []
    serialize(&lengths)
    return lengths.reversed()
  }

  /// Pads a hashed payload with zeros to its original length.
  private mutating func padHashedPayload(_ payload: inout [UInt8], _ lengths: inout [UInt64]) {
    guard hashesPayloads else { return }
    guard let length = lengths.popLast(), length >= payload.count, length <= Self.hashedBytesMax - hashedBytes else {
      return refuse("the length of a payload is missing or too large")
    }
    hashedBytes += length
    payload += [UInt8](repeating: 0, count: Int(length) - payload.count)
  }
}
