import Raft
import Testing

@Suite("A node contacted by a member of another cluster") struct StrayAddressTests {
  /// Connects to a node as a peer with the cluster ID `stray`, and returns the reason that the node gives for closing the connection.
  private func answer(to stray: String, from node: NodeID, of servers: ServerNodes) throws -> String? {
    let port = try #require(Int(servers.address(of: node).split(separator: ":")[1]))
    let peer = try #require(HostilePeer(port: port))
    defer { peer.hangUp() }
    peer.sendFrame(Array("fastraft 1 fastraft#\(stray) 9 \(node) 127.0.0.1:9".utf8))
    return peer.closingReason()
  }

  @Test("rejects the peer, even after a restart or if the node joined later", .hangLimit) func refusal() async throws {
    let (stray, reason) = ("0123456789abcdef", "it belongs to another cluster, which was founded with other members or addresses")
    let servers = try ServerNodes { $0.requestTimeoutTicks = 1000 }
    for count in 1...2 {
      #expect(try await servers.start(1, members: 1...1).propose(Array("\(count)".utf8)) == count)
      #expect(try answer(to: stray, from: 1, of: servers) == reason)
      try await servers.stop(1)
    }
    let first = try await servers.start(1, members: 1...1)
    #expect(try await first.propose(Array("3".utf8)) == 3)
    try await servers.start(2, members: nil)
    try await first.changeMembership([.add(2, at: servers.address(of: 2))])
    #expect(try await servers.states(count: 3) == [["1", "2", "3"], ["1", "2", "3"]])
    #expect(try answer(to: stray, from: 2, of: servers) == reason)
    try await servers.end()
  }
}
