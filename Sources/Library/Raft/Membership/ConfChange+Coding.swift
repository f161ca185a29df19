extension ConfChange {
  /// Encodes the change in etcd/raft's protobuf format. The kind and node are always written; a zero ID and an empty context are omitted.
  public func encoded() -> [UInt8] {
    var writer = ProtobufWriter()
    if id != 0 { writer.field(1, id) }
    writer.field(2, UInt64(kind.rawValue))
    writer.field(3, node.value)
    if !context.isEmpty { writer.field(4, context) }
    return writer.bytes
  }

  /// Decodes a change from etcd/raft's protobuf format. Missing fields default to zero, and unknown fields are skipped.
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` if the bytes are malformed.
  public init(decoding bytes: [UInt8]) throws(RaftError) {
    self.init(kind: .addNode, node: noNode)
    var reader = ProtobufReader(bytes[...])
    while let (field, value) = try reader.next() {
      switch field {
      case 1: id = try value.asNumber()
      case 2: kind = try ConfChangeKind(decoding: value)
      case 3: node = try NodeID(value.asNumber())
      case 4: context = Array(try value.asBytes())
      default: break
      }
    }
  }
}

extension ConfChangeKind {
  init(decoding value: ProtobufReader.Value) throws(RaftError) {
    let number = try value.asNumber()
    guard let kind = UInt8(exactly: number).flatMap(ConfChangeKind.init(rawValue:)) else {
      throw .invalidConfChange("unexpected conf type \(number)")
    }
    self = kind
  }
}
