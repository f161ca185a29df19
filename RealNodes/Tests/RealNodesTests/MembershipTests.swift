import Testing

@Suite("Membership changes", .serialized, .timeLimit(.minutes(2))) struct MembershipTests {
  @Test("An unreachable node stays a learner, and is promoted when it appears") func unreachable() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/before", put: "value")
      let reply = try await servers.request("PUT", 1, "members/2", servers.address(of: 2))
      try #require(reply.status == 409 && reply.text.contains("node 2 does not respond") && reply.headers["raft-outcome"] == "learner")
      try await servers.retryUntilOK(1, "keys/after", put: "value")
      #expect(try await servers.status(of: 1).learners == [2])
      try await servers.start(2)
      try await eventually("promotion") { try await servers.status(of: 2).voters == [1, 2] }
      #expect(try await servers.retryUntilOK(2, "keys/after") == "value")
    }
  }

  @Test("With one of three nodes down, a change that would lose the quorum is refused with a reason") func quorum() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      let leader = try await servers.leader()
      let (dead, alive) = (leader % 3 + 1, (leader + 1) % 3 + 1)
      await servers.kill(dead)
      for (method, node, member) in [("DELETE", leader, alive), ("DELETE", alive, leader), ("PUT", alive, alive)] {
        let reply = try await servers.request(method, node, "members/\(member)", servers.address(of: 9))
        try #require(reply.status == 409 && reply.text.contains("no reachable majority"), "\(reply.text)")
      }
      #expect(try await servers.request("PUT", alive, "members/4", servers.address(of: 4)).status == 409)
      try await servers.retryUntilOK(alive, "keys/key", put: "value")
      for member in [dead, 4] { #expect(try await servers.request("DELETE", alive, "members/\(member)").status == 200) }
      // A removed leader steps down, so that the remaining voter can lead.
      _ = try await servers.request("DELETE", alive, "members/\(leader)")
      try await servers.retryUntilOK(alive, "keys/key", put: "other")
      #expect(try await servers.status(of: alive).voters == [alive])
      #expect(try await servers.request("DELETE", alive, "members/\(alive)").text.contains("no voter"))
    }
  }

  @Test("A cluster that restarts at new addresses elects a leader") func moved() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      try await servers.leader()
      for node in 1...3 { await servers.kill(node) }
      for node in 1...3 { try await servers.start(node, offset: 10) }
      for node in 1...3 { #expect(try await servers.retryUntilOK(node, "keys/key") == "value") }
      try await servers.retryUntilOK(1, "members/2", put: servers.address(of: 12))
      #expect(try await servers.retryUntilOK(1, "status").contains(servers.address(of: 12)))
    }
  }
}
