import Foundation
import Platform
import Testing

/// The `fastraft` executable from the main package. It is built separately, and these tests are skipped without it.
/// `.ci/run` sets `FASTRAFT_PROGRAM`, because it may run tests that another clone has built.
let fastraft =
  ProcessInfo.processInfo.environment["FASTRAFT_PROGRAM"].map { URL(filePath: $0) }
  ?? URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../../.build/debug/fastraft").standardized

@Suite("fastraft attach", .serialized, .enabled(if: FileManager.default.isExecutableFile(atPath: fastraft.path), "fastraft is not built"))
struct AttachTests {
  private struct Status: Decodable { var leader: Int }

  /// Runs `fastraft attach --plain` and writes its output to a file.
  private struct Observer {
    let process: Subprogram
    let output: URL

    init(_ servers: ServerProcesses, _ options: [String] = []) throws {
      output = servers.directory.appending(path: "observer-\(UUID().uuidString).txt")
      process = try Shell.start([fastraft.path, "attach", "--plain"] + (1...3).map(servers.observersAddress) + options, log: output)
    }

    func end() { process.terminate() }

    var text: String { (try? String(contentsOf: output, encoding: .utf8)) ?? "" }

    /// Waits until the output contains `words` somewhere after `earlier`.
    func see(_ words: String, behind earlier: String = "") async throws {
      for _ in 0..<600 {
        let text = text
        if let start = earlier.isEmpty ? text.startIndex : text.range(of: earlier)?.upperBound, text[start...].contains(words) { return }
        try await Task.sleep(for: .milliseconds(50))
      }
      throw NotSeen(words: words, text: String(text.suffix(3000)))
    }

    struct NotSeen: Error {
      var words: String
      var text: String
    }
  }

  @Test("shows the leader's crash, the election, and the old leader restarting and catching up", .hangLimit)
  func killedLeader() async throws {
    let servers = try ServerProcesses(.node)
    do {
      for node in 1...3 { try await servers.start(node) }
      _ = try await servers.retryUntilOK(1, "keys/first", put: "value")
      let observer = try Observer(servers)
      defer { observer.end() }
      try await observer.see("starts its recording")
      _ = try await servers.retryUntilOK(2, "keys/second", put: "value")
      try await observer.see("second=value")
      let leader = try JSONDecoder().decode(Status.self, from: Data(try await servers.retryUntilOK(1, "status").utf8)).leader
      await servers.kill(leader)
      let death = "S\(leader) is in an unknown state from here on: the connection was closed"
      try await observer.see(death)
      let other = leader % 3 + 1
      _ = try await servers.retryUntilOK(other, "keys/third", put: "value")
      try await observer.see("third=value", behind: death)
      try await servers.start(leader)
      try await observer.see("S\(leader) resumes its recording", behind: death)
      // The node may have caught up before the observer reconnected. Write a new value: once the node applies it, the node must also have
      // applied every entry that it missed.
      _ = try await servers.retryUntilOK(leader, "keys/fourth", put: "value")
      try await observer.see("S\(leader) applies", behind: "S\(leader) resumes its recording")
      #expect(!observer.text.contains("violated"))
    } catch { Issue.record("\(error)\n\(await servers.logs())") }
    await servers.end()
  }

  @Test(
    "presents a certificate to nodes that require one", .hangLimit,
    .enabled(if: Certificates.openssl != nil, "there is no openssl")
  )
  func certificates() async throws {
    let servers = try ServerProcesses(.node)
    do {
      let own = try Certificates.options(of: 1, authority: "own", in: servers.directory)
      await servers.use(own)
      for node in 1...3 { try await servers.start(node) }
      let observer = try Observer(servers, own)
      defer { observer.end() }
      try await observer.see("S2 starts its recording")
      for options in [[], try Certificates.options(of: 1, authority: "foreign", in: servers.directory)] {
        let stranger = try Observer(servers, options)
        defer { stranger.end() }
        try await stranger.see("cannot observe any node")
        #expect(!stranger.text.contains("S2"))
      }
    } catch { Issue.record("\(error)\n\(await servers.logs())") }
    await servers.end()
  }
}
