import Foundation
import Testing

@Suite("Files that are damaged under a running node", .serialized, .hangLimit) struct OwnDamageTests {
  enum Damage: CaseIterable { case snapshotDeleted, snapshotOverwritten, logEmptied, logOverwritten, firstLineOverwritten }

  private func inflict(_ damage: Damage, on directory: URL) throws {
    let files = try FileManager.default.contentsOfDirectory(at: directory, includingPropertiesForKeys: nil)
    let isSnapshot = [.snapshotDeleted, .snapshotOverwritten].contains(damage)
    for url in isSnapshot ? files.filter({ $0.pathExtension == "frsnap" }) : [directory.appending(path: "log")] {
      if damage == .snapshotDeleted {
        try FileManager.default.removeItem(at: url)
        continue
      }
      let file = try FileHandle(forWritingTo: url)
      if damage == .logEmptied {
        try file.truncate(atOffset: 0)
      } else {
        try file.seek(toOffset: damage == .firstLineOverwritten ? 0 : 60)
        try file.write(contentsOf: Data("damage".utf8))
      }
      try file.close()
    }
  }

  @Test("The node writes them again from memory, whether or not it is idle", arguments: Damage.allCases, [false, true])
  func repair(damage: Damage, isIdle: Bool) async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      await servers.use(["--log-bytes", "100000"])
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/big", put: String(repeating: "v", count: 150_000))
      try await eventually("a snapshot") { servers.log(of: 1).contains("saved a snapshot") }
      try inflict(damage, on: servers.data(of: 1))
      if !isIdle { try await servers.retryUntilOK(1, "keys/later", put: "value") }
      try await eventually("the report") { servers.log(of: 1).contains("damaged") }
      try await servers.retryUntilOK(1, "health")
      let state = try await servers.retryUntilOK(1, "keys")
      await servers.kill(1)
      try await servers.start(1)
      #expect(try await servers.retryUntilOK(1, "keys") == state)
    }
  }

  @Test("Steady writes do not keep the node from finding damage in the log's beginning") func steadyWrites() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1)
      try await servers.leader(of: 1...1)
      let writer = Task {
        while true {
          try await servers.retryUntilOK(1, "keys/key", put: "value")
          try await Task.sleep(for: .milliseconds(10))
        }
      }
      defer { writer.cancel() }
      try await Task.sleep(for: .seconds(1))
      try inflict(.logOverwritten, on: servers.data(of: 1))
      try await eventually("the report") { servers.log(of: 1).contains("damaged") }
    }
  }

  @Test("No room for the leader's snapshot is a problem") func noRoom() async throws {
    try await ServerProcesses.with { servers in
      await servers.use(["--log-bytes", "1024", "--record", "nothing"])
      try await servers.start(1...3)
      try await servers.leader()
      try await servers.stop(3)
      try await servers.retryUntilOK(1, "keys/big", put: String(repeating: "v", count: 900_000))
      for node in 1...2 { try await eventually("a snapshot") { servers.log(of: node).contains("saved a snapshot") } }
      let limit = ["sh", "-c", #"trap "" XFSZ; ulimit -f 500; exec "$@""#, "sh"]
      try await servers.start(3, members: servers.members(1...3), environment: limit)
      try await eventually("the problem") {
        try await servers.status(of: 3).problem?.contains("cannot fetch the leader's snapshot") == true
      }
    }
  }
}
