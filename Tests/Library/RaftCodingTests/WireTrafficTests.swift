import Raft
import RaftCoding
import Testing

@Suite("Bytes on the wire") struct WireTrafficTests {
  /// Returns the number of encoded bytes that five nodes exchange to commit ten 16 KB values proposed by a follower.
  ///
  /// - Parameters:
  ///   - window: The number of values proposed at a time.
  ///   - slowLink: A node that receives each fast proposal only after the leader's append, and therefore rejects the proposal.
  private func byteCount(window: Int, slowLink: NodeID? = nil, configure: (inout Config) -> Void) throws -> Int {
    var nodes = try (NodeID(1)...5).map { id in
      var config = Config.published(id: id)
      configure(&config)
      let snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3, 4, 5]), index: 1, term: 1)
      return try RawNode(config: config, storage: MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: 1)))
    }
    func settle() throws -> Int {
      var (total, delayed) = (0, [Message]())
      while nodes.contains(where: { $0.hasReady() }) {
        var sent: [Message] = []
        for position in nodes.indices {
          while nodes[position].hasReady() {
            let ready = nodes[position].ready()
            try nodes[position].storage.write(ready.storageWrite)
            sent += try ready.messages.map { try Message(decoding: $0.encoded()) }
            nodes[position].advance()
          }
        }
        total += sent.reduce(0) { $0 + $1.encoded().count }
        let isSlow = { (message: Message) in message.kind == .fastProposal && message.to == slowLink }
        for message in sent.filter({ !isSlow($0) }) + delayed { try nodes[Int(message.to) - 1].step(message) }
        delayed = sent.filter(isSlow)
      }
      return total
    }
    try nodes[0].campaign()
    _ = try settle()
    var total = 0
    for _ in 0..<10 / window {
      for _ in 0..<window { try nodes[1].propose(Array(repeating: 7, count: 16 << 10)) }
      total += try settle()
    }
    #expect(nodes.allSatisfy { $0.basicStatus.applied == 12 })
    #expect((nodes[0].fastStatus.fast > 0) == nodes[0].replica.config.enableFastPath)
    return total
  }

  @Test("With votes by content ID, a 16 KB value takes at most 1.7 times the bytes of classic Raft", arguments: [1, 10], [false, true])
  func ratio(window: Int, isEager: Bool) throws {
    let classic = Double(try byteCount(window: window) { _ in })
    for slowLink in [nil, NodeID(5)] {
      let ratios = try [false, true].map { isEnabled in
        let count = try byteCount(window: window, slowLink: slowLink) { config in
          (config.enableFastPath, config.rules.appendsEagerly) = (true, isEager)
          (config.rules.votesByContentID, config.rules.mergesMessages) = (isEnabled, isEnabled)
        }
        return Double(count) / classic
      }
      #expect(ratios[0] > 2.3 && ratios[1] <= 1.7, "\(ratios)")
    }
  }
}
