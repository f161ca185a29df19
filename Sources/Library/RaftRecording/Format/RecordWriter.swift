import Raft
import RaftCoding

/// Encodes a record's fields.
struct RecordWriter: StateArchive {
  /// Whether to replace each payload with its ``PayloadHash``.
  let hashesPayloads: Bool
  private(set) var wire = WireWriter()

  init(hashesPayloads: Bool) { self.hashesPayloads = hashesPayloads }

  var bytes: [UInt8] { wire.bytes }

  mutating func removeAll() { wire.removeAll() }

  var isReading: Bool { false }

  mutating func serialize(_ number: inout UInt64) { wire.number(number) }

  mutating func serialize(_ bytes: inout [UInt8]) { write(bytes) }

  mutating func serialize(count: inout Int) { wire.number(UInt64(count)) }

  mutating func serialize(_ entry: inout Entry) {
    guard hashesPayloads else { return write(entry) }
    var (short, lengths) = (entry, [UInt64]())
    short.changePayload { Self.hashPayload(&$0, &lengths) }
    serialize(&lengths)
    write(short)
  }

  mutating func serialize(_ message: inout Message) { write(message) }

  mutating func serialize(_ snapshot: inout Snapshot) {
    guard hashesPayloads else { return write(snapshot) }
    var (short, lengths) = (snapshot, [UInt64]())
    if !snapshot.data.isEmpty { Self.hashPayload(&short.data, &lengths) }
    serialize(&lengths)
    write(short)
  }

  mutating func refuse(_ reason: String) { preconditionFailure(reason) }

  /// Writes a varint.
  mutating func write(number: UInt64) { wire.number(number) }

  mutating func write(_ message: Message) {
    guard hashesPayloads else { return write(value: message) }
    var (short, lengths) = (message, [UInt64]())
    short.changePayloads { Self.hashPayload(&$0, &lengths) }
    serialize(&lengths)
    write(value: short)
  }

  /// Writes a raw payload that isn't wrapped in an entry.
  mutating func write(payload: [UInt8]) {
    guard hashesPayloads else { return write(payload) }
    wire.number(UInt64(payload.count))
    write(PayloadHash.kept(of: payload))
  }

  private mutating func write(_ entry: Entry) { write(value: entry) }
  private mutating func write(_ snapshot: Snapshot) { write(value: snapshot) }

  private mutating func write(_ bytes: [UInt8]) {
    wire.number(UInt64(bytes.count))
    wire.append(bytes)
  }

  private mutating func write(value: some WireValue) {
    wire.number(UInt64(value.wireByteCount))
    value.write(to: &wire)
  }

  private static func hashPayload(_ payload: inout [UInt8], _ lengths: inout [UInt64]) {
    lengths.append(UInt64(payload.count))
    payload = PayloadHash.kept(of: payload)
  }
}
