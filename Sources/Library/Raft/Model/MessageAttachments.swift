/// The rarely used fields of a message, stored out of line so that messages are cheap to copy on hot paths.
final class MessageAttachments: Hashable, Sendable {
  let snapshot: Snapshot?
  let context: [UInt8]
  let responses: [Message]
  let vote: NodeID
  let incarnation: UInt64
  let slotWrites: [SlotWrite]
  let slotSequence: UInt64
  let hintPart: UInt32
  let hintPartCount: UInt32
  let release: DirectRelease?
  let commitPosition: EntryPosition?

  static let none = MessageAttachments()

  init(
    snapshot: Snapshot? = nil, context: [UInt8] = [], responses: [Message] = [], vote: NodeID = noNode, incarnation: UInt64 = 0,
    slotWrites: [SlotWrite] = [], slotSequence: UInt64 = 0, hintPart: UInt32 = 0, hintPartCount: UInt32 = 0, release: DirectRelease? = nil,
    commitPosition: EntryPosition? = nil
  ) {
    self.snapshot = snapshot
    self.context = context
    self.responses = responses
    self.vote = vote
    self.incarnation = incarnation
    self.slotWrites = slotWrites
    self.slotSequence = slotSequence
    self.hintPart = hintPart
    self.hintPartCount = hintPartCount
    self.release = release
    self.commitPosition = commitPosition
  }

  /// Returns a copy with the given fields replaced. Returns nil if every field of the copy is empty, so that a message whose attachments
  /// were cleared equals a message that never had any.
  func with(
    snapshot: Snapshot?? = nil, context: [UInt8]? = nil, responses: [Message]? = nil, vote: NodeID? = nil, incarnation: UInt64? = nil,
    slotWrites: [SlotWrite]? = nil, slotSequence: UInt64? = nil, hintPart: UInt32? = nil, hintPartCount: UInt32? = nil,
    release: DirectRelease?? = nil, commitPosition: EntryPosition?? = nil
  ) -> MessageAttachments? {
    let copy = MessageAttachments(
      snapshot: snapshot ?? self.snapshot, context: context ?? self.context, responses: responses ?? self.responses,
      vote: vote ?? self.vote, incarnation: incarnation ?? self.incarnation, slotWrites: slotWrites ?? self.slotWrites,
      slotSequence: slotSequence ?? self.slotSequence, hintPart: hintPart ?? self.hintPart,
      hintPartCount: hintPartCount ?? self.hintPartCount, release: release ?? self.release,
      commitPosition: commitPosition ?? self.commitPosition)
    return copy == .none ? nil : copy
  }

  static func == (left: MessageAttachments, right: MessageAttachments) -> Bool {
    if left === right { return true }
    return left.snapshot == right.snapshot && left.context == right.context && left.responses == right.responses
      && left.vote == right.vote && left.incarnation == right.incarnation && left.slotWrites == right.slotWrites
      && left.slotSequence == right.slotSequence && left.hintPart == right.hintPart && left.hintPartCount == right.hintPartCount
      && left.release == right.release && left.commitPosition == right.commitPosition
  }

  func hash(into hasher: inout Hasher) {
    hasher.combine(snapshot)
    hasher.combine(context)
    hasher.combine(responses)
    hasher.combine(vote)
    hasher.combine(incarnation)
    hasher.combine(slotWrites)
    hasher.combine(slotSequence)
    hasher.combine(hintPart)
    hasher.combine(hintPartCount)
    hasher.combine(release)
    hasher.combine(commitPosition)
  }
}

extension MessageAttachments: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(snapshot)
    encoder.encode(context)
    encoder.encode(byName: responses)
    encoder.encode(vote)
    encoder.encode(incarnation: incarnation)
    encoder.encode(slotWrites)
    if !encoder.omits(.counts) { encoder.encode(slotSequence) }
    encoder.encode(Int(hintPart))
    encoder.encode(Int(hintPartCount))
    if let release { encoder.encode(release) }
    if let commitPosition {
      encoder.encode("commit")
      encoder.encode(commitPosition.term)
      encoder.encode(commitPosition.index)
    }
  }
}
