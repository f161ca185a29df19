import Raft

extension SlotWrite: WireValue {
  /// The type's name in error messages.
  public static var wireName: String { "a slot write" }
  /// The type tag that precedes the encoded fields.
  public static var wireKind: UInt64 { 4 }

  /// The size in bytes of the encoded fields.
  public var wireByteCount: Int {
    var size = WireSize()
    switch self {
    case .insert(let entry): size.message(1, count: entry.wireByteCount)
    case .remove(let index): size.fieldAlways(2, index)
    }
    return size.count
  }

  /// Encodes the slot write's fields.
  public func write(to writer: inout WireWriter) {
    switch self {
    case .insert(let entry):
      writer.header(1, count: entry.wireByteCount)
      entry.write(to: &writer)
    case .remove(let index): writer.fieldAlways(2, index)
    }
  }

  /// Decodes a slot write from the reader's remaining fields. If both fields are present the last one wins, as in a protobuf `oneof`.
  public init(reading reader: inout WireReader) throws(CodingError) {
    var write: SlotWrite?
    while let field = try reader.next() {
      switch field.number {
      case 1:
        var entry = reader.within(try field.bytes(of: "a slot write"))
        write = .insert(try Entry(reading: &entry))
      case 2: write = .remove(try field.number(of: "a slot write"))
      default: break
      }
    }
    guard let write else { throw .malformed("a slot write has neither an entry nor an index") }
    self = write
  }
}
