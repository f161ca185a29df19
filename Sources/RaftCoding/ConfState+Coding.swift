import Raft

extension ConfState: WireValue {
  /// What errors call it.
  public static var wireName: String { "a membership" }
  /// The number of its kind in front of its bytes.
  public static var wireKind: UInt64 { 6 }

  /// The lists with etcd/raft's numbers of their fields.
  private static var lists: [(field: UInt64, path: WritableKeyPath<ConfState, [NodeID]>)] {
    [(1, \.voters), (2, \.learners), (3, \.votersOutgoing), (4, \.learnersNext)]
  }

  /// How many bytes its fields take.
  public var wireByteCount: Int {
    var size = WireSize()
    for (field, path) in Self.lists {
      for id in self[keyPath: path] { size.fieldAlways(field, id.value) }
    }
    size.field(5, autoLeave)
    return size.count
  }

  /// Writes its fields.
  public func write(to writer: inout WireWriter) {
    for (field, path) in Self.lists {
      for id in self[keyPath: path] { writer.fieldAlways(field, id.value) }
    }
    writer.field(5, autoLeave)
  }

  /// Reads it from all fields that are left.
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

  /// Takes one node, or, as newer writers of protobuf may pack them, several.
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
