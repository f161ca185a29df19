import Foundation
import Testing

@Suite("A start that is refused changes nothing", .serialized, .hangLimit) struct RefusedStartTests {
  private let files = FileManager.default

  /// Runs the program, and checks its status, its message, and that no file below the test's directory has changed.
  private func expectRefusal(
    _ arguments: [String], _ status: Int32, _ words: String, _ servers: ServerProcesses, sourceLocation: SourceLocation = #_sourceLocation
  ) async throws {
    let before = try servers.contents(of: servers.directory)
    let result = try await servers.run(arguments)
    #expect(result.status == status && result.output.contains(words), "\(arguments): \(result)", sourceLocation: sourceLocation)
    #expect(try servers.contents(of: servers.directory) == before, "\(arguments)", sourceLocation: sourceLocation)
  }

  private func single(_ servers: ServerProcesses) -> [String] {
    ["--id", "1", "--members", servers.members(1...1), "--data", servers.data(of: 1).path]
  }

  @Test("A missing, emptied or outdated log is refused, and putting the log back helps") func movedLog() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let (log, value) = (servers.data(of: 1).appending(path: "log"), String(repeating: "v", count: 5000))
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/small", put: "v")
      try await servers.stop(1)
      let early = try Data(contentsOf: log)
      await servers.use(["--log-bytes", "1024"])
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/big", put: value)
      try await eventually("a snapshot with that value") {
        try servers.contents(of: servers.data(of: 1)).contains { $0.key.hasSuffix(".frsnap") && $0.value.count > value.count }
      }
      try await servers.stop(1)
      let intact = try Data(contentsOf: log)
      try files.removeItem(at: log)
      try await expectRefusal(single(servers), 65, "the log is missing", servers)
      for (bytes, words) in [(Data(), "expected \"fastraft log"), (intact.prefix(23), "the log is empty"), (early, "an old copy")] {
        try bytes.write(to: log)
        try await expectRefusal(single(servers), 65, words, servers)
      }
      try Data(Array(intact).replacing("node 1\n".utf8, with: "node 3\n".utf8, maxReplacements: 1)).write(to: log)
      try await expectRefusal(single(servers), 65, "is damaged or has been replaced", servers)
      try intact.write(to: log)
      try await servers.start(1)
      #expect(try await servers.retryUntilOK(1, "keys/big") == value)
    }
  }

  @Test("A wrong option exits with 64, and neither repairs nor creates a directory") func options() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let (new, own) = (["--data", servers.data(of: 2).path], ["--id", "1", "--members", servers.members(1...1)])
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      await servers.kill(1)
      let log = servers.data(of: 1).appending(path: "log")
      try (Data(contentsOf: log) + [9, 0, 0]).write(to: log)
      let tls = ["--certificate", log.path, "--key", log.path, "--authority", log.path]
      let old = ["--data", servers.data(of: 1).path]
      let mistakes: [([String], String)] = [
        (own + old + ["--classic"], "was created without --classic"),
        (["--id", "1", "--members", servers.members(1...3)] + old, "does not add them"),
        (["--id", "1", "--members", servers.members(1...2)] + old, "does not add them"),
        (["--id", "1", "--join", servers.address(of: 1)] + old, "cannot join another"),
        (["--id", "2", "--join", servers.address(of: 2)] + old, "check --id and --data"),
        (own + ["--data", servers.directory.path], "holds a cluster from --nodes"), (own + ["--data", log.path], "Not a directory"),
        (["--nodes", "1"] + old, "is the directory of a single node"), (["--nodes", "3"] + new + tls, "--certificate applies only"),
        (own + new + tls, "expected a certificate"), (own + new + ["--clients", "nowhere"], "expected an address"),
        (own + new + ["--clients", "0.0.0.0:\(servers.port + 9)"], "requires a certificate"),
        (own + new + ["--observers", servers.address(of: 1)], "is used twice"),
        (["--id", "1", "--members", "1=\(servers.address(of: 1)),2=\(servers.address(of: 1))"] + new, "twice"),
      ]
      for (arguments, words) in mistakes { try await expectRefusal(arguments, 64, words, servers) }
      // The test itself listens at the first port of its block.
      try await expectRefusal(own + new + ["--clients", servers.address(of: 0)], 1, "Address already in use", servers)
      let before = try servers.contents(of: servers.data(of: 1))
      #expect(try await servers.run(["--id", "1", "--backup", servers.directory.appending(path: "backup").path] + old).status == 0)
      #expect(try servers.contents(of: servers.data(of: 1)) == before)
    }
  }

  @Test("--nodes refuses to split or shrink the stored cluster") func nodeCount() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      try await servers.stop(1)
      let cluster = ["--data", servers.directory.path, "--port", "\(servers.port)", "--nodes"]
      try await expectRefusal(cluster + ["3"], 64, "--id 2 --join \(servers.address(of: 2))", servers)
      try await expectRefusal(cluster + ["1", "--classic"], 64, "was created without --classic", servers)
      try Data("x".utf8).write(to: servers.data(of: 1).appending(path: "log"))
      try await expectRefusal(cluster + ["3"], 65, "expected \"fastraft log", servers)
      #expect(try await servers.run(cluster + ["1"]).status == 65)
    }
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      try await servers.leader()
      for node in 1...3 { await servers.kill(node) }
      let cluster = ["--data", servers.directory.path, "--port", "\(servers.port)", "--nodes"]
      try await expectRefusal(cluster + ["1"], 64, "would not start a majority", servers)
      for node in 2...3 { try files.removeItem(at: servers.data(of: node)) }
      try await expectRefusal(cluster + ["3"], 65, "is missing", servers)
    }
  }

  @Test("A node that joins a classic cluster without --classic is told so, and joins once it has the flag") func classic() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      await servers.use(["--classic"])
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      await servers.use([])
      try await servers.start(2)
      try await servers.retryUntilOK(2, "status")
      let reply = try await servers.request("PUT", 1, "members/2", servers.address(of: 2))
      #expect(reply.status == 409 && reply.text.contains("node 1 runs classic Raft (--classic) and node 2 does not"), "\(reply.text)")
      #expect(try await servers.exitStatus(of: 2) == 64)
      await servers.use(["--classic"])
      try await servers.start(2)
      #expect(try await servers.retryUntilOK(2, "keys/key") == "value")
    }
  }

  @Test("Both nodes say so if only one uses TLS", .enabled(if: Certificates.openssl != nil, "there is no openssl")) func tls() async throws
  {
    let servers = try ServerNodes { $0.tick = .milliseconds(50) }
    let first = try await servers.start(1, security: try Certificates.files(of: 1, authority: "own", in: servers.directory))
    let second = try await servers.start(2)
    for node in [first, second] {
      try await eventually("the reason") { await node.problem?.contains("only one of the two nodes uses TLS") == true }
    }
    try await servers.end()
  }
}
