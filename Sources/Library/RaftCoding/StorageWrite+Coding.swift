import Raft

extension StorageWrite: WireValue {
  /// The type's name in error messages.
  public static var wireName: String { "a storage write" }
  /// The type tag that precedes the encoded fields.
  public static var wireKind: UInt64 { 7 }

  /// The size in bytes of the encoded fields.
  public var wireByteCount: Int {
    var size = WireSize()
    if let hardState { size.message(1, count: hardState.wireByteCount) }
    if let snapshot { size.message(2, count: snapshot.wireByteCount) }
    for position in entries.indices { size.message(3, count: entries[position].wireByteCount) }
    for position in slotWrites.indices { size.message(4, count: slotWrites[position].wireByteCount) }
    return size.count
  }

  /// Encodes the storage write's fields.
  public func write(to writer: inout WireWriter) {
    if let hardState { writer.value(1, hardState) }
    if let snapshot { writer.value(2, snapshot) }
    for position in entries.indices { writer.value(3, entries[position]) }
    for position in slotWrites.indices { writer.value(4, slotWrites[position]) }
  }

  /// Decodes a storage write from the reader's remaining fields.
  public init(reading reader: inout WireReader) throws(CodingError) {
    self.init()
    while let field = try reader.next() {
      switch field.number {
      case 1: hardState = try reader.value(field, of: "a storage write")
      case 2: snapshot = try reader.value(field, of: "a storage write")
      case 3: try reader.append(field, to: &entries, of: "a storage write")
      case 4: try reader.append(field, to: &slotWrites, of: "a storage write")
      default: break
      }
    }
  }
}

extension WireWriter {
  /// Writes a nested value as a field, even if it is empty.
  @inline(__always)
  mutating func value(_ number: UInt64, _ value: some WireValue) {
    header(number, count: value.wireByteCount)
    value.write(to: &self)
  }
}

extension WireReader {
  /// Decodes a nested value from a field.
  @inline(__always)
  func value<Value: WireValue>(_ field: Field, of kind: StaticString) throws(CodingError) -> Value {
    var inner = within(try field.bytes(of: kind))
    return try Value(reading: &inner)
  }

  /// Decodes one element of a repeated field and appends it to `list`.
  @inline(__always)
  func append<Value: WireValue>(_ field: Field, to list: inout [Value], of kind: StaticString) throws(CodingError) {
    if list.count >= limits.entriesMax { throw .limitExceeded("entries", limit: limits.entriesMax) }
    list.append(try value(field, of: kind))
  }

  /// Returns the next number in a packed field, or nil at its end.
  mutating func nextPacked() throws(CodingError) -> UInt64? { isAtEnd ? nil : try number() }
}
