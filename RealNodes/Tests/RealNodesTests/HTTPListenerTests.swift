import Foundation
import RaftServer
import Testing

@Suite("HTTPListener", .serialized, .hangLimit) struct HTTPListenerTests {
  private typealias Configure = (inout HTTPListener.Options) -> Void

  /// Runs a listener that echoes the path and the size of the body.
  private func withListener(_ configure: Configure = { _ in }, _ body: (Int) async throws -> Void) async throws {
    var options = HTTPListener.Options()
    configure(&options)
    let block = PortBlock.take()
    let listener = HTTPListener(address: "127.0.0.1:\(block + 1)", options: options) { .init(text: "\($0.path) \($0.body.count)") }
    let run = Task { try await listener.run() }
    try await eventually("listening") { await RawHTTP.request("GET", port: block + 1, "/") != nil }
    try await body(block + 1)
    run.cancel()
    try await run.value
    PortBlock.release(block)
  }

  /// Sends `request` and returns everything that the server sends back, or nil if the server does not close the connection.
  private func exchange(_ request: String, port: Int, closesOutput: Bool = false) async -> String? {
    await onThread {
      guard let client = HostilePeer(port: port, timeoutSeconds: 25) else { return nil }
      defer { client.hangUp() }
      client.send(Array(request.utf8))
      if closesOutput { client.closeOutput() }
      let (bytes, isClosed) = client.read()
      return isClosed ? String(decoding: bytes, as: UTF8.self) : nil
    }
  }

  @Test("closes when asked to, omits the body for HEAD, and answers half-closed and pipelining clients") func connections() async throws {
    try await withListener { port in
      #expect(await exchange("GET /a HTTP/1.0\r\n\r\n", port: port)?.hasSuffix("\r\n\r\n/a 0\n") == true)
      let head = try #require(await exchange("HEAD /a HTTP/1.1\r\nConnection: close\r\n\r\n", port: port))
      #expect(head.hasSuffix("\r\n\r\n") && head.contains("content-length: 5") && head.contains("x-content-type-options: nosniff"))
      let both = try #require(
        await exchange("GET /a HTTP/1.1\r\n\r\nGET http://localhost/b HTTP/1.1\r\n\r\n", port: port, closesOutput: true))
      // If an answer is slow, the listener first tests whether the client is still there.
      let answers = both.replacing("HTTP/1.1 100 Continue\r\n\r\n", with: "")
      #expect(answers.contains("/a 0\nHTTP/1.1 200") && answers.hasSuffix("\r\n/b 0\n"))
      #expect(await exchange("nonsense\r\n\r\n", port: port)?.hasPrefix("HTTP/1.1 400") == true)
    }
  }

  @Test(
    "answers an allowed request, and a refused one that is pipelined behind it",
    arguments: [
      ("GET /b HTTP/1.1\r\nHost: page.test\r\n\r\n", 403), ("PUT /b HTTP/1.1\r\nContent-Length: 11\r\n\r\n01234567890", 413),
      ("GET /b HTTP/1.1\r\nExpect: much\r\n\r\n", 417), ("nonsense\r\n\r\n", 400),
    ], [false, true])
  func pipelinedRefusal(refused: (request: String, status: Int), closesOutput: Bool) async throws {
    let configure: Configure = { $0.bodyByteCountMax = 10 }
    try await withListener(configure) { port in
      let replies = await exchange("PUT /a HTTP/1.1\r\n\r\n\(refused.request)", port: port, closesOutput: closesOutput)
      #expect(replies?.contains("/a 0\nHTTP/1.1 \(refused.status)") == true, "\(replies ?? "")")
    }
  }

  @Test("sends 100 Continue before the body") func expectation() async throws {
    try await withListener { port in
      let replies = await onThread { () -> [String] in
        guard let client = HostilePeer(port: port, timeoutSeconds: 25) else { return [] }
        defer { client.hangUp() }
        return ["PUT /a HTTP/1.1\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\n", "ab"].map {
          client.send(Array($0.utf8))
          return RawHTTP.Reply(client.read { RawHTTP.Reply($0) != nil }.bytes).map { "\($0.status) \($0.text)" } ?? ""
        }
      }
      #expect(replies == ["100 ", "200 /a 2\n"])
    }
  }

  @Test("answers 413 to a large body, whether it is sent whole, in part or in chunks") func largeBody() async throws {
    let configure: Configure = { $0.bodyByteCountMax = 10 }
    try await withListener(configure) { port in
      let body = String(repeating: "x", count: 1 << 20)
      for rest in [
        "Content-Length: \(1 << 20)\r\n\r\n\(body)", "Content-Length: 99\r\n\r\nxx",
        "Transfer-Encoding: chunked\r\n\r\n100000\r\n\(body)\r\n0\r\n\r\n",
      ] {
        let reply = try #require(await exchange("PUT /a HTTP/1.1\r\n\(rest)", port: port, closesOutput: true))
        #expect(reply.hasPrefix("HTTP/1.1 413") && reply.hasSuffix("10 bytes\n"))
      }
    }
  }

  @Test("refuses requests from web pages") func origins() async throws {
    let configure: Configure = { $0.allowedHosts = ["proxy.test"] }
    try await withListener(configure) { port in
      for (headers, status) in [
        ("Host: localhost:9", 200), ("Host: [::1]", 200), ("Host: Proxy.test", 200), ("Host: localhost\r\nOrigin: http://localhost", 200),
        ("Host: page.test", 403), ("Host: 127.0.0.1.page.test:9", 403), ("Host: localhost\r\nHost: page.test", 403),
        ("Host: localhost\r\nOrigin: http://page.test", 403), ("Host: localhost\r\nOrigin: null", 403),
        ("Host: localhost:9\r\nOrigin: http://localhost:8", 403),
      ] {
        let reply = await exchange("GET / HTTP/1.1\r\n\(headers)\r\nConnection: close\r\n\r\n", port: port)
        #expect(reply?.hasPrefix("HTTP/1.1 \(status)") == true, "\(headers)")
      }
    }
  }

  @Test("closes silent connections") func timeouts() async throws {
    let configure: Configure = { ($0.handshakeTimeout, $0.idleTimeout) = (.seconds(1), .milliseconds(200)) }
    try await withListener(configure) { port in
      #expect(await exchange("GET /a HT", port: port) != nil)
      #expect(await exchange("GET /a HTTP/1.1\r\n\r\n", port: port)?.contains("/a 0\n") == true)
    }
  }

  @Test("evicts idle connections to make room for a client") func limit() async throws {
    let configure: Configure = { ($0.connectionsMax, $0.handshakeTimeout) = (4, .seconds(100)) }
    try await withListener(configure) { port in
      let idlers = (1...12).compactMap { _ in HostilePeer(port: port) }
      #expect(await onThread { idlers[0].read().isClosed })
      try await eventually("a client is served") { await RawHTTP.request("GET", port: port, "/")?.status == 200 }
      for idler in idlers { idler.hangUp() }
    }
  }

  @Test("shuts down while clients are connecting") func closing() async throws {
    let first = PortBlock.take()
    for port in first + 1...first + 30 {
      let listener = Task { try await HTTPListener(address: "127.0.0.1:\(port)") { _ in .init(text: "") }.run() }
      var clients: [HostilePeer] = []
      while clients.count < 20 {
        if let client = HostilePeer(port: port) { clients.append(client) } else { try await Task.sleep(for: .milliseconds(1)) }
      }
      listener.cancel()
      try await listener.value
      for client in clients { client.hangUp() }
    }
  }
}
