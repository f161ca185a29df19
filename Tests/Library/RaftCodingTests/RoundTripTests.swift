import Foundation
import Raft
import RaftCoding
import TestSupport
import Testing

@Suite("Round trips") struct RoundTripTests {
  private func roundTrips<Value: WireValue & Equatable>(_ value: Value) throws -> Bool {
    let bytes = value.encoded()
    let plain = value.protobufEncoded()
    return try Value(decoding: bytes) == value && Value(decodingProtobuf: plain) == value && plain.count == value.wireByteCount
      && bytes.count == plain.count + 2 && value.encoded() == bytes
  }

  @Test("Random values of every kind", arguments: Sample.take(2, of: Array(0..<UInt64(8)))) func random(part: UInt64) throws {
    for seed in (part * 250)..<(part * 250 + 250) {
      var maker = ValueGenerator(seed: seed)
      let holds = [
        try roundTrips(maker.message()), try roundTrips(maker.entry()), try roundTrips(maker.hardState()),
        try roundTrips(maker.slotWrite()),
        try roundTrips(maker.storageWrite()), try roundTrips(maker.snapshot()), try roundTrips(maker.confState()),
      ]
      #expect(holds.allSatisfy { $0 }, "seed \(seed): \(holds)")
    }
  }

  @Test("Every kind of message, empty and with every field at its largest") func everyKind() throws {
    for kind in MessageKind.allCases {
      #expect(try roundTrips(Message(kind: kind)))
      var full = Message(
        kind: kind, to: .localAppendThread, from: .localAppendThread, term: .max, logTerm: .max, index: .max, entries: [Entry()],
        commit: .max, fastCommit: .max,
        reject: true, rejectHint: .max, fastPath: true)
      full.snapshot = Snapshot()
      full.context = [0]
      full.vote = NodeID(UInt64.max)
      full.incarnation = .max
      full.slotWrites = [.remove(0), .insert(Entry())]
      full.slotSequence = .max
      full.hintPart = .max
      full.hintPartCount = .max
      full.wantsDirectCommit = true
      full.isCopy = true
      full.release = DirectRelease(index: .max, waiting: [2, 900])
      full.commitPosition = EntryPosition(term: .max, index: .max)
      full.responses = [Message(kind: kind)]
      #expect(try roundTrips(full))
    }
  }

  @Test("Setting and then clearing an attachment restores the original message") func attachments() throws {
    var message = Message(kind: .append, to: 2, from: 1)
    let plain = message
    message.context = []
    message.snapshot = nil
    message.vote = nil
    message.responses = []
    #expect(message == plain && message.hashValue == plain.hashValue && message.encoded() == plain.encoded())
    message.context = [1]
    message.snapshot = Snapshot()
    #expect(message != plain)
    message.context = []
    message.snapshot = nil
    #expect(message == plain)
  }

  @Test("A missing snapshot differs from an empty one") func emptySnapshot() throws {
    var message = Message(kind: .snapshot)
    message.snapshot = Snapshot()
    #expect(try Message(decoding: message.encoded()).snapshot == Snapshot())
    #expect(try Message(decoding: Message(kind: .snapshot).encoded()).snapshot == nil)
  }

  @Test("A cluster works when its messages and writes are encoded and decoded", arguments: [false, true])
  func cluster(fast: Bool) throws {
    var nodes: [RawNode<MemoryStorage>] = []
    for id in NodeID(1)...3 {
      var config = Config.published(id: id)
      config.enableFastPath = fast
      config.seed = id.value
      let snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 1, term: 1)
      nodes.append(try RawNode(config: config, storage: MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: 1))))
    }
    try nodes[0].campaign()
    var inFlight: [[UInt8]] = []
    var kinds: Set<String> = []
    for round in 0..<400 {
      if round == 20 { for position in nodes.indices { _ = try? nodes[position].propose([UInt8(position), 7]) } }
      if round == 40 { nodes[1].readIndex(context: [1, 2]) }
      for position in nodes.indices {
        while nodes[position].hasReady() {
          let ready = nodes[position].ready()
          let write = try StorageWrite(decoding: ready.storageWrite.encoded())
          #expect(write == ready.storageWrite)
          try nodes[position].storage.write(write)
          inFlight += ready.messages.map { $0.encoded() }
          nodes[position].advance()
        }
      }
      let now = inFlight
      inFlight = []
      for bytes in now {
        let message = try Message(decoding: bytes)
        #expect(message.encoded() == bytes)
        kinds.insert("\(message.kind)")
        try? nodes[Int(message.to) - 1].step(message)
      }
      if round % 6 == 5 { for position in nodes.indices { nodes[position].tick() } }
    }
    #expect(nodes.allSatisfy { $0.basicStatus.applied == nodes[0].basicStatus.applied && $0.basicStatus.applied >= 5 })
    #expect(kinds.isSuperset(of: ["MsgVote", "MsgApp", "MsgAppResp", "MsgReadIndex"]) && kinds.contains("MsgFastVote") == fast)
  }
}
