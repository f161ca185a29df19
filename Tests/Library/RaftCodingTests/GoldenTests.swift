import Foundation
import Raft
import RaftCoding
import Testing

/// Encodings that must stay byte-identical for as long as format version 1 is supported. `FASTRAFT_RECORD=1` adds new values to the golden
/// file but never changes existing lines.
@Suite("Golden bytes of version 1") struct GoldenTests {
  private static let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent().appendingPathComponent("Golden/version-1.txt")

  /// A named value's encoding, and a check that given bytes decode to that value.
  private struct Golden {
    var name: String
    var bytes: [UInt8]
    var isReadFrom: ([UInt8]) -> Bool

    init<Value: WireValue & Equatable>(_ name: String, _ value: Value) {
      self.name = name
      bytes = value.encoded()
      isReadFrom = { (try? Value(decoding: $0)) == value }
    }
  }

  private static var values: [Golden] {
    let content = ContentID(node: 3, incarnation: 2, sequence: 300)
    let entry = Entry(term: 7, index: 130, insertedBy: .leader, content: content, data: Array("put x 1".utf8))
    let state = ConfState(voters: [1, 2, 3], learners: [4], votersOutgoing: [1, 2, 5], learnersNext: [5], autoLeave: true)
    let snapshot = Snapshot(data: [0, 1, 2, 255], confState: state, index: 128, term: 6)
    var refused = Entry(term: 7, index: 131)
    refused.namesNormalKind = true
    var append = Message(
      kind: .append, to: 2, from: 1, term: 7, logTerm: 6, index: 129, entries: [entry, refused], commit: 129, fastCommit: 130,
      fastPath: true)
    let classic = Message(kind: .appendResponse, to: 1, from: 2, term: 7, logTerm: 5, index: 200, reject: true, rejectHint: 120)
    var heartbeat = Message(kind: .heartbeat, to: 2, from: 1, term: 7, commit: 100)
    heartbeat.context = [0, 0, 0, 0, 0, 0, 0, 9]
    var grant = Message(kind: .voteResponse, to: 1, from: 3, term: 8, entries: [entry], fastPath: true)
    (grant.hintPart, grant.hintPartCount) = (1, 3)
    var install = Message(kind: .snapshot, to: 4, from: 1, term: 7)
    install.snapshot = snapshot
    var store = Message(kind: .storageAppend, to: .localAppendThread, from: 2, term: 8, entries: [entry], commit: 130, fastPath: true)
    store.vote = 1
    store.incarnation = 2
    store.slotWrites = [.insert(entry), .remove(128)]
    store.responses = [Message(kind: .fastVote, to: 1, from: 2, term: 8, index: 130, entries: [entry], fastPath: true)]
    var stored = Message(kind: .storageAppendResponse, to: 2, from: .localAppendThread, term: 8, logTerm: 7, index: 131, fastPath: true)
    stored.slotSequence = 41
    append.slotSequence = 0
    let write = StorageWrite(
      hardState: HardState(term: 8, vote: 1, commit: 130, incarnation: 2), snapshot: snapshot, entries: [entry],
      slotWrites: [.remove(130)])
    return [
      Golden("append", append), Golden("refused append", classic), Golden("heartbeat with a read", heartbeat),
      Golden("grant with a part of hints", grant), Golden("snapshot message", install), Golden("storage append", store),
      Golden("storage append response", stored),
      Golden("fast proposal", Message(kind: .fastProposal, to: 1, from: 3, index: 130, entries: [entry], fastPath: true)),
      Golden("hup", Message(kind: .hup)), Golden("entry", entry), Golden("refused change", refused),
      Golden("conf change", Entry(term: 7, index: 132, kind: .confChangeV2, data: ConfChangeV2().encoded())),
      Golden("hard state", HardState(term: 8, vote: 1, commit: 130, incarnation: 2)),
      Golden("empty hard state", HardState()), Golden("slot insertion", SlotWrite.insert(entry)),
      Golden("slot removal", SlotWrite.remove(0)),
      Golden("snapshot", snapshot), Golden("membership", state), Golden("storage write", write),
      Golden("empty storage write", StorageWrite()),
    ]
  }

  private static func hexadecimal(_ bytes: [UInt8]) -> String {
    bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
  }

  private static func bytes(_ text: Substring) -> [UInt8] {
    var bytes: [UInt8] = []
    var rest = text
    while rest.count >= 2 {
      bytes.append(UInt8(rest.prefix(2), radix: 16) ?? 0)
      rest = rest.dropFirst(2)
    }
    return bytes
  }

  @Test("Each value encodes to its golden bytes and decodes from them") func golden() throws {
    var recorded: [String: [UInt8]] = [:]
    for line in (try? String(contentsOf: Self.file, encoding: .utf8))?.split(separator: "\n") ?? [] {
      let parts = line.split(separator: ":", maxSplits: 1)
      recorded[String(parts[0])] = Self.bytes(parts[1].dropFirst())
    }
    if ProcessInfo.processInfo.environment["FASTRAFT_RECORD"] != nil {
      let lines = Self.values.map { "\($0.name): \(Self.hexadecimal(recorded[$0.name] ?? $0.bytes))\n" }
      try lines.joined().write(to: Self.file, atomically: true, encoding: .utf8)
    }
    for value in Self.values {
      guard let bytes = recorded[value.name] else {
        Issue.record("\(value.name) has no golden bytes")
        continue
      }
      #expect(value.bytes == bytes, "\(value.name) is written as \(Self.hexadecimal(value.bytes))")
      #expect(value.isReadFrom(bytes), "\(value.name) is not read back")
    }
    #expect(recorded.count == Self.values.count)
  }
}
