import Foundation
import Testing

@Suite("Nodes that no operator has named", .serialized, .hangLimit) struct StrangerTests {
  private let files = FileManager.default

  private func members(_ ids: ClosedRange<Int>, plus offset: Int, _ servers: ServerProcesses) -> [String] {
    ["--members", ids.map { "\($0)=\(servers.address(of: $0 + offset))" }.joined(separator: ",")]
  }

  private func remove(_ id: Int, at node: Int, _ servers: ServerProcesses) async throws {
    try await eventually("the removal") { try await servers.request("DELETE", node, "members/\(id)").status == 404 }
  }

  /// Leaves only the last of `successors`, which has met no founder, and wipes the founders.
  private func replace(_ founders: ClosedRange<Int>, by successors: ClosedRange<Int>, _ servers: ServerProcesses) async throws {
    var former = Array(founders)
    for node in successors {
      try await servers.start(node)
      try await servers.retryUntilOK(former[0], "members/\(node)", put: servers.address(of: node))
      for id in former { try await remove(id, at: node, servers) }
      for id in former { await servers.kill(id) }
      former = [node]
    }
    for node in founders { try files.removeItem(at: servers.data(of: node)) }
  }

  @Test("Copies of a cluster's directories leave the original alone, while its nodes restart", arguments: [[1, 2, 3], [1, 2]])
  func copiedCluster(copied: [Int]) async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      try await servers.retryUntilOK(1, "keys/key", put: "original")
      try await servers.leader()
      for node in 1...3 { try await servers.stop(node) }
      for node in copied { try files.copyItem(at: servers.data(of: node), to: servers.data(of: 10 + node)) }
      for node in copied { try await servers.start(10 + node, withID: node, peers: members(1...3, plus: 10, servers), hasMoved: true) }
      try await servers.retryUntilOK(11, "keys/key", put: "copy")
      try await servers.retryUntilOK(11, "leader/1", put: "")

      // Without a leader or a connected peer, the original has nothing else to go by.
      try await servers.start(3)
      try await eventually("the copy's call") { servers.log(of: 3).contains("raft.peer=1") && servers.log(of: 3).contains("refused") }
      try await servers.start(1...2)
      for restarted in 1...3 {
        for node in 1...3 { try #require(try await servers.retryUntilOK(node, "keys/key") == "original") }
        try #require(try await servers.stop(restarted) == 0)
        try await servers.start(restarted)
      }
      try await servers.retryUntilOK(3, "keys/after", put: "value")
    }
  }

  @Test("A node that was added to a copy of the cluster cannot stop the original") func rehearsedAddition() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/key", put: "original")
      try await servers.stop(1)
      try files.copyItem(at: servers.data(of: 1), to: servers.data(of: 11))
      try await servers.start(11, withID: 1, peers: members(1...1, plus: 10, servers), hasMoved: true)
      try await servers.start(4)
      try await servers.retryUntilOK(11, "members/4", put: servers.address(of: 4))
      try await servers.retryUntilOK(4, "keys/key", put: "copy")
      await servers.kill(11)

      try await servers.start(1)
      try await servers.leader(of: 1...1)
      let reply = try await servers.request("PUT", 1, "members/4", servers.address(of: 4))
      #expect(reply.status == 409 && reply.text.contains("a copy of node 1"), "\(reply.text)")
      try await servers.stop(1)
      try await servers.start(1)
      #expect(try await servers.retryUntilOK(1, "keys/key") == "original")
    }
  }

  @Test("A backup of a marked directory restores every key") func markedDirectory() async throws {
    try await ServerProcesses.with(founderCount: 2) { servers in
      try await servers.start(1...2)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      try await servers.leader(of: 1...2)
      for node in 1...2 { try await servers.stop(node) }
      // An old copy gets the same mark as one that release 0.9 stopped by mistake.
      try files.copyItem(at: servers.data(of: 1), to: servers.data(of: 9))
      try await servers.start(1...2)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      for node in 1...2 { try await servers.stop(node) }
      try files.removeItem(at: servers.data(of: 1))
      try files.moveItem(at: servers.data(of: 9), to: servers.data(of: 1))
      try await servers.start(1...2)
      try #require(try await servers.exitStatus(of: 1) == 65)
      try await servers.stop(2)

      let backup = servers.directory.appending(path: "backup").path
      try #require(try await servers.run(["--id", "1", "--data", servers.data(of: 1).path, "--backup", backup]).status == 0)
      for node in 1...2 {
        try files.removeItem(at: servers.data(of: node))
        let place = ["--id", "\(node)", "--data", servers.data(of: node).path, "--members", servers.members(1...2)]
        try #require(try await servers.run(place + ["--restore", backup]).status == 0)
      }
      try await servers.start(1...2)
      #expect(try await servers.retryUntilOK(2, "keys/key") == "value")
    }
  }

  @Test("A cluster that was founded again with the same options never merges with the first", arguments: [1, 2])
  func foundedTwice(founderCount: Int) async throws {
    try await ServerProcesses.with(founderCount: founderCount) { servers in
      try await servers.start(1...founderCount)
      try await servers.retryUntilOK(1, "keys/key", put: "first")
      try await replace(1...founderCount, by: 3...4, servers)
      try await servers.start(1...founderCount)
      try await servers.retryUntilOK(1, "keys/key", put: "second")

      let reply = try await servers.request("PUT", 4, "members/1", servers.address(of: 1))
      #expect(reply.status == 409 && reply.text.contains("founded separately"), "\(reply.text)")
      #expect(try await servers.status(of: 4).voters == [4])
      #expect(try await servers.retryUntilOK(4, "keys/key") == "first")
      #expect(try await servers.retryUntilOK(1, "keys/key") == "second")
    }
  }

  @Test("Founders wait if an earlier cluster adds one of them before their first election", arguments: [false, true])
  func addedFounder(isRestored: Bool) async throws {
    try await ServerProcesses.with(founderCount: 4) { servers in
      let backup = servers.directory.appending(path: "backup").path
      if isRestored {
        try await servers.start(9, withID: 9, peers: members(9...9, plus: 0, servers))
        try await servers.retryUntilOK(9, "keys/key", put: "backup")
        try await servers.stop(9)
        try #require(try await servers.run(["--id", "9", "--data", servers.data(of: 9).path, "--backup", backup]).status == 0)
      }
      func startFounders(_ nodes: ClosedRange<Int>) async throws {
        for node in nodes where isRestored {
          let place = ["--id", "\(node)", "--data", servers.data(of: node).path, "--members", servers.members(1...4)]
          try #require(try await servers.run(place + ["--restore", backup]).status == 0)
        }
        try await servers.start(nodes)
      }
      func problem(of node: Int) async throws -> String { try await servers.status(of: node).problem ?? "" }

      try await startFounders(1...4)
      try await servers.retryUntilOK(1, "keys/key", put: "first")
      try await servers.retryUntilOK(4, "keys/key")
      try await replace(1...4, by: 5...6, servers)

      // Two of four founders connect, but cannot elect a leader.
      try await startFounders(1...2)
      try await eventually("the founders' connection") {
        let problems = [try await problem(of: 1), try await problem(of: 2)]
        return problems.count { $0.contains("node 3 is not") && !$0.contains("node 1 is not") && !$0.contains("node 2 is not") } == 2
      }
      try await servers.retryUntilOK(6, "members/1", put: servers.address(of: 1))
      #expect(try await servers.retryUntilOK(1, "keys/key") == "first")
      // While node 1 replays the log, it may tell node 2 of its predecessor's removal.
      try await eventually("node 2 hears of the earlier cluster") {
        let text = try await problem(of: 2)
        return text.contains("already founded") || text.contains("not a member")
      }

      // The other three are a majority, and only node 2 can warn them.
      try await servers.stop(1)
      try await startFounders(3...4)
      for node in 3...4 { try await servers.retryUntilOK(node, "status") }
      try #require(try await servers.request("PUT", 3, "keys/key", "second").status == 503)
      for node in 3...4 { #expect(try await problem(of: node).contains("already founded")) }
      try await servers.start(1)
      try await servers.retryUntilOK(6, "members/2", put: servers.address(of: 2))
      for node in [1, 2, 6] { #expect(try await servers.retryUntilOK(node, "keys/key") == "first") }
    }
  }

  @Test("A node that two clusters have added joins only one") func addedTwice() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      await servers.use(["--allow-faults"])
      try await servers.start(1)
      try await servers.start(2, withID: 2, peers: members(2...2, plus: 0, servers))
      let additions = (1...2).map { node in
        Task {
          try await servers.retryUntilOK(node, "keys/key", put: "\(node)")
          try await servers.inject("latency \(node)>3 600", at: node)
          _ = await servers.ask(node, "members/3", put: servers.address(of: 3))
        }
      }
      for node in 1...2 { try await eventually("the learner") { try await servers.status(of: node).learners == [3] } }
      try await servers.start(3)
      try await eventually("the promotion") { try await servers.status(of: 3).voters.contains(3) }
      let chosen = try #require(try await servers.status(of: 3).voters.first)
      #expect(try await servers.retryUntilOK(3, "keys/key") == "\(chosen)")
      for addition in additions { try await addition.value }
      #expect(servers.log(of: 3 - chosen).contains("it belongs to another cluster"))
      #expect(try await servers.status(of: 3 - chosen).voters == [3 - chosen])
    }
  }
}
