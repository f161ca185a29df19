import Raft
import RaftCoding
import RaftServer
import Testing

@Suite("A node that moves to another address", .serialized, .hangLimit) struct MovedNodeTests {
  /// Moves node 1 as the manual says. No other node is given the new address.
  private func moveFirstNode(of count: Int, _ servers: ServerProcesses) async throws {
    let address = servers.address(of: 11)
    try await servers.stop(1)
    try await servers.start(1, members: servers.members(1...count).replacing(servers.address(of: 1), with: address), hasMoved: true)
    try await servers.retryUntilOK(2, "members/1", put: address)
    try await servers.retryUntilOK(1, "leader/1", put: "")
    try await servers.retryUntilOK(1, "health")
    #expect(try await servers.retryUntilOK(1, "status").contains(address))
  }

  @Test("A joiner catches up from a moved leader, through a long log with its old address") func joiner() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      // These need several appends.
      for number in 1...4 { try await servers.retryUntilOK(1, "keys/\(number)", put: String(repeating: "v", count: 600_000)) }
      try await moveFirstNode(of: 3, servers)
      await servers.use(["--allow-faults"])
      try await servers.start(4)
      try await servers.retryUntilOK(4, "status")
      // The joiner then applies the old address before its first acknowledgement leaves.
      try await servers.inject("latency 4>1 200", at: 4)
      try await servers.retryUntilOK(1, "members/4", put: servers.address(of: 4))
      try await servers.retryUntilOK(4, "health")
      #expect(try await servers.status(of: 4).voters == [1, 2, 3, 4])
    }
  }

  @Test("A voter that was down during the move serves under the moved leader") func absentVoter() async throws {
    try await ServerProcesses.with(founderCount: 5) { servers in
      try await servers.start(1...5)
      try await servers.leader(of: 1...5)
      try await servers.stop(5)
      try await moveFirstNode(of: 5, servers)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      try await servers.start(5)
      #expect(try await servers.retryUntilOK(5, "keys/key") == "value")
    }
  }

  @Test("A voter that was down during the move elects the moved node") func absentElector() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      try await servers.leader()
      try await servers.stop(3)
      try await moveFirstNode(of: 3, servers)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      await servers.kill(2)
      try await eventually("no leader") { try await servers.status(of: 1).leader == 0 }
      try await servers.start(3)
      #expect(try await servers.retryUntilOK(3, "keys/key") == "value")
    }
  }

  @Test("A voter that missed an addition elects the new node, which listens at another spelling of its address") func alias() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      try await servers.leader()
      try await servers.stop(3)
      try await servers.start(4, withID: 4, peers: ["--join", servers.address(of: 4).replacing("127.0.0.1", with: "localhost")])
      try await servers.retryUntilOK(2, "members/4", put: servers.address(of: 4))
      try await eventually("the removal") { try await servers.request("DELETE", 2, "members/1").status == 404 }
      try await servers.retryUntilOK(4, "keys/key", put: "value")
      for node in 1...2 { await servers.kill(node) }
      try await eventually("no leader") { try await servers.status(of: 4).leader == 0 }
      try await servers.start(3)
      #expect(try await servers.retryUntilOK(3, "keys/key") == "value")
    }
  }

  @Test("A sole node reports its move, and stores it before the cluster grows") func soleNode() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let moved = servers.address(of: 11)
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      try await servers.stop(1)
      try await servers.start(1, members: "1=\(moved)", hasMoved: true)
      try await servers.leader(of: 1...1)
      try #require(try await servers.status(of: 1).unstoredAddresses == ["1": moved])

      try await servers.start(2...3)
      for node in 2...3 { try await servers.retryUntilOK(1, "members/\(node)", put: servers.address(of: node)) }
      try await servers.stop(1)
      try await servers.retryUntilOK(2, "keys/key", put: "later")
      try await servers.start(1, members: "1=\(moved)")
      #expect(try await servers.retryUntilOK(1, "keys/key") == "later")
      for node in 1...3 { #expect(try await servers.status(of: node).unstoredAddresses == [:]) }
    }
  }

  @Test("A sole node keeps an address that reaches it by another name") func soleAlias() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let alias = servers.address(of: 1).replacing("127.0.0.1", with: "localhost")
      try await servers.start(1...2)
      try await servers.retryUntilOK(1, "members/1", put: alias)
      try await servers.retryUntilOK(1, "members/2", put: servers.address(of: 2))
      #expect(try await servers.retryUntilOK(2, "status").contains(alias))
      #expect(try await servers.status(of: 1).unstoredAddresses == [:])
    }
  }

  @Test("Two voters store a move, whichever of them leads", arguments: [1, 2]) func twoVoters(leader: Int) async throws {
    try await ServerProcesses.with(founderCount: 2) { servers in
      await servers.use(["--allow-faults"])
      try await servers.start(1...2)
      try await servers.leader(of: 1...2)
      // With equal logs, either node can win.
      await servers.kill(1)
      try await eventually("no leader") { try await servers.status(of: 2).leader == 0 }
      // Node 2 then either asks for no votes, or grants none.
      try await servers.inject("block 2>1 \(leader == 1 ? MessageKind.preVote : .preVoteResponse)", at: 2)
      try await moveFirstNode(of: 2, servers)
    }
  }

  @Test("Two nodes that have moved take no part, and are reported, until their moves are stored") func unstoredMoves() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      try await servers.leader()
      for node in 2...3 { await servers.kill(node) }
      for node in 2...3 {
        let members = servers.members(1...3).replacing(servers.address(of: node), with: servers.address(of: 10 + node))
        try await servers.start(node, members: members, hasMoved: true)
        try await eventually("the advice") { try await servers.status(of: node).problem?.contains("PUT /members/\(node)") == true }
      }
      #expect(try await servers.request("GET", 1, "health").status == 503)
      #expect(try await servers.status(of: 1).unstoredAddresses == ["2": servers.address(of: 12), "3": servers.address(of: 13)])
      #expect(try await servers.retryUntilOK(1, "metrics").contains("raft_unstored_addresses{node=\"1\"} 2"))

      for node in 2...3 { try await servers.retryUntilOK(1, "members/\(node)", put: servers.address(of: 10 + node)) }
      try await servers.leader()
      for node in 1...3 { #expect(try await servers.status(of: node).unstoredAddresses == [:]) }
      await servers.kill(1)
      try await servers.retryUntilOK(2, "keys/key", put: "value")
    }
  }

  @Test("A process that is refused does not change a member's address") func refusedProcess() async throws {
    try await ServerProcesses.with(founderCount: 2) { servers in
      try await servers.start(1...2)
      try await servers.leader(of: 1...2)
      await servers.kill(2)
      let stranger = try #require(HostilePeer(port: servers.port + 1))
      defer { stranger.hangUp() }
      stranger.sendFrame(Array("fastraft 2 fastraft 2 1 \(servers.address(of: 12)) \(FixedVerifier.current)".utf8))
      #expect(stranger.closingReason()?.contains("a different data directory") == true)
      try await eventually("the old address") { try await servers.status(of: 1).problem?.contains(servers.address(of: 2)) == true }
      #expect(!servers.log(of: 1).contains(servers.address(of: 12)))
    }
  }

  @Test("A follower whose answers are lost on an open connection says so") func lostAnswers() async throws {
    try await ServerProcesses.with { servers in
      await servers.use(["--allow-faults"])
      try await servers.start(1...3)
      try await servers.leader()
      try await servers.inject("cut 3>1 3>2", at: 3)
      try await eventually("the problem") { try await servers.status(of: 3).problem?.contains("no ping has been answered") == true }
      try await eventually("the metric") { try await servers.retryUntilOK(3, "metrics").contains("raft_has_problem{node=\"3\"} 1") }
      try await servers.inject("heal", at: 3)
      try await eventually("its end") { try await servers.retryUntilOK(3, "metrics").contains("raft_has_problem{node=\"3\"} 0") }
    }
  }

  @Test("A node that hears its leader but cannot reach it says so") func unreachableLeader() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1)
      try await servers.retryUntilOK(1, "status")
      // The test plays node 2, which stops listening once node 1 has called it.
      let listener = try await FixedVerifier(credentials: FixedVerifier.current).listen(as: 2, at: servers.address(of: 2))
      try await eventually("the call") { servers.hasConnected(1, to: 2) }
      await listener.stop()
      let leader = try #require(HostilePeer(port: servers.port + 1))
      defer { leader.hangUp() }
      leader.sendFrame(Array("fastraft 2 fastraft 2 1 \(servers.address(of: 2)) \(FixedVerifier.current)".utf8))
      leader.sendFrame([])
      let expected = "this node cannot reach its leader, node 2: at \(servers.address(of: 2)), nothing accepts the connection"
      try await eventually("the problem") {
        leader.sendFrame(Message(kind: .heartbeat, to: 1, from: 2, term: 2, fastPath: true).encoded())
        return try await servers.status(of: 1).problem == expected
      }
    }
  }
}
