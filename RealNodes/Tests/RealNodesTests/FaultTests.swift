import Foundation
import Testing

#if canImport(FoundationNetworking)
  import FoundationNetworking
#endif

@Suite("Faults on real nodes", .serialized) struct FaultTests {
  private static let hasProgram = FileManager.default.isExecutableFile(atPath: fastraft.path)

  /// - Returns: the response's status and body, or nil if the connection is refused.
  private func order(_ line: String, port: Int, token: String) async throws -> String? {
    var request = URLRequest(url: try #require(URL(string: "http://127.0.0.1:\(port)/orders")))
    (request.httpMethod, request.httpBody) = ("POST", Data(line.utf8))
    request.setValue("Bearer \(token)", forHTTPHeaderField: "Authorization")
    guard let (data, response) = try? await URLSession.shared.data(for: request) else { return nil }
    return "\((response as? HTTPURLResponse)?.statusCode ?? 0) \(String(decoding: data, as: UTF8.self).prefix(24))"
  }

  @Test("A node accepts faults only if they are enabled and the token is right, and never kills a process", .hangLimit)
  func faultPort() async throws {
    let servers = try ServerProcesses(.node, founderCount: 2)
    do {
      try await servers.start(2)
      await servers.use(["--allow-faults"])
      try await servers.start(1)
      _ = try await servers.retryUntilOK(1, "keys/first", put: "value")
      let file = servers.directory.appending(path: "1/token")
      let token = try String(contentsOf: file, encoding: .utf8).trimmingCharacters(in: .newlines)
      #expect(try FileManager.default.attributesOfItem(atPath: file.path)[.posixPermissions] as? Int == 0o600)
      for (line, distance, token, answer) in [
        ("heal", 302, token, nil), ("heal", 102, token, "403 fault commands have thei"),
        ("heal", 301, "x" + token.dropFirst(), "403 missing or wrong token\n"),
        ("crash 1", 301, token, "409 only fastraft serve --no"), ("cut 2>1", 301, token, "421 node 2 is not controlled"),
        ("cut", 301, token, "400 expected cut|reconnect|h"), ("cut 1>2", 301, token, "200 ok 1\n"),
      ] { #expect(try await order(line, port: servers.port + distance, token: token) == answer) }
      #expect(await servers.ask(1, "keys/second", put: "value") == nil)
      _ = try await order("heal", port: servers.port + 301, token: token)
      _ = try await servers.retryUntilOK(1, "keys/third", put: "value")
      #expect(await !servers.logs().contains(token))
    } catch { Issue.record("\(error)\n\(await servers.logs())") }
    await servers.end()
  }

  @Test(
    "The screen shows a fast commit, a leader crash and the recovery, a paused node, and a one-way cut", .hangLimit,
    .enabled(if: hasProgram && Shell.has("tmux"), "fastraft is not built, or there is no tmux"))
  func screen() async throws {
    let screen = try await ServedScreen()
    func leader(besides former: Int = 0) async throws -> Int {
      try #require(Int(try await screen.see("term \\d+ +leader S([^\(former)]) (?!.*fast track closed).*safe")))
    }
    do {
      try await screen.see("New cluster")
      let first = try await leader()
      let (one, other) = (first % 3 + 1, (first + 1) % 3 + 1)
      try await screen.see(#"(?s)( t\d+ +✓.*){3}"#)
      // A node proposes through the leader until it has heard the offer of moves.
      try await screen.type(":propose \(one) w\r")
      try await screen.see(#"(?s)(w( t\d)? ?✓.*){3}"#)
      // With appends blocked, only the fast track can commit, and only the leader learns of the commit.
      try await screen.type(":block \(first)>\(one) \(first)>\(other) MsgApp\r:propose \(one) x\r")
      // The resent appends soon push the commit out of the Messages pane, but the logs keep it.
      try await screen.see(#"(?s)FAST.*LEADER [^\n]* x( t\d)? ?✓"#)
      try await screen.see(#"(?s)(follower [^\n]*\( +x +\).*){2}"#)
      try await screen.type("K")
      let second = try await leader(besides: first)
      try await screen.type("R")
      try await screen.see("kept ‘x’ at index")
      try await screen.type("qCX")
      try await screen.see("S\(first) follower.* x( t\\d)? ?✓[●○◌ ]+no-op( t\\d)? ?✓")
      try await screen.type(":pause \(second)\r")
      let third = try await leader(besides: second)
      try await screen.type(":resume \(second)\r")
      try await screen.see("S\(second) follower")
      try await screen.type(":cut \(third)>\(second)\r")
      try await screen.see("S\(second) pre-vote")
      try await screen.see("✓ safe")
    } catch { Issue.record("\(error)") }
    await screen.end()
  }

  @Test(
    "Under every kind of fault, the client history is linearizable and the recordings are consistent", .hangLimit,
    .enabled(if: hasProgram, "fastraft is not built"))
  func chaos() async throws {
    let directory = FileManager.default.temporaryDirectory.appending(path: "chaos-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: directory) }
    let result = try await Shell.run([fastraft.path, "chaos", "--time", "95", "--port", "\(PortBlock.take())", "--data", directory.path])
    #expect(result.status == 0 && result.output.contains("linearizable") && result.output.contains("arrived as sent"), "\(result.output)")
    #expect(result.output.hasSuffix("all checks passed\n") && !result.output.contains("unknown"), "\(result.output)")
    #expect(result.output.contains(#/[1-9]\d+ of them right after a write/#), "\(result.output)")
    let clients = try await Shell.run([fastraft.path, "open", "--check", directory.appending(path: "clients.log").path])
    #expect(clients.status == 0 && clients.output.contains("no violation found"), "\(clients.output)")
    #expect(!result.output.contains(" 0 × "), "every kind of fault is drawn: \(result.output)")
  }
}
