import Raft

extension HardState: WireValue {
  /// The type's name in error messages.
  public static var wireName: String { "a hard state" }
  /// The type tag that precedes the encoded fields.
  public static var wireKind: UInt64 { 3 }

  /// The size in bytes of the encoded fields.
  public var wireByteCount: Int {
    var size = WireSize()
    size.field(1, term.value)
    size.field(2, voteOrNoNode.value)
    size.field(3, commit)
    size.field(101, incarnation)
    return size.count
  }

  /// Encodes the hard state's fields.
  public func write(to writer: inout WireWriter) {
    writer.field(1, term.value)
    writer.field(2, voteOrNoNode.value)
    writer.field(3, commit)
    writer.field(101, incarnation)
  }

  /// Decodes a hard state from the reader's remaining fields.
  public init(reading reader: inout WireReader) throws(CodingError) {
    self.init()
    while let field = try reader.next() {
      switch field.number {
      case 1: term = Term(try field.number(of: "a hard state"))
      case 2: vote = try NodeID(field.number(of: "a hard state"))
      case 3: commit = try field.number(of: "a hard state")
      case 101: incarnation = try field.number(of: "a hard state")
      default: break
      }
    }
  }
}
