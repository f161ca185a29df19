import Foundation
import Raft
import RaftCoding
import TestSupport
import Testing

@Suite("Malformed input is rejected") struct RefusalTests {
  private let message: Message = {
    var message = Message(kind: .append, to: 2, from: 1, term: 5, logTerm: 4, index: 9, entries: [Entry(term: 5, index: 10, data: [1, 2])])
    message.context = [3]
    message.slotWrites = [.remove(4)]
    return message
  }()

  @Test("An unknown version is rejected, naming its number") func version() {
    var bytes = message.encoded()
    bytes[0] = 7
    let error = #expect(throws: CodingError.unknownVersion(7)) { try Message(decoding: bytes) }
    #expect(error?.description == "format version 7 is unknown; this library reads version 1")
  }

  @Test("A value of another type is rejected, naming the expected type") func kind() {
    let error = #expect(throws: CodingError.self) { try Entry(decoding: message.encoded()) }
    #expect(error?.description == "expected an entry, found a value with type tag 1")
  }

  @Test("A truncated encoding never decodes to the original value") func prefixes() throws {
    let bytes = message.encoded()
    for count in 0..<bytes.count {
      if let part = try? Message(decoding: Array(bytes[..<count])) { #expect(part != message, "\(count) bytes") }
    }
    #expect(throws: CodingError.truncated) { try Message(decoding: []) }
  }

  @Test(
    "Invalid wire types, lengths and numbers are reported",
    arguments: [
      ([0x0a, 1, 1], .wrongEncoding(field: 1, of: "a message")), ([0x38, 1], .wrongEncoding(field: 7, of: "a message")),
      ([0x3a, 5, 1], .truncated), ([0x10, 0x80], .truncated), ([0x19, 1], .truncated),
      ([0x62, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1, 0], .truncated),
      ([0x10, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 2], .malformed("a number is longer than 64 bits")),
      ([0x00, 1], .malformed("field number 0 is invalid")), ([0x0b], .malformed("wire type 3 is not supported")),
      ([0x3a, 2, 0x08, 3], .unknownCase(3, of: "kind of entry")),
      ([0xc2, 6, 0], .malformed("a slot write has neither an entry nor an index")),
      ([0xd0, 6, 0xff, 0xff, 0xff, 0xff, 0xff, 1], .malformed("vote response part number or count 68719476735 exceeds 32 bits")),
    ] as [([UInt8], CodingError)])
  func malformed(bytes: [UInt8], error: CodingError) {
    #expect(throws: error) { try Message(decodingProtobuf: bytes) }
  }

  @Test("Every size is limited") func limits() throws {
    var limits = CodingLimits()
    limits.payloadBytesMax = 2
    limits.entriesMax = 2
    limits.membersMax = 2
    limits.responsesMax = 2
    limits.responseDepthMax = 1
    func read(_ message: Message) throws { _ = try Message(decoding: message.encoded(), limits: limits) }
    func snapshot(_ snapshot: Snapshot) -> Message {
      var message = Message(kind: .snapshot)
      message.snapshot = snapshot
      return message
    }
    func answered(_ responses: [Message]) -> Message {
      var message = Message(kind: .storageAppend)
      message.responses = responses
      return message
    }
    func bearing(_ context: [UInt8]) -> Message {
      var message = Message(kind: .heartbeat)
      message.context = context
      return message
    }
    let answer = Message(kind: .voteResponse)
    let allowed = [
      Message(kind: .append, entries: [Entry(data: [1, 2]), Entry()]),
      snapshot(Snapshot(data: [1, 2], confState: ConfState(voters: [1, 2]))),
      answered([answer, answer]), bearing([1, 2]),
    ]
    for message in allowed { try read(message) }
    let refused = [
      Message(kind: .append, entries: [Entry(data: [1, 2, 3])]), Message(kind: .append, entries: [Entry(), Entry(), Entry()]),
      snapshot(Snapshot(data: [1, 2, 3])), snapshot(Snapshot(confState: ConfState(learners: [1, 2, 3]))),
      answered([answer, answer, answer]), answered([answered([answered([answer])])]), bearing([1, 2, 3]),
    ]
    for message in refused { #expect(throws: CodingError.self) { try read(message) } }
  }

  private static let environment = ProcessInfo.processInfo.environment
  /// Set `FASTRAFT_SEEDS`, for example to 10000000, to change the number of fuzz cases.
  private static let fuzzCount =
    (environment["FASTRAFT_CODING"] ?? environment["FASTRAFT_SEEDS"]).flatMap(Int.init) ?? Sample.size(10_000, full: 100_000)

  @Test("A corrupted encoding is rejected, or decodes to a value that round-trips") func fuzz() {
    var acceptedCount = 0
    for original in 0..<UInt64(Self.fuzzCount / 8) {
      var maker = ValueGenerator(seed: original)
      let isMessage = maker.below(4) > 0
      let bytes = isMessage ? maker.message().encoded() : maker.storageWrite().encoded()
      for damage in 0..<UInt64(8) {
        let damaged = Self.damaged(bytes, seed: original * 8 + damage)
        switch isMessage ? roundTrips(damaged, Message.self) : roundTrips(damaged, StorageWrite.self) {
        case nil: continue
        case true?: acceptedCount += 1
        case false?: Issue.record("value \(original), damage \(damage) does not come back as it was read: \(damaged)")
        }
      }
    }
    #expect(acceptedCount > Self.fuzzCount / 50 && acceptedCount < Self.fuzzCount - Self.fuzzCount / 50)
  }

  /// Applies one to four random mutations to `bytes`.
  private static func damaged(_ bytes: [UInt8], seed: UInt64) -> [UInt8] {
    var bytes = bytes
    var damage = ValueGenerator(seed: seed &+ 1 << 31)
    for _ in 0...damage.below(4) {
      let position = damage.below(bytes.count)
      switch damage.below(4) {
      case 0: bytes[position] = UInt8(damage.below(256))
      case 1: bytes[position] ^= 1 << UInt8(damage.below(8))
      case 2: bytes.insert(UInt8(damage.below(256)), at: position)
      default: bytes.removeSubrange(position..<min(bytes.count, position + 1 + damage.below(3)))
      }
      if bytes.isEmpty { bytes = [1] }
    }
    return bytes
  }

  /// Returns whether the decoded value survives a round trip, or nil if the bytes are rejected.
  private func roundTrips<Value: WireValue & Equatable>(_ bytes: [UInt8], _ type: Value.Type) -> Bool? {
    guard let value = try? Value(decoding: bytes) else { return nil }
    return (try? Value(decoding: value.encoded())) == value
  }
}
