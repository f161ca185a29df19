import Foundation
import RaftServer
import Testing

@Suite("Membership changes", .serialized, .hangLimit) struct MembershipTests {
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
        try #require(reply.status == 409)
        #expect(reply.text.contains(method == "PUT" ? "does not answer at" : "no reachable majority"), "\(reply.text)")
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

  @Test("A removed node refuses writes, and removing a node twice gives 404") func removed() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1...2)
      try await servers.retryUntilOK(1, "members/2", put: servers.address(of: 2))
      try await servers.retryUntilOK(2, "keys/key", put: "member")
      #expect(try await servers.request("DELETE", 2, "members/2").status == 200)
      let reply = try await servers.request("PUT", 2, "keys/key", "removed")
      #expect(reply.status == 503 && reply.headers["raft-outcome"] == "not-applied" && reply.text.contains("not a member"))
      #expect(try await servers.request("GET", 2, "health").text.contains("not a member"))
      #expect(try await servers.retryUntilOK(1, "keys/key") == "member")
      #expect(try await servers.request("DELETE", 1, "members/2").status == 404)
    }
  }

  @Test("A node that was removed while it was down says so", arguments: [false, true]) func removedWhileDown(hasJoined: Bool) async throws {
    try await ServerProcesses.with(founderCount: hasJoined ? 2 : 3) { servers in
      try await servers.start(1...3)
      try await servers.retryUntilOK(1, "members/3", put: servers.address(of: 3))
      try await servers.leader()
      try await servers.stop(3)
      try await eventually("the removal") { try await servers.request("DELETE", 1, "members/3").status == 404 }
      try await servers.start(3)
      try await eventually("the reason") { try await servers.status(of: 3).problem?.contains("not a member") == true }

      try await servers.retryUntilOK(1, "members/3", put: servers.address(of: 3))
      try await servers.retryUntilOK(3, "health")
    }
  }

  @Test("Adding a voter again succeeds only if it takes part") func addedAgain() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      try await servers.leader()
      try await servers.retryUntilOK(1, "members/3", put: servers.address(of: 3))
      await servers.kill(3)
      try FileManager.default.removeItem(at: servers.data(of: 3))
      try await servers.start(3, withID: 3)
      try await servers.leader(of: 1...2)
      try await eventually("the refusal") {
        let reply = try await servers.request("PUT", 1, "members/3", servers.address(of: 3))
        try #require(reply.status != 200)
        return reply.status == 409 && reply.text.contains("node 3 is already a voter") && reply.text.contains("different data directory")
      }
    }
  }

  @Test("The leader drops the writes of a node that has not heard of its removal") func unaware() async throws {
    let servers = try ServerNodes { ($0.tick, $0.requestTimeoutTicks) = (.milliseconds(20), 200) }
    let leader = try await servers.start(1, members: 1...1)
    let learner = try await servers.start(2, members: nil) { $0.requestTimeoutTicks = 50 }
    try await leader.changeMembership([.addLearner(2, at: servers.address(of: 2))])
    try await eventually("the learner follows") { (try? await learner.read { _ in }) != nil }
    await servers.links[1]?.change(linkTo: 2, .cut(true))
    try await leader.changeMembership([.remove(2)])
    await #expect(throws: ServerError.outcomeUnknown) { try await learner.propose([1]) }
    #expect(try await leader.read { $0.commands } == [])
    try await servers.end()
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
      try await eventually("one unstored move") { try await servers.status(of: 1).unstoredAddresses == ["3": servers.address(of: 13)] }
    }
  }
}
