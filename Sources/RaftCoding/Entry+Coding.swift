import Raft

extension Entry: WireValue {
  /// What errors call it.
  public static var wireName: String { "an entry" }
  /// The number of its kind in front of its bytes.
  public static var wireKind: UInt64 { 2 }

  /// etcd/raft's numbers, and from 101 on those of the fast track.
  private enum Field {
    static let kind: UInt64 = 1
    static let term: UInt64 = 2
    static let index: UInt64 = 3
    static let data: UInt64 = 4
    static let insertedBy: UInt64 = 101
    static let contentNode: UInt64 = 102
    static let contentIncarnation: UInt64 = 103
    static let contentSequence: UInt64 = 104
  }

  /// How many bytes its fields take.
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
    return size.count
  }

  /// Writes its fields.
  public func write(to writer: inout WireWriter) {
    if kind != .normal || namesNormalKind { writer.fieldAlways(Field.kind, UInt64(kind.rawValue)) }
    writer.field(Field.term, term.value)
    writer.field(Field.index, index)
    writer.field(Field.data, data)
    writer.field(Field.insertedBy, UInt64(insertedBy.rawValue))
    writer.field(Field.contentNode, content.node.value)
    writer.field(Field.contentIncarnation, content.incarnation)
    writer.field(Field.contentSequence, content.sequence)
  }

  /// Reads it from all fields that are left.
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
      throw .unknownCase(number, of: "mark of who inserted")
    }
    self = by
  }
}
