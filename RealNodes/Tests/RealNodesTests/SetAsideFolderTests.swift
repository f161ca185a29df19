import Foundation
import Testing

@Suite("The folder set-aside", .serialized, .hangLimit) struct SetAsideFolderTests {
  private func write(_ text: String, to path: String, _ servers: ServerProcesses) throws {
    let file = servers.data(of: 1).appending(path: "set-aside/\(path)")
    try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(text.utf8).write(to: file)
  }

  @Test("A start finishes a deletion that a kill has interrupted") func unfinished() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1)
      try await servers.leader(of: 1...1)
      await servers.kill(1)
      try write("a deleted secret", to: "unfinished/log.first-16", servers)
      try await servers.start(1)
      try await servers.leader(of: 1...1)
      #expect(!FileManager.default.fileExists(atPath: servers.data(of: 1).appending(path: "set-aside").path))
    }
  }

  @Test("A node without file descriptors does not report a copy as deleted", .enabled(if: Shell.has("prlimit"), "needs prlimit"))
  func noDescriptors() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1)
      try await servers.leader(of: 1...1)
      try write("fastraft set-aside 1\nend 2 3\nconflict\n", to: "1/note", servers)
      try await eventually("the copy") { try await servers.status(of: 1).setAside?.first?.conflict == true }
      let process = try #require(await servers.processID(of: 1))
      for limit in [3, 1024] {
        try #require(try await Shell.run(["prlimit", "--pid", "\(process)", "--nofile=\(limit):"]).status == 0)
        // The node reads the folder five times a second.
        try await Task.sleep(for: .seconds(1))
      }
      #expect(try await servers.status(of: 1).setAside?.first?.conflict == true)
      #expect(!servers.log(of: 1).contains("is deleted"))
    }
  }
}
