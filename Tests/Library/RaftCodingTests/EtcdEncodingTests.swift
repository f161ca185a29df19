import Raft
import RaftCoding
import Testing

/// The expected bytes are written out directly from etcd/raft's published schema (`raftpb/raft.proto`).
@Suite("etcd/raft's encoding") struct EtcdEncodingTests {
  /// A term 5 append with one entry, as encoded by etcd/raft releases that omit unset fields.
  private static let newest: [UInt8] = [
    0x08, 3, 0x10, 2, 0x18, 1, 0x20, 5, 0x28, 4, 0x30, 9,  // type, to, from, term, logTerm, index
    0x3a, 7, 0x10, 5, 0x18, 10, 0x22, 1, 0x61,  // entries: term, index, data
    0x40, 8,  // commit
  ]

  /// The same message as encoded by earlier releases, which write zero values: the entry type, an empty snapshot and the reject fields.
  private static let earlier: [UInt8] = [
    0x08, 3, 0x10, 2, 0x18, 1, 0x20, 5, 0x28, 4, 0x30, 9, 0x3a, 9, 0x08, 0, 0x10, 5, 0x18, 10, 0x22, 1, 0x61, 0x40, 8,
    0x4a, 8, 0x12, 6, 0x0a, 0, 0x10, 0, 0x18, 0, 0x50, 0, 0x58, 0,
  ]

  private let append = Message(
    kind: .append, to: 2, from: 1, term: 5, logTerm: 4, index: 9, entries: [Entry(term: 5, index: 10, data: [0x61])], commit: 8)

  @Test("A message from the latest release round-trips byte for byte") func newestRelease() throws {
    #expect(try Message(decodingProtobuf: Self.newest) == append)
    #expect(append.protobufEncoded() == Self.newest)
  }

  @Test("A message from an earlier release decodes, preserving explicit entry kinds and its empty snapshot") func earlierRelease()
    throws
  {
    var expected = append
    expected.entries[0].namesNormalKind = true
    expected.snapshot = Snapshot()
    #expect(try Message(decodingProtobuf: Self.earlier) == expected)
  }

  @Test("A snapshot decodes with its membership, packed or not") func snapshot() throws {
    let state = ConfState(voters: [1, 2, 300], learners: [4], votersOutgoing: [1], learnersNext: [5], autoLeave: true)
    var message = Message(kind: .snapshot, to: 2, from: 1, term: 3)
    message.snapshot = Snapshot(data: [7, 8], confState: state, index: 200, term: 3)
    let membership: [UInt8] = [0x08, 1, 0x08, 2, 0x08, 0xac, 0x02, 0x10, 4, 0x18, 1, 0x20, 5, 0x28, 1]
    let packed: [UInt8] = [0x0a, 4, 1, 2, 0xac, 0x02, 0x10, 4, 0x1a, 1, 1, 0x20, 5, 0x28, 1]
    for lists in [membership, packed] {
      let metadata: [UInt8] = [0x0a, UInt8(lists.count)] + lists + [0x10, 0xc8, 0x01, 0x18, 3]
      let snapshot: [UInt8] = [0x0a, 2, 7, 8, 0x12, UInt8(metadata.count)] + metadata
      let bytes: [UInt8] = [0x08, 7, 0x10, 2, 0x18, 1, 0x20, 3, 0x4a, UInt8(snapshot.count)] + snapshot
      #expect(try Message(decodingProtobuf: bytes) == message)
      if lists == membership { #expect(message.protobufEncoded() == bytes) }
    }
  }

  @Test("Message kinds use etcd/raft's numbers, and the fast track's start at 101") func kinds() throws {
    for (number, kind) in MessageKind.allCases.dropLast(2).enumerated() {
      #expect(try Message(decodingProtobuf: [0x08, UInt8(number)]).kind == kind)
    }
    #expect(try Message(decodingProtobuf: [0x08, 101]).kind == .fastProposal)
    #expect(try Message(decodingProtobuf: [0x08, 102]).kind == .fastVote)
    for number in [24, 25, 100, 103] as [UInt8] {
      #expect(throws: CodingError.unknownCase(UInt64(number), of: "kind of message")) { try Message(decodingProtobuf: [0x08, number]) }
    }
  }

  @Test("Hard states and storage responses") func states() throws {
    #expect(HardState(term: 1, vote: 2, commit: 300).protobufEncoded() == [0x08, 1, 0x10, 2, 0x18, 0xac, 0x02])
    var write = Message(kind: .storageAppend, to: .localAppendThread, from: 1, term: 2, commit: 3)
    write.vote = 4
    write.responses = [Message(kind: .voteResponse, to: 4, from: 1, term: 2)]
    let thread: [UInt8] = [0x10] + Array(repeating: 0xff, count: 9) + [1]
    let bytes: [UInt8] =
      [0x08, 19] + thread + [0x18, 1, 0x20, 2, 0x40, 3, 0x68, 4, 0x72, 8, 0x08, 6, 0x10, 4, 0x18, 1, 0x20, 2]
    #expect(write.protobufEncoded() == bytes)
    #expect(try Message(decodingProtobuf: bytes) == write)
  }

  @Test("Unknown fields of any wire type are skipped") func unknownFields() throws {
    // Field number 20, which the schema does not define, in each of protobuf's wire types.
    let unknown: [UInt8] = [0xa0, 1, 0x80, 1, 0xa1, 1, 1, 2, 3, 4, 5, 6, 7, 8, 0xa2, 1, 2, 9, 9, 0xa5, 1, 1, 2, 3, 4]
    #expect(try Message(decodingProtobuf: unknown + Self.newest + unknown) == append)
    #expect(try HardState(decodingProtobuf: unknown) == HardState())
    #expect(try Snapshot(decodingProtobuf: unknown) == Snapshot())
  }
}
