import Foundation
import Raft
import RaftStorage
import Testing

@testable import RaftServer
@testable import fastraft_node

@Suite("Backups of a stopped node", .serialized, .hangLimit) struct OfflineBackupTests {
  private func entry(_ command: String, at index: LogIndex) -> Entry {
    Entry(term: 2, index: index, data: RequestID(session: 1, number: index).bytes + command.utf8)
  }

  private func value(of key: String, inBackup url: URL) throws -> String? {
    let snapshot = try Data(contentsOf: url).drop { $0 != UInt8(ascii: "\n") }.dropFirst()
    return try KeyValueMachine(restoring: Array(snapshot)).lookUp(Array(key.utf8)).map { String(decoding: $0.value, as: UTF8.self) }
  }

  @Test("A backup names its self-approved entries, and lets the operator choose") func selfApproved() async throws {
    try await ServerProcesses.with { servers in
      var log = try WriteAheadLog(directory: servers.data(of: 1).path, node: 1)
      let entries = [entry("key=acknowledged", at: 1), entry("other=appended", at: 2)]
      let slots = [entry("key=abandoned", at: 3), entry("-two%0Alines", at: 4), entry("late=after a gap", at: 6)]
      let write = StorageWrite(hardState: HardState(term: 2, commit: 1), entries: entries, slotWrites: slots.map { .insert($0) })
      try log.write(write, mustSync: true)
      log.close()
      let command = ["--id", "1", "--data", servers.data(of: 1).path, "--backup"]
      let list =
        "3 self-approved entries:\n  index 3: PUT \"key\"\n  index 4: DELETE \"two\\nlines\"\n"
        + "  index 6: PUT \"late\", after a gap in which this node may have missed writes\n"

      let whole = servers.directory.appending(path: "whole")
      let question = try await servers.run(command + [whole.path])
      #expect(question.status == 64 && question.output.contains("has \(list)") && question.output.contains("Choose --with-self-approved"))
      #expect(!FileManager.default.fileExists(atPath: whole.path))
      let reopened = try #require(try WriteAheadLog.openReadOnly(directory: servers.data(of: 1).path, node: 1))
      #expect(throws: Backup.Unusable.self) { try Backup(salvaging: reopened, stateMachine: KeyValueMachine()) }
      reopened.close()

      let output = try await servers.run(command + [whole.path, "--with-self-approved"]).output
      #expect(output.contains("including \(list)") && output.contains("entries after index 1"))
      #expect(try value(of: "key", inBackup: whole) == "abandoned")
      #expect(try value(of: "late", inBackup: whole) == "after a gap")

      let partial = servers.directory.appending(path: "partial")
      #expect(try await servers.run(command + [partial.path, "--without-self-approved"]).output.contains("leaving out \(list)"))
      #expect(try value(of: "key", inBackup: partial) == "acknowledged")
      #expect(try value(of: "other", inBackup: partial) == "appended")
      #expect(try value(of: "late", inBackup: partial) == nil)
    }
  }

  @Test("A backup's keys are printed as the cluster lists them, without a node") func printed() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let backup = servers.directory.appending(path: "backup")
      try await servers.start(1)
      for key in ["b", "a%22%0A", "caf%C3%A9", "cafe%CC%81"] {
        try await servers.retryUntilOK(1, "keys/\(key)", put: "the value\tof \(key)")
      }
      let listed = try await servers.request("GET", 1, "keys").body
      let bytes = try await servers.request("GET", 1, "backup").body
      await servers.kill(1)
      try Data(bytes).write(to: backup)
      let result = try await servers.run(["--print-backup", backup.path])
      #expect(result.status == 0 && Array(result.output.utf8) == listed)

      try Data(bytes.dropLast()).write(to: backup)
      let damaged = try await servers.run(["--print-backup", backup.path])
      #expect(damaged.status == 65 && damaged.output.contains("its checksum is wrong"))
      #expect(try await servers.run(["--print-backup", backup.path + "-missing"]).status == 64)
      #expect(try await servers.run(["--print-backup", backup.path, "--nodes", "3"]).status == 64)
    }
  }

  @Test("A read-only directory can be backed up", .enabled(if: getuid() != 0 || Shell.has("setpriv"), "root can write to any file"))
  func readOnly() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let directory = servers.data(of: 1).path
      let backup = servers.directory.appending(path: "backup")
      let restriction = getuid() == 0 ? ["setpriv", "--bounding-set=-dac_override", "--inh-caps=-dac_override"] : []
      let command = restriction + [ServerProcesses.Program.node.path, "--id", "1", "--data", directory, "--backup", backup.path]
      await servers.use(["--log-bytes", "1024"])
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/big", put: String(repeating: "v", count: 5000))
      try await eventually("a snapshot") { servers.log(of: 1).contains("saved a snapshot") }
      #expect(try await Shell.run(command).status == 1, "the node is still running")
      try await servers.stop(1)

      try await Shell.run(["chmod", "-R", "a-w", directory])
      let result = try await Shell.run(command)
      try await Shell.run(["chmod", "-R", "u+w", directory])
      try #require(result.status == 0, "\(result.output)")
      #expect(try value(of: "big", inBackup: backup)?.count == 5000)

      let before = try servers.contents(of: servers.data(of: 1))
      var log = try #require(try WriteAheadLog.openReadOnly(directory: directory, node: 1))
      #expect(throws: StorageError.self) { try log.saveMetadata([1], mustSync: true) }
      #expect(try servers.contents(of: servers.data(of: 1)) == before)
    }
  }

  @Test("A backup syncs its file and then its directory", .enabled(if: Shell.canTrace, "needs strace"))
  func synced() async throws {
    try await ServerProcesses.with { servers in
      var log = try WriteAheadLog(directory: servers.data(of: 1).path, node: 1)
      try log.write(StorageWrite(hardState: HardState(term: 2, commit: 1), entries: [entry("key=value", at: 1)]), mustSync: true)
      log.close()
      let command = [ServerProcesses.Program.node.path, "--id", "1", "--data", servers.data(of: 1).path, "--backup"]
      let backup = servers.directory.appending(path: "backup").path
      let output = try await Shell.run(["strace", "-f", "-y", "-e", "trace=fsync"] + command + [backup]).output
      let synced = output.matches(of: #/fsync\(\d+<[^>]*\/([^>\/]*)>/#).map { String($0.1) }
      #expect(synced == ["backup", servers.directory.lastPathComponent])
    }
  }
}
