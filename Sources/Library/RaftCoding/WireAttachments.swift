import Raft

/// Collects a message's rarely used fields during decoding, so that they can be set together at the end. `Message` stores these fields as
/// one group (its attachments), and each change to one of them copies the whole group.
struct WireAttachments {
  private var hasAny = false
  private var snapshot: Snapshot?
  private var context: [UInt8] = []
  private var vote: NodeID = noNode
  private var responses: [Message] = []
  private var incarnation: UInt64 = 0
  private var slotWrites: [SlotWrite] = []
  private var slotSequence: UInt64 = 0
  private var hintPart: UInt32 = 0
  private var hintPartCount: UInt32 = 0
  private var released: LogIndex?
  private var waiting: [NodeID] = []
  private var committedTerm: Term = 0
  private var committedIndex: LogIndex?

  /// Decodes a field, skipping it if it is unknown.
  mutating func take(_ field: WireReader.Field, _ reader: WireReader) throws(CodingError) {
    hasAny = true
    switch field.number {
    case Message.Field.snapshot: snapshot = try reader.value(field, of: "a message")
    case Message.Field.context: context = try reader.payload(try field.bytes(of: "a message"), "a context")
    case Message.Field.vote: vote = try NodeID(field.number(of: "a message"))
    case Message.Field.responses:
      let limit = reader.limits.responsesMax
      if responses.count >= limit { throw .limitExceeded("responses", limit: limit) }
      var inner = reader.within(try field.bytes(of: "a message"))
      inner.depth += 1
      responses.append(try Message(reading: &inner))
    case Message.Field.incarnation: incarnation = try field.number(of: "a message")
    case Message.Field.slotWrites: try reader.append(field, to: &slotWrites, of: "a message")
    case Message.Field.slotSequence: slotSequence = try field.number(of: "a message")
    case Message.Field.hintPart: hintPart = try Self.part(try field.number(of: "a message"))
    case Message.Field.hintPartCount: hintPartCount = try Self.part(try field.number(of: "a message"))
    case Message.Field.released: released = try field.number(of: "a message")
    case Message.Field.waiting:
      let limit: Int = reader.limits.membersMax
      if waiting.count >= limit { throw .limitExceeded("members", limit: limit) }
      waiting.append(try NodeID(field.number(of: "a message")))
    case Message.Field.committedTerm: committedTerm = Term(try field.number(of: "a message"))
    case Message.Field.committedIndex: committedIndex = try field.number(of: "a message")
    default: break
    }
  }

  /// Sets the accumulated fields on `message`.
  func attach(to message: inout Message) {
    if !hasAny { return }
    if let snapshot { message.snapshot = snapshot }
    if !context.isEmpty { message.context = context }
    if vote != noNode { message.vote = vote }
    if !responses.isEmpty { message.responses = responses }
    if incarnation != 0 { message.incarnation = incarnation }
    if !slotWrites.isEmpty { message.slotWrites = slotWrites }
    if slotSequence != 0 { message.slotSequence = slotSequence }
    if hintPart != 0 { message.hintPart = hintPart }
    if hintPartCount != 0 { message.hintPartCount = hintPartCount }
    if let released { message.release = DirectRelease(index: released, waiting: NodeIDSet(waiting)) }
    if let committedIndex { message.commitPosition = EntryPosition(term: committedTerm, index: committedIndex) }
  }

  private static func part(_ number: UInt64) throws(CodingError) -> UInt32 {
    guard let part = UInt32(exactly: number) else { throw .malformed("vote response part number or count \(number) exceeds 32 bits") }
    return part
  }
}
