import Foundation
import RaftServer
import Testing

@Suite("What clients and deleted data may hold on to", .serialized, .hangLimit) struct ResourceTests {
  private typealias Respond = @Sendable (HTTPListener.Request) async -> HTTPListener.Response

  private func withListener(idleTimeout: Duration = .seconds(60), _ respond: @escaping Respond, _ body: (Int) async throws -> Void)
    async throws
  {
    var options = HTTPListener.Options()
    options.idleTimeout = idleTimeout
    let block = PortBlock.take()
    defer { PortBlock.release(block) }
    let listener = HTTPListener(address: "127.0.0.1:\(block + 1)", options: options) { request in
      request.path == "/ready" ? .init(text: "") : await respond(request)
    }
    let run = Task { try await listener.run() }
    defer { run.cancel() }
    try await eventually("listening") { await RawHTTP.request("GET", port: block + 1, "/ready") != nil }
    try await body(block + 1)
  }

  @Test("At most 64 readers of a large value are served at once") func stalledReaders() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/large", put: String(repeating: "v", count: 8_000_000))
      let readers = (1...70).compactMap { _ in HostilePeer(port: servers.port + 101, timeoutSeconds: 20) }
      defer { for reader in readers { reader.hangUp() } }
      for reader in readers { reader.send(Array("GET /keys/large HTTP/1.1\r\nHost: localhost\r\n\r\n".utf8)) }
      let refusals = await onThread { readers.count { $0.read { !$0.isEmpty }.bytes.starts(with: "HTTP/1.1 503".utf8) } }
      #expect(refusals == 6)
    }
  }

  @Test("A client that reads nothing gets no further responses, and is disconnected", arguments: [500_000, 16_000_000])
  func unreadResponses(byteCount: Int) async throws {
    let handled = Counter()
    let body = [UInt8](repeating: 1, count: byteCount)
    let respond: Respond = { _ in
      handled.add()
      return .init(status: 200, body: body)
    }
    try await withListener(idleTimeout: .milliseconds(200), respond) { port in
      let client = try #require(HostilePeer(port: port))
      defer { client.hangUp() }
      let count = 50_000_000 / byteCount
      client.send(Array(String(repeating: "GET / HTTP/1.1\r\n\r\n", count: count).utf8))
      try await eventually("the first request") { handled.value > 0 }
      try await eventually("the disconnection") { !client.send(Array("\r\n".utf8)) }
      #expect(handled.value < count)
    }
  }

  /// Whether swift-nio reports the end of a connection's input while the handler reads nothing, as it does during a response.
  private static var reportsEarlyEndOfInput: Bool {
    #if canImport(Darwin)
      false
    #else
      true
    #endif
  }

  @Test(
    "A streamed response stops when its client leaves, but not when the client only stops sending",
    .enabled(if: reportsEarlyEndOfInput, "swift-nio reports no early end of input on Darwin"), arguments: [true, false])
  func departure(leaves: Bool) async throws {
    let started = Counter()
    let ended = Counter()
    let gate = Gate()
    gate.close()
    defer { gate.open() }
    let respond: Respond = { _ in
      let source = ByteSource { sink in
        started.add()
        defer { ended.add() }
        while !gate.isOpen {
          try sink([])
          usleep(1000)
        }
        try sink(ArraySlice("done".utf8))
      }
      return (try? await .init(status: 200, streaming: source)) ?? .init(status: 503, text: "")
    }
    try await withListener(respond) { port in
      let client = try #require(HostilePeer(port: port, timeoutSeconds: 20))
      client.send(Array("GET / HTTP/1.1\r\n\r\n".utf8))
      try await eventually("the start") { started.value > 0 }
      if leaves {
        client.hangUp()
        return try await eventually("the end") { ended.value > 0 }
      }
      defer { client.hangUp() }
      client.closeOutput()
      #expect(await onThread { client.read { !$0.isEmpty }.bytes.starts(with: "HTTP/1.1 100".utf8) })
      gate.open()
      #expect(await onThread { RawHTTP.Reply(client.read().bytes)?.text } == "done")
    }
  }

  @Test("Deleting the keys frees their disk without further writes") func deletedKeys() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      func byteCount() -> Int {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: servers.data(of: 1).path)) ?? []
        return names.reduce(0) { $0 + (FileManager.default.contents(atPath: "\(servers.data(of: 1).path)/\($1)")?.count ?? 0) }
      }
      await servers.use(["--log-bytes", "100000", "--record", "nothing"])
      try await servers.start(1)
      for key in 1...20 { try await servers.retryUntilOK(1, "keys/\(key)", put: String(repeating: "v", count: 100_000)) }
      #expect(byteCount() > 1_000_000)
      for key in 1...20 { try #require(try await servers.request("DELETE", 1, "keys/\(key)").status == 200) }
      try await eventually("the space is free") { byteCount() < 100_000 }
    }
  }

  @Test("/health reports failing snapshots until one succeeds") func failingSnapshots() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      await servers.use(["--log-bytes", "1024"])
      try await servers.start(1)
      try await servers.retryUntilOK(1, "health")
      // The compacted log cannot be created under this name.
      let obstacle = servers.data(of: 1).appending(path: "log.next")
      try FileManager.default.createDirectory(at: obstacle, withIntermediateDirectories: false)
      try await eventually("the report") {
        try await servers.retryUntilOK(1, "keys/key", put: String(repeating: "v", count: 2000))
        let reply = try await servers.request("GET", 1, "health")
        return reply.status == 503 && reply.text.contains("snapshots fail")
      }
      try FileManager.default.removeItem(at: obstacle)
      try await servers.retryUntilOK(1, "health")
    }
  }
}
