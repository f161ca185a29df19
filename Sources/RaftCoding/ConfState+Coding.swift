import Raft

extension ConfState: WireValue {
  /// The type's name in error messages.
  public static var wireName: String { "a membership" }
  /// The type tag that precedes the encoded fields.
  public static var wireKind: UInt64 { 6 }

  /// The node lists, with their etcd/raft field numbers.
  private static var lists: [(field: UInt64, path: WritableKeyPath<ConfState, [NodeID]>)] {
    [(1, \.voters), (2, \.learners), (3, \.votersOutgoing), (4, \.learnersNext)]
  }

  /// The size in bytes of the encoded fields.
  public var wireByteCount: Int {
    var size = WireSize()
    for (field, path) in Self.lists {
      for id in self[keyPath: path] { size.fieldAlways(field, id.value) }
    }
    size.field(5, autoLeave)
    return size.count
  }

  /// Encodes the configuration's fields.
  public func write(to writer: inout WireWriter) {
    for (field, path) in Self.lists {
      for id in self[keyPath: path] { writer.fieldAlways(field, id.value) }
    }
    writer.field(5, autoLeave)
  }

  /// Decodes a configuration from the reader's remaining fields.
  public init(reading reader: inout WireReader) throws(CodingError) {
    self.init()
    while let field = try reader.next() {
      if field.number == 5 {
        autoLeave = try field.boolean(of: "a membership")
      } else if let list = Self.lists.first(where: { $0.field == field.number }) {
        try take(field, into: list.path, reader)
      }
    }
  }

  /// Decodes a single node ID or a packed list, which newer protobuf encoders may produce.
  private mutating func take(
    _ field: WireReader.Field, into path: WritableKeyPath<ConfState, [NodeID]>, _ reader: WireReader
  ) throws(CodingError) {
    if case .bytes(let range) = field.value {
      var packed = reader.within(range)
      while let id = try packed.nextPacked() { try add(NodeID(id), to: path, reader.limits) }
    } else {
      try add(try NodeID(field.number(of: "a membership")), to: path, reader.limits)
    }
  }

  private mutating func add(
    _ id: NodeID, to path: WritableKeyPath<ConfState, [NodeID]>, _ limits: CodingLimits
  ) throws(CodingError) {
    if self[keyPath: path].count == limits.membersMax { throw .limitExceeded("members", limit: limits.membersMax) }
    self[keyPath: path].append(id)
  }
}
