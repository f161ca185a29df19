import Raft

extension Entry: WireValue {
  /// The type's name in error messages.
  public static var wireName: String { "an entry" }
  /// The type tag that precedes the encoded fields.
  public static var wireKind: UInt64 { 2 }

  /// Protobuf field numbers. They match etcd/raft's, and fast-track fields start at 101.
  private enum Field {
    static let kind: UInt64 = 1
    static let term: UInt64 = 2
    static let index: UInt64 = 3
    static let data: UInt64 = 4
    static let insertedBy: UInt64 = 101
    static let contentNode: UInt64 = 102
    static let contentIncarnation: UInt64 = 103
    static let contentSequence: UInt64 = 104
    static let payloadDigest: UInt64 = 105
  }

  /// The size in bytes of the encoded fields.
  public var wireByteCount: Int {
    var size = WireSize()
    if kind != .normal || namesNormalKind { size.fieldAlways(Field.kind, UInt64(kind.rawValue)) }
    size.field(Field.term, term.value)
    size.field(Field.index, index)
    size.field(Field.data, data)
    size.field(Field.insertedBy, UInt64(insertedBy.rawValue))
    size.field(Field.contentNode, content.node.value)
    size.field(Field.contentIncarnation, content.incarnation)
    size.field(Field.contentSequence, content.sequence)
    size.field(Field.payloadDigest, UInt64(payloadDigest))
    return size.count
  }

  /// Encodes the entry's fields.
  public func write(to writer: inout WireWriter) {
    if kind != .normal || namesNormalKind { writer.fieldAlways(Field.kind, UInt64(kind.rawValue)) }
    writer.field(Field.term, term.value)
    writer.field(Field.index, index)
    writer.field(Field.data, data)
    writer.field(Field.insertedBy, UInt64(insertedBy.rawValue))
    writer.field(Field.contentNode, content.node.value)
    writer.field(Field.contentIncarnation, content.incarnation)
    writer.field(Field.contentSequence, content.sequence)
    writer.field(Field.payloadDigest, UInt64(payloadDigest))
  }

  /// Decodes an entry from the reader's remaining fields.
  public init(reading reader: inout WireReader) throws(CodingError) {
    self.init()
    while let field = try reader.next() {
      switch field.number {
      case Field.kind:
        kind = try EntryKind(wire: try field.number(of: "an entry"))
        namesNormalKind = kind == .normal
      case Field.term: term = Term(try field.number(of: "an entry"))
      case Field.index: index = try field.number(of: "an entry")
      case Field.data: data = try reader.payload(try field.bytes(of: "an entry"), "an entry's payload")
      case Field.insertedBy: insertedBy = try InsertedBy(wire: try field.number(of: "an entry"))
      case Field.contentNode: content.node = try NodeID(field.number(of: "an entry"))
      case Field.contentIncarnation: content.incarnation = try field.number(of: "an entry")
      case Field.contentSequence: content.sequence = try field.number(of: "an entry")
      case Field.payloadDigest:
        let number: UInt64 = try field.number(of: "an entry")
        guard let digest = UInt32(exactly: number) else { throw .malformed("payload digest \(number) exceeds 32 bits") }
        payloadDigest = digest
      default: break
      }
    }
  }
}

extension EntryKind {
  fileprivate init(wire number: UInt64) throws(CodingError) {
    guard let kind = UInt8(exactly: number).flatMap(EntryKind.init(rawValue:)) else { throw .unknownCase(number, of: "kind of entry") }
    self = kind
  }
}

extension InsertedBy {
  fileprivate init(wire number: UInt64) throws(CodingError) {
    guard let by = UInt8(exactly: number).flatMap(InsertedBy.init(rawValue:)) else {
      throw .unknownCase(number, of: "insertedBy value")
    }
    self = by
  }
}
