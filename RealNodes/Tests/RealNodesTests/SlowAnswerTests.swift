import Raft
import RaftServer
import Testing

@Suite("Reads whose answer is slow or lost", .serialized, .hangLimit) struct SlowAnswerTests {
  @Test("A follower reads although its round trip to the leader exceeds the election timeout") func distant() async throws {
    try await ServerProcesses.with { servers in
      await servers.use(["--allow-faults"])
      try await servers.start(1...3)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      let distant = try await servers.leader() % 3 + 1
      for node in 1...3 where node != distant {
        try await servers.inject("latency \(node)>\(distant) 350", at: node)
        try await servers.inject("latency \(distant)>\(node) 350", at: distant)
      }
      #expect(try await servers.retryUntilOK(distant, "keys/key") == "value")
      #expect(try await servers.retryUntilOK(distant, "health") == "ok")
    }
  }

  @Test("Followers read while the leader's slow disk makes it hold every read for longer than an election timeout")
  func slowDisk() async throws {
    let servers = try ServerNodes { config in
      config.tick = .milliseconds(50)
      config.requestTimeoutTicks = 300
      config.forcesFastTrack = true
    }
    let cluster = try await servers.startCluster()
    let follower = try #require(await servers.nodes[cluster.follower])
    let gate = try #require(await servers.gates[cluster.leader])
    gate.close()
    let disk = Task {
      defer { gate.open() }
      while true {
        try await Task.sleep(for: .milliseconds(800))
        gate.admitOne()
      }
    }
    let written = Counter()
    // The writes overlap, so a read always finds one that waits for the sync after the current one.
    let writer = Task {
      try await withThrowingDiscardingTaskGroup { writes in
        while true {
          writes.addTask { if (try? await follower.propose([1])) != nil { written.add() } }
          try await Task.sleep(for: .milliseconds(50))
        }
      }
    }
    try await written.wait(for: 3)
    for _ in 1...3 {
      let acknowledged = written.value
      #expect(try await follower.read { $0.commands.count } >= acknowledged)
    }
    writer.cancel()
    disk.cancel()
    try await servers.end()
  }

  @Test("A late answer does not serve a read that began after its request, and a lost request is repeated") func late() async throws {
    let servers = try ServerNodes { config in
      config.raft.electionTicks = 100
      config.requestTimeoutTicks = 3000
    }
    let cluster = try await servers.startCluster()
    let follower = try #require(await servers.nodes[cluster.follower])
    let fromLeader = try #require(await servers.links[cluster.leader])
    let fromFollower = try #require(await servers.links[cluster.follower])
    fromLeader.change(linkTo: cluster.follower, .hold(true))
    let early = Task { try await follower.read { _ in } }
    try await Task.sleep(for: .milliseconds(200))
    fromFollower.change(linkTo: cluster.leader, .block(.readIndex, true))
    let finished = Counter()
    let later = Task { try await follower.read { _ in finished.add() } }
    try await Task.sleep(for: .milliseconds(100))
    fromLeader.heal()
    try await Task.sleep(for: .milliseconds(300))
    let isSameLeader = await follower.status.softState.leader == cluster.leader
    if isSameLeader { #expect(finished.value == 0) }
    fromFollower.heal()
    try await early.value
    try await later.value
    try await servers.end()
  }
}
