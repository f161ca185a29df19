extension ConfChangeV2 {
  /// Encodes the change in etcd/raft's protobuf format. The `transition` field is always written, so an empty change, which is used to exit
  /// a joint configuration, is encoded as two bytes. When the leader exits a joint configuration automatically, it proposes an empty
  /// payload instead. Both forms decode to the same change.
  public func encoded() -> [UInt8] {
    var writer = ProtobufWriter()
    writer.field(1, UInt64(transition.rawValue))
    for change in changes {
      var step = ProtobufWriter()
      step.field(1, UInt64(change.kind.rawValue))
      step.field(2, change.node.value)
      writer.field(2, step.bytes)
    }
    if !context.isEmpty { writer.field(3, context) }
    return writer.bytes
  }

  /// Decodes a change from etcd/raft's protobuf format. Missing fields default to zero or empty, and unknown fields are skipped.
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` if the bytes are malformed.
  public init(decoding bytes: [UInt8]) throws(RaftError) {
    self.init()
    var reader = ProtobufReader(bytes[...])
    while let (field, value) = try reader.next() {
      switch field {
      case 1: transition = try ConfChangeTransition(decoding: value)
      case 2: changes.append(try ConfChangeSingle(decoding: try value.asBytes()))
      case 3: context = Array(try value.asBytes())
      default: break
      }
    }
  }
}

extension ConfChangeTransition {
  fileprivate init(decoding value: ProtobufReader.Value) throws(RaftError) {
    let number = try value.asNumber()
    guard let transition = UInt8(exactly: number).flatMap(ConfChangeTransition.init(rawValue:)) else {
      throw .invalidConfChange("unexpected transition \(number)")
    }
    self = transition
  }
}

extension ConfChangeSingle {
  fileprivate init(decoding bytes: ArraySlice<UInt8>) throws(RaftError) {
    self.init(kind: .addNode, node: noNode)
    var reader = ProtobufReader(bytes)
    while let (field, value) = try reader.next() {
      switch field {
      case 1: kind = try ConfChangeKind(decoding: value)
      case 2: node = try NodeID(value.asNumber())
      default: break
      }
    }
  }
}
