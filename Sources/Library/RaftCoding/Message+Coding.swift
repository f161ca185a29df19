import Raft

extension Message: WireValue {
  /// The type's name in error messages.
  public static var wireName: String { "a message" }
  /// The type tag that precedes the encoded fields.
  public static var wireKind: UInt64 { 1 }

  /// Protobuf field numbers, in the order they are written. They match etcd/raft's, and fast-track fields start at 101.
  enum Field {
    static let kind: UInt64 = 1
    static let to: UInt64 = 2
    static let from: UInt64 = 3
    static let term: UInt64 = 4
    static let logTerm: UInt64 = 5
    static let index: UInt64 = 6
    static let entries: UInt64 = 7
    static let commit: UInt64 = 8
    static let snapshot: UInt64 = 9
    static let reject: UInt64 = 10
    static let rejectHint: UInt64 = 11
    static let context: UInt64 = 12
    static let vote: UInt64 = 13
    static let responses: UInt64 = 14
    static let fastPath: UInt64 = 101
    static let fastCommit: UInt64 = 102
    static let incarnation: UInt64 = 103
    static let slotWrites: UInt64 = 104
    static let slotSequence: UInt64 = 105
    static let hintPart: UInt64 = 106
    static let hintPartCount: UInt64 = 107
    static let acceptsVotesByID: UInt64 = 108
    static let wantsDirectCommit: UInt64 = 109
    static let isCopy: UInt64 = 110
    static let released: UInt64 = 111
    static let waiting: UInt64 = 112
    static let committedTerm: UInt64 = 113
    static let committedIndex: UInt64 = 114
    static let allowsMoves: UInt64 = 115
  }

  /// The size in bytes of the encoded fields.
  public var wireByteCount: Int {
    var size = WireSize()
    size.field(Field.kind, kind.wireNumber)
    size.field(Field.to, to.value)
    size.field(Field.from, from.value)
    size.field(Field.term, term.value)
    size.field(Field.logTerm, logTerm.value)
    size.field(Field.index, index)
    for position in entries.indices { size.message(Field.entries, count: entries[position].wireByteCount) }
    size.field(Field.commit, commit)
    size.field(Field.reject, reject)
    size.field(Field.rejectHint, rejectHint)
    size.field(Field.fastPath, fastPath)
    size.field(Field.fastCommit, fastCommit)
    size.field(Field.acceptsVotesByID, acceptsVotesByID)
    size.field(Field.wantsDirectCommit, wantsDirectCommit)
    size.field(Field.isCopy, isCopy)
    size.field(Field.allowsMoves, allowsMoves)
    return size.count + (hasAttachments ? attachedByteCount : 0)
  }

  private var attachedByteCount: Int {
    var size = WireSize()
    if let snapshot { size.message(Field.snapshot, count: snapshot.wireByteCount) }
    size.field(Field.context, context)
    size.field(Field.vote, vote?.value ?? 0)
    for response in responses { size.message(Field.responses, count: response.wireByteCount) }
    size.field(Field.incarnation, incarnation)
    for write in slotWrites { size.message(Field.slotWrites, count: write.wireByteCount) }
    size.field(Field.slotSequence, slotSequence)
    size.field(Field.hintPart, UInt64(hintPart))
    size.field(Field.hintPartCount, UInt64(hintPartCount))
    if let release {
      size.fieldAlways(Field.released, release.index)
      for node in release.waiting { size.fieldAlways(Field.waiting, node.value) }
    }
    if let commitPosition {
      size.field(Field.committedTerm, commitPosition.term.value)
      size.fieldAlways(Field.committedIndex, commitPosition.index)
    }
    return size.count
  }

  /// Encodes the message's fields.
  public func write(to writer: inout WireWriter) {
    let hasAttachments = hasAttachments
    writer.field(Field.kind, kind.wireNumber)
    writer.field(Field.to, to.value)
    writer.field(Field.from, from.value)
    writer.field(Field.term, term.value)
    writer.field(Field.logTerm, logTerm.value)
    writer.field(Field.index, index)
    for position in entries.indices { writer.value(Field.entries, entries[position]) }
    writer.field(Field.commit, commit)
    if hasAttachments, let snapshot { writer.value(Field.snapshot, snapshot) }
    writer.field(Field.reject, reject)
    writer.field(Field.rejectHint, rejectHint)
    if hasAttachments {
      writer.field(Field.context, context)
      writer.field(Field.vote, vote?.value ?? 0)
      for response in responses { writer.value(Field.responses, response) }
    }
    writer.field(Field.fastPath, fastPath)
    writer.field(Field.fastCommit, fastCommit)
    if hasAttachments { writeFastAttachments(to: &writer) }
    writer.field(Field.acceptsVotesByID, acceptsVotesByID)
    writer.field(Field.wantsDirectCommit, wantsDirectCommit)
    writer.field(Field.isCopy, isCopy)
    if hasAttachments, let release {
      writer.fieldAlways(Field.released, release.index)
      for node in release.waiting { writer.fieldAlways(Field.waiting, node.value) }
    }
    if hasAttachments, let commitPosition {
      writer.field(Field.committedTerm, commitPosition.term.value)
      writer.fieldAlways(Field.committedIndex, commitPosition.index)
    }
    writer.field(Field.allowsMoves, allowsMoves)
  }

  private func writeFastAttachments(to writer: inout WireWriter) {
    writer.field(Field.incarnation, incarnation)
    for write in slotWrites { writer.value(Field.slotWrites, write) }
    writer.field(Field.slotSequence, slotSequence)
    writer.field(Field.hintPart, UInt64(hintPart))
    writer.field(Field.hintPartCount, UInt64(hintPartCount))
  }

  /// Decodes a message from the reader's remaining fields.
  public init(reading reader: inout WireReader) throws(CodingError) {
    let depthMax = reader.limits.responseDepthMax
    if reader.depth > depthMax { throw .limitExceeded("nested messages", limit: depthMax) }
    self.init(kind: .hup)
    var attached = WireAttachments()
    while let field = try reader.next() {
      switch field.number {
      case Field.kind: kind = try MessageKind(wireNumber: try field.number(of: "a message"))
      case Field.to: to = try NodeID(field.number(of: "a message"))
      case Field.from: from = try NodeID(field.number(of: "a message"))
      case Field.term: term = Term(try field.number(of: "a message"))
      case Field.logTerm: logTerm = Term(try field.number(of: "a message"))
      case Field.index: index = try field.number(of: "a message")
      case Field.entries: try reader.append(field, to: &entries, of: "a message")
      case Field.commit: commit = try field.number(of: "a message")
      case Field.reject: reject = try field.boolean(of: "a message")
      case Field.rejectHint: rejectHint = try field.number(of: "a message")
      case Field.fastPath: fastPath = try field.boolean(of: "a message")
      case Field.fastCommit: fastCommit = try field.number(of: "a message")
      case Field.acceptsVotesByID: acceptsVotesByID = try field.boolean(of: "a message")
      case Field.wantsDirectCommit: wantsDirectCommit = try field.boolean(of: "a message")
      case Field.isCopy: isCopy = try field.boolean(of: "a message")
      case Field.allowsMoves: allowsMoves = try field.boolean(of: "a message")
      default: try attached.take(field, reader)
      }
    }
    attached.attach(to: &self)
  }
}

extension MessageKind {
  /// etcd/raft's number for this kind. Fast-track kinds start at 101 to avoid colliding with future etcd/raft kinds.
  var wireNumber: UInt64 {
    switch self {
    case .fastProposal: 101
    case .fastVote: 102
    case .hup, .beat, .propose, .append, .appendResponse, .vote, .voteResponse, .snapshot, .heartbeat, .heartbeatResponse, .unreachable,
      .snapshotStatus, .checkQuorum, .transferLeader, .timeoutNow, .readIndex, .readIndexResponse, .preVote, .preVoteResponse,
      .storageAppend, .storageAppendResponse, .storageApply, .storageApplyResponse, .forgetLeader:
      UInt64(rawValue)
    }
  }

  init(wireNumber number: UInt64) throws(CodingError) {
    switch number {
    case 101: self = .fastProposal
    case 102: self = .fastVote
    default:
      let kind = UInt8(exactly: number).flatMap(MessageKind.init(rawValue:))
      guard let kind, kind != .fastProposal, kind != .fastVote else { throw .unknownCase(number, of: "kind of message") }
      self = kind
    }
  }
}
