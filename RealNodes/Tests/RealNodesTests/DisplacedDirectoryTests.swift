import Foundation
import Testing

@Suite("A directory that goes away under a running node", .serialized, .hangLimit) struct DisplacedDirectoryTests {
  private let files = FileManager.default

  private func expectExit(_ servers: ServerProcesses) async throws {
    #expect(try await servers.exitStatus(of: 1) == 65)
    #expect(servers.log(of: 1).contains("was deleted, moved or replaced while the node ran"))
  }

  @Test("An idle node exits if its directory or its log is deleted", arguments: ["", "log"]) func idle(name: String) async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      try files.removeItem(at: servers.data(of: 1).appending(path: name))
      try await expectExit(servers)
    }
  }

  @Test("No write is acknowledged once all directories are deleted") func deleted() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      let leader = try await servers.leader()
      for node in 1...3 { try files.removeItem(at: servers.data(of: node)) }
      #expect(await servers.ask(leader, "keys/key", put: "value") == nil)
      try await expectExit(servers)
    }
  }

  @Test("A backup that is restored in the place of a renamed directory stays intact, and so does that directory") func renamed()
    async throws
  {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let backup = servers.directory.appending(path: "backup")
      await servers.use(["--log-bytes", "1024"])
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/key", put: "saved")
      try Data(try await servers.request("GET", 1, "backup").body).write(to: backup)
      try await servers.retryUntilOK(1, "keys/key", put: "later")
      let place = ["--id", "1", "--data", servers.data(of: 2).path, "--members", servers.members(1...1)]
      try #require(try await servers.run(place + ["--restore", backup.path]).status == 0)
      let restored = try servers.contents(of: servers.data(of: 2))

      try files.moveItem(at: servers.data(of: 1), to: servers.data(of: 3))
      try files.moveItem(at: servers.data(of: 2), to: servers.data(of: 1))
      #expect(await servers.ask(1, "keys/key", put: String(repeating: "v", count: 5000)) == nil)
      try await expectExit(servers)
      #expect(try servers.contents(of: servers.data(of: 1)) == restored)

      try files.removeItem(at: servers.data(of: 1))
      try files.moveItem(at: servers.data(of: 3), to: servers.data(of: 1))
      try await servers.start(1)
      #expect(try await servers.retryUntilOK(1, "keys/key") == "later")
    }
  }

  @Test("--nodes says why its node has stopped") func supervisor() async throws {
    try await ServerProcesses.with { servers in
      let folder = servers.directory.appending(path: "cluster")
      async let result = servers.run(["--nodes", "1", "--port", "\(servers.port)", "--data", folder.path])
      try await servers.retryUntilOK(1, "health")
      try files.removeItem(at: folder)
      let (status, output) = try await result
      #expect(status == 65 && output.contains("was deleted, moved or replaced"), "\(output)")
    }
  }
}
