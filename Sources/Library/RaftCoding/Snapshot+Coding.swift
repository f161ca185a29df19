import Raft

extension Snapshot: WireValue {
  /// The type's name in error messages.
  public static var wireName: String { "a snapshot" }
  /// The type tag that precedes the encoded fields.
  public static var wireKind: UInt64 { 5 }

  /// The size of the nested metadata message, which holds the configuration, index and term.
  private var metadataByteCount: Int {
    var size = WireSize()
    let membership = confState.wireByteCount
    if membership > 0 { size.message(1, count: membership) }
    size.field(2, index)
    size.field(3, term.value)
    return size.count
  }

  /// The size in bytes of the encoded fields.
  public var wireByteCount: Int {
    var size = WireSize()
    size.field(1, data)
    let metadata = metadataByteCount
    if metadata > 0 { size.message(2, count: metadata) }
    return size.count
  }

  /// Encodes the snapshot's fields.
  public func write(to writer: inout WireWriter) {
    writer.field(1, data)
    let metadata = metadataByteCount
    if metadata == 0 { return }
    writer.header(2, count: metadata)
    let membership = confState
    let membershipByteCount = membership.wireByteCount
    if membershipByteCount > 0 {
      writer.header(1, count: membershipByteCount)
      membership.write(to: &writer)
    }
    writer.field(2, index)
    writer.field(3, term.value)
  }

  /// Decodes a snapshot from the reader's remaining fields.
  public init(reading reader: inout WireReader) throws(CodingError) {
    var (data, confState, index, term): ([UInt8], ConfState, LogIndex, Term) = ([], ConfState(), 0, 0)
    while let field = try reader.next() {
      switch field.number {
      case 1: data = try reader.payload(try field.bytes(of: "a snapshot"), "a snapshot's data")
      case 2:
        var metadata = reader.within(try field.bytes(of: "a snapshot"))
        while let field = try metadata.next() {
          switch field.number {
          case 1:
            var membership = metadata.within(try field.bytes(of: "a snapshot"))
            confState = try ConfState(reading: &membership)
          case 2: index = try field.number(of: "a snapshot")
          case 3: term = Term(try field.number(of: "a snapshot"))
          default: break
          }
        }
      default: break
      }
    }
    self.init(data: data, confState: confState, index: index, term: term)
  }
}
