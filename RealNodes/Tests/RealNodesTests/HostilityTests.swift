import Foundation
import Raft
import RaftCoding
import RaftServer
import Testing

@Suite("A node with misbehaving peers", .serialized, .hangLimit) struct HostilityTests {
  /// The handshake of a peer that announces an unused port of the node's own block.
  private func greeting(of peer: Int = 2, to port: Int) -> [UInt8] { Array("fastraft 1 fastraft \(peer) 1 127.0.0.1:\(port + 8)".utf8) }

  /// Runs `body` against a node's peer port, then checks that the node still responds. The node has no verifier, so that it
  /// takes messages from a caller that it cannot call back.
  private func withNode(_ body: (Int) throws -> Void) async throws {
    let servers = try ServerNodes()
    let node = try await servers.start(1, members: 1...1, hasVerifier: false)
    _ = try await node.propose(Array("before".utf8))
    try body(try #require(Int(servers.address(of: 1).split(separator: ":")[1])))
    #expect(try await node.propose(Array("after".utf8)) == 2)
    try await servers.end()
  }

  @Test("reports why it rejects a bad handshake, and rejects an oversized one") func handshakes() async throws {
    try await withNode { port in
      let refused = [
        "fastraft 1 other 2 1 127.0.0.1:9": "it belongs to cluster \"other\", not \"fastraft\"",
        "fastraft 1 fastraft#0123456789abcdef 2 1 127.0.0.1:9":
          "it belongs to another cluster, which was founded with other members or addresses",
        "fastraft 1 fastraft 2 3 127.0.0.1:9": "it is trying to reach node 3; this is node 1",
        "fastraft 1 fastraft 1 1 127.0.0.1:9": "it claims to be node 1, which is this node", "hello": "it does not greet as a node does",
        "fastraft 1 fastraft \(NodeID.localAppendThread) 1 127.0.0.1:9": "it does not greet as a node does",
        "fastraft 2 fastraft 2 1 127.0.0.1:9": "it does not greet as a node does",
      ]
      for (text, reason) in refused {
        let peer = try #require(HostilePeer(port: port))
        peer.sendFrame(Array(text.utf8))
        #expect(peer.closingReason() == reason)
        peer.hangUp()
      }
      let peer = try #require(HostilePeer(port: port))
      peer.send([0, 0, 2, 1])
      #expect(peer.closingReason() == "")
      peer.hangUp()
    }
  }

  @Test("disconnects peers that spoof a sender, address its storage threads, or send local messages") func spoofing() async throws {
    try await withNode { port in
      let lies = [
        Message(kind: .heartbeat, to: 1, from: 3, term: 1), Message(kind: .storageAppendResponse, to: 1, from: .localAppendThread, term: 1),
        Message(kind: .propose, to: 1, from: .localApplyThread, entries: [Entry()]), Message(kind: .hup, to: 1, from: 2),
        Message(kind: .forgetLeader, to: 1, from: 2), Message(kind: .heartbeat, to: 2, from: 2, term: 1),
      ]
      for lie in lies {
        let peer = try #require(HostilePeer(port: port))
        peer.sendFrame(greeting(to: port))
        peer.sendFrame(lie.encoded())
        #expect(peer.closingReason()?.hasPrefix("node 2 sent an unexpected ") == true)
        peer.hangUp()
      }
    }
  }

  @Test("forgets unknown peers when they disconnect, and limits the number of connections") func connectionLimit() async throws {
    try await withNode { port in
      var peers: [HostilePeer] = []
      for number in 2..<40 {
        let peer = try #require(HostilePeer(port: port))
        peer.sendFrame(greeting(of: number, to: port))
        peers.append(peer)
      }
      #expect(peers.last?.closingReason() == "")
      for peer in peers { peer.hangUp() }
    }
  }

  @Test("survives random bytes") func noise() async throws {
    var random = SeededNumbers(state: 1)
    let append = Message(kind: .append, to: 1, from: 2, term: 1, entries: [Entry(term: 1, index: 9, data: Array("text".utf8))]).encoded()
    try await withNode { port in
      for round in 0..<300 {
        guard let peer = HostilePeer(port: port) else { continue }
        if round % 3 > 0 { peer.sendFrame(greeting(to: port)) }
        if round % 3 == 2 {
          var bytes = append
          // Don't corrupt the term. Any peer that is accepted as a member can start a new term, so a corrupted term could make this node
          // step down, and the node would need time to become leader again.
          for _ in 0..<3 { bytes[Int.random(in: 12..<bytes.count, using: &random)] = .random(in: 0...255, using: &random) }
          peer.sendFrame(bytes)
        } else {
          peer.send((0..<Int.random(in: 1...600, using: &random)).map { _ in .random(in: 0...255, using: &random) })
        }
        peer.hangUp()
      }
    }
  }
}
