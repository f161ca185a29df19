import Raft

extension ConfState: WireValue {
  /// The type's name in error messages.
  public static var wireName: String { "a membership" }
  /// The type tag that precedes the encoded fields.
  public static var wireKind: UInt64 { 6 }

  /// The node lists, with their etcd/raft field numbers.
  private var lists: [(field: UInt64, nodes: [NodeID])] { [(1, voters), (2, learners), (3, votersOutgoing), (4, learnersNext)] }

  /// The size in bytes of the encoded fields.
  public var wireByteCount: Int {
    var size = WireSize()
    for (field, nodes) in lists {
      for id in nodes { size.fieldAlways(field, id.value) }
    }
    size.field(5, autoLeave)
    return size.count
  }

  /// Encodes the configuration's fields.
  public func write(to writer: inout WireWriter) {
    for (field, nodes) in lists {
      for id in nodes { writer.fieldAlways(field, id.value) }
    }
    writer.field(5, autoLeave)
  }

  /// Decodes a configuration from the reader's remaining fields.
  public init(reading reader: inout WireReader) throws(CodingError) {
    self.init()
    while let field = try reader.next() {
      switch field.number {
      case 1: try Self.take(field, into: &voters, reader)
      case 2: try Self.take(field, into: &learners, reader)
      case 3: try Self.take(field, into: &votersOutgoing, reader)
      case 4: try Self.take(field, into: &learnersNext, reader)
      case 5: autoLeave = try field.boolean(of: "a membership")
      default: break
      }
    }
  }

  /// Decodes a single node ID or a packed list, which newer protobuf encoders may produce.
  private static func take(_ field: WireReader.Field, into nodes: inout [NodeID], _ reader: WireReader) throws(CodingError) {
    if case .bytes(let range) = field.value {
      var packed = reader.within(range)
      while let id = try packed.nextPacked() { try add(NodeID(id), to: &nodes, reader.limits) }
    } else {
      try add(try NodeID(field.number(of: "a membership")), to: &nodes, reader.limits)
    }
  }

  private static func add(_ id: NodeID, to nodes: inout [NodeID], _ limits: CodingLimits) throws(CodingError) {
    if nodes.count == limits.membersMax { throw .limitExceeded("members", limit: limits.membersMax) }
    nodes.append(id)
  }
}
