import Foundation
import Raft
import RaftServer
import RaftStorage
import Testing

@Suite("--init and --moved", .serialized, .hangLimit) struct FoundingTests {
  private let files = FileManager.default

  private func options(_ id: Int, _ servers: ServerProcesses) -> [String] { ["--id", "\(id)", "--data", servers.data(of: id).path] }

  @Test("Nodes whose directories are missing or empty found nothing, and change nothing") func unmountedVolumes() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      for node in 1...3 { await servers.kill(node) }
      for node in 1...2 { try files.moveItem(at: servers.data(of: node), to: servers.data(of: 10 + node)) }
      try files.createDirectory(at: servers.data(of: 2), withIntermediateDirectories: false)
      for node in [1, 2, 4] { try await servers.start(node, initializes: false) }
      for node in [1, 2, 4] {
        try #require(try await servers.exitStatus(of: node) == 65)
        #expect(servers.log(of: node).contains("once with --init") && servers.log(of: node).contains("if the data is lost"))
      }
      #expect(!files.fileExists(atPath: servers.data(of: 1).path))
      #expect(try servers.contents(of: servers.data(of: 2)).isEmpty)

      try files.removeItem(at: servers.data(of: 2))
      for node in 1...2 { try files.moveItem(at: servers.data(of: 10 + node), to: servers.data(of: node)) }
      try await servers.start(1...2)
      #expect(try await servers.retryUntilOK(2, "keys/key") == "value")
    }
  }

  @Test("--init works once, and the directory records that the node joins") func once() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let joiner = options(1, servers) + ["--join", servers.address(of: 1), "--init"]
      try #require(try await servers.run(joiner).status == 0)
      let before = try servers.contents(of: servers.data(of: 1))
      let again = try await servers.run(joiner)
      #expect(again.status == 64 && again.output.contains("already holds node 1"), "\(again)")
      #expect(try servers.contents(of: servers.data(of: 1)) == before)
      #expect(try await servers.run(options(1, servers) + ["--join", servers.address(of: 2)]).status == 64)

      let founder = try await servers.run(options(1, servers) + ["--members", servers.members(1...1)])
      #expect(founder.status == 64 && founder.output.contains("was prepared to join a cluster"), "\(founder)")
      try await servers.start(1, withID: 1)
      #expect(try await servers.status(of: 1).voters.isEmpty)
      #expect(try await servers.run(joiner).output.contains("another process has this log open"))
    }
  }

  @Test("Options that contradict a new founder's directory are refused", arguments: [false, true])
  func contradictions(isRestored: Bool) async throws {
    try await ServerProcesses.with { servers in
      let backup = servers.directory.appending(path: "backup")
      if isRestored {
        try await servers.start(9, withID: 9, peers: ["--members", servers.members(9...9)])
        try await servers.retryUntilOK(9, "health")
        try Data(try await servers.request("GET", 9, "backup").body).write(to: backup)
      }
      let members = servers.members(1...3)
      let preparation = isRestored ? ["--restore", backup.path] : ["--init"]
      try #require(try await servers.run(options(1, servers) + ["--members", members] + preparation).status == 0)
      let before = try servers.contents(of: servers.data(of: 1))
      let corrected = [1, 3].map { members.replacing(servers.address(of: $0), with: servers.address(of: 7)) }
      let lists = corrected + [servers.members(1...2), servers.members(1...4)]
      for peers in lists.map({ ["--members", $0] }) + [["--join", servers.address(of: 1)]] {
        let result = try await servers.run(options(1, servers) + peers)
        #expect(result.status == 64 && result.output.contains("to found a cluster with --members \(members),"), "\(peers): \(result)")
      }
      #expect(try servers.contents(of: servers.data(of: 1)) == before)
    }
  }

  @Test("--nodes says when it founds a cluster, and only then") func announcement() async throws {
    try await ServerProcesses.with { servers in
      let folder = servers.directory.appending(path: "cluster").path
      for isNew in [true, false] {
        let output = servers.directory.appending(path: "\(isNew).txt")
        let command = [ServerProcesses.Program.node.path, "--nodes", "1", "--port", "\(servers.port)", "--data", folder]
        let supervisor = try Shell.start(command, log: output)
        defer { supervisor.terminate() }
        try await servers.retryUntilOK(1, "health")
        supervisor.send(SIGTERM)
        try await eventually("the end") { !supervisor.isRunning }
        #expect(try String(contentsOf: output, encoding: .utf8).contains("founded a new, empty cluster in \(folder)") == isNew)
      }
    }
  }

  @Test("Options that do not go together are refused") func mistakes() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let members = ["--members", servers.members(1...1)]
      let mistakes = [
        (["--id", "1"] + members, "--id requires --data"),
        (["--nodes", "1", "--init", "--data", servers.data(of: 1).path], "--init requires --id"),
        (options(1, servers) + members + ["--init", "--moved"], "--moved applies only"),
        (options(1, servers) + ["--init", "--backup", servers.data(of: 2).path], "not both"),
      ]
      for (arguments, words) in mistakes {
        let result = try await servers.run(arguments)
        #expect(result.status == 64 && result.output.contains(words), "\(result)")
      }
      #expect(try servers.contents(of: servers.directory).isEmpty)
    }
  }

  @Test("A directory starts at a new address after --moved, or if its log has that address") func moved() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      func members(_ place: Int) -> String { "1=\(servers.address(of: place))" }
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/key", put: "value")
      try await servers.stop(1)
      let before = try servers.contents(of: servers.data(of: 1))
      let copy = try await servers.run(options(1, servers) + ["--members", members(11)])
      try #require(copy.status == 64 && copy.output.contains("--moved") && copy.output.contains("restore a backup"), "\(copy)")
      #expect(try servers.contents(of: servers.data(of: 1)) == before)

      for (place, hasMoved) in [(11, true), (11, false), (1, false)] {
        try await servers.start(1, members: members(place), hasMoved: hasMoved)
        #expect(try await servers.retryUntilOK(1, "keys/key") == "value")
        try await servers.stop(1)
      }
      #expect(try await servers.run(options(1, servers) + ["--members", members(11)]).status == 64)
    }
  }

  @Test("A copy of an earlier release's directory is judged by its log") func earlierRelease() async throws {
    try await ServerProcesses.with { servers in
      let archive = URL(filePath: #filePath).deletingLastPathComponent().appending(
        path: "../../../Tests/Compatibility/38823c13/data.tar.gz")
      try await Shell.run(["tar", "xzf", archive.standardized.path, "-C", servers.directory.path])
      let directory = servers.directory.appending(path: "fastraft-data/1").path
      let copy = try await servers.run(["--id", "1", "--data", directory, "--members", servers.members(1...3)])
      #expect(copy.status == 64 && copy.output.contains("127.0.0.1:\(PortBlock.seventhCompatibilityClusterPort + 1)"), "\(copy)")
    }
  }

  @Test("--nodes prepares no node in a folder that has had one") func localCluster() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try files.createDirectory(at: servers.data(of: 1), withIntermediateDirectories: false)
      let result = try await servers.run(["--nodes", "3", "--port", "\(servers.port)", "--data", servers.directory.path])
      #expect(result.status == 65 && result.output.contains("is missing or empty"), "\(result)")
    }
  }

  @Test("A ReplicatedNode refuses empty storage, and writes nothing to it") func library() async throws {
    let servers = try ServerNodes()
    let path = servers.directory.appending(path: "1").path
    let log = try WriteAheadLog(directory: path, node: 1)
    let byteCount = log.byteCount
    #expect(throws: StartupError.emptyStorage(of: 1)) {
      try ReplicatedNode(
        config: ServerConfig(id: 1, members: [1: servers.address(of: 1)]),
        transport: TCPTransport(node: 1, address: servers.address(of: 1)),
        storage: log, stateMachine: History())
    }
    #expect(log.byteCount == byteCount)
    try await servers.end()
  }
}
