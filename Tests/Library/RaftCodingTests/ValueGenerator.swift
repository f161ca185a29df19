import Raft

/// Generates seeded random values of every encodable type.
struct ValueGenerator {
  private var state: UInt64

  init(seed: UInt64) { state = seed }

  mutating func below(_ bound: Int) -> Int { Int(next() % UInt64(bound)) }

  private mutating func next() -> UInt64 {
    state &+= 0x9E37_79B9_7F4A_7C15
    return state.mixed
  }

  /// Returns a number of random bit width, biased toward zero.
  mutating func number() -> UInt64 {
    switch below(4) {
    case 0: 0
    case 1: UInt64(below(300))
    default: next() >> UInt64(below(64))
    }
  }

  mutating func bytes(upTo count: Int = 40) -> [UInt8] { (0..<below(count)).map { _ in UInt8(below(256)) } }

  private mutating func list<Element>(upTo count: Int, _ make: (inout ValueGenerator) -> Element) -> [Element] {
    var list: [Element] = []
    for _ in 0..<below(count + 1) { list.append(make(&self)) }
    return list
  }

  mutating func entry() -> Entry {
    var entry = Entry(
      term: Term(number()), index: number(), kind: EntryKind.allCases[below(3)],
      insertedBy: InsertedBy.allCases[below(InsertedBy.allCases.count)],
      content: ContentID(node: NodeID(number()), incarnation: number(), sequence: number()), data: bytes())
    entry.namesNormalKind = entry.kind == .normal && below(4) == 0
    if below(4) == 0 { entry.payloadDigest = UInt32(truncatingIfNeeded: number()) }
    return entry
  }

  mutating func confState() -> ConfState {
    ConfState(
      voters: list(upTo: 5) { NodeID($0.number()) }, learners: list(upTo: 2) { NodeID($0.number()) },
      votersOutgoing: list(upTo: 2) { NodeID($0.number()) },
      learnersNext: list(upTo: 2) { NodeID($0.number()) }, autoLeave: below(2) == 0)
  }

  mutating func snapshot() -> Snapshot {
    below(4) == 0 ? Snapshot() : Snapshot(data: bytes(), confState: confState(), index: number(), term: Term(number()))
  }

  mutating func hardState() -> HardState {
    HardState(term: Term(number()), vote: NodeID(number()), commit: number(), incarnation: number())
  }

  mutating func slotWrite() -> SlotWrite { below(2) == 0 ? .insert(entry()) : .remove(number()) }

  mutating func storageWrite() -> StorageWrite {
    StorageWrite(
      hardState: below(2) == 0 ? hardState() : nil, snapshot: below(3) == 0 ? snapshot() : nil, entries: list(upTo: 4) { $0.entry() },
      slotWrites: list(upTo: 3) { $0.slotWrite() })
  }

  mutating func message(depth: Int = 0) -> Message {
    let kinds = MessageKind.allCases
    var message = Message(
      kind: kinds[below(kinds.count)], to: NodeID(number()), from: NodeID(number()), term: Term(number()), logTerm: Term(number()),
      index: number(),
      entries: list(upTo: 4) { $0.entry() }, commit: number(), fastCommit: number(), reject: below(2) == 0, rejectHint: number(),
      fastPath: below(2) == 0)
    message.acceptsVotesByID = below(3) == 0
    message.allowsMoves = below(3) == 0
    if below(3) == 0 { message.snapshot = snapshot() }
    if below(3) == 0 { message.context = bytes(upTo: 12) }
    if below(3) == 0 { message.vote = NodeID(number()) }
    if below(3) == 0 { message.incarnation = number() }
    if below(3) == 0 { message.slotWrites = list(upTo: 3) { $0.slotWrite() } }
    if below(3) == 0 { message.slotSequence = number() }
    if below(4) == 0 { message.hintPart = UInt32(truncatingIfNeeded: number()) }
    if below(4) == 0 { message.hintPartCount = UInt32(truncatingIfNeeded: number()) }
    if depth == 0 && below(4) == 0 { message.responses = list(upTo: 3) { $0.message(depth: 1) } }
    return message
  }
}
