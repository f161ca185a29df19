import Foundation
import Raft
import RaftRecording
import RaftStorage
import Testing

@Suite("Formats that release 0.13 introduced", .serialized, .hangLimit) struct ReleasedStorageTests {
  private struct Expected: Decodable {
    var keys: [String: String]
    var keysInCopy: [String: String]
  }

  private func unpack(_ name: String, _ servers: ServerProcesses) async throws {
    let archive = URL(filePath: #filePath).deletingLastPathComponent().appending(
      path: "../../../Tests/Compatibility/322085bb/\(name).tar.gz")
    try #require(try await Shell.run(["tar", "xzf", archive.standardized.path, "-C", servers.directory.path]).status == 0)
  }

  private func keys(in json: String) throws -> [String: String] { try JSONDecoder().decode([String: String].self, from: Data(json.utf8)) }

  /// Node 2 was rolled back, and elected a leader that lacked a write. Node 1 then set its log and snapshot aside, and started over.
  @Test("A copy that was set aside stays, and has every key, and the node's recordings replay") func setAside() async throws {
    try await ServerProcesses.with(port: PortBlock.setAsideClusterPort) { servers in
      try await unpack("set-aside", servers)
      let expected = try JSONDecoder().decode(Expected.self, from: Data(contentsOf: servers.directory.appending(path: "expected.json")))
      let report = try MergeReport(checking: [servers.data(of: 1).path])
      #expect(report.agrees && report.nodes.first?.comparedCount ?? 0 > 3, "\(report.problems)")

      for node in [1, 3] { try await servers.start(node) }
      for node in [1, 3] { #expect(try keys(in: await servers.retryUntilOK(node, "keys")) == expected.keys) }
      let copy = try #require(try await servers.status(of: 1).setAside?.first(where: \.conflict))
      let backup = servers.directory.appending(path: "backup").path
      try #require(try await servers.run(["--id", "1", "--data", copy.path, "--backup", backup]).status == 0)
      #expect(try keys(in: await servers.run(["--print-backup", backup]).output) == expected.keysInCopy)
      #expect(expected.keysInCopy["lost"] != nil && expected.keys["lost"] == nil)
    }
  }

  /// The only voter has committed a command, rejected the addition of voter 2, added learner 3, and committed another command.
  @Test("A log of format 4 has its entries, and its rejected change stays rejected") func rejection() async throws {
    try await ServerProcesses.with { servers in
      try await unpack("rejection", servers)
      #expect(try Data(contentsOf: servers.data(of: 1).appending(path: "log")).starts(with: Data("fastraft log 4,".utf8)))
      let log = try WriteAheadLog(directory: servers.data(of: 1).path, node: 1)
      defer { log.close() }
      let commands = try log.entries(from: 1, to: log.lastIndex() + 1, sizeInBytesMax: .max).filter { $0.kind == .normal }
      #expect(commands.map { String(decoding: $0.data, as: UTF8.self) } == ["", "before", "after"] && log.truncatedByteCount == 0)
      #expect(try log.initialState().rejectedChanges == [RejectedChange(index: 4, members: ConfState(voters: [1]))])
      var config = Config(id: 1)
      config.applied = log.lastIndex()
      let members = try RawNode(config: config, storage: log).membership(at: log.lastIndex())
      #expect(members.voters == [1] && members.learners == [3])
    }
  }
}
