import Foundation
import Testing

@Suite("The client API of fastraft-node", .serialized, .hangLimit) struct ClientAPITests {
  private func withNode(_ options: [String] = [], _ body: (ServerProcesses) async throws -> Void) async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      await servers.use(options)
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/first", put: "value")
      try await body(servers)
    }
  }

  @Test("Conditional writes and idempotency keys") func conditions() async throws {
    try await withNode { servers in
      func put(_ value: String, _ headers: String...) async throws -> RawHTTP.Reply {
        try await servers.request("PUT", 1, "keys/k", value, headers: headers)
      }
      try #require(try await put("0", "If-Match: *").status == 412)
      let etag = try #require(try await put("1", "If-None-Match: *").headers["etag"])
      // The tag is that of the bytes that were sent, and not of the text with its newline.
      let asBytes = "Accept: application/octet-stream"
      #expect(try await servers.request("GET", 1, "keys/k", headers: [asBytes]).headers["etag"] == etag)
      #expect(try await servers.request("GET", 1, "keys/k", headers: [asBytes, "If-None-Match: W/\(etag)"]).status == 304)
      #expect(try await servers.request("GET", 1, "keys/k", headers: ["If-None-Match: \(etag)"]).status == 200)
      for header in ["If-None-Match: *", "If-Match: \"other\"", "If-Match: W/\(etag)"] { #expect(try await put("2", header).status == 412) }
      #expect(try await put("2", "If-Match: 7").status == 400)
      let once = try await put("3", "If-Match: \"x\", \(etag)", "Idempotency-Key: a")
      #expect(try await put("4").status == 200)
      let again = try await put("3", "If-Match: \"x\", \(etag)", "Idempotency-Key: a")
      #expect(once.status == 200 && again.status == 200 && once.headers["etag"] == again.headers["etag"])
      #expect(try await put("5", "Idempotency-Key: a").status == 422)
      #expect(try await servers.request("DELETE", 1, "keys/k", headers: ["If-Match: \(etag)"]).status == 412)
      #expect(try await servers.retryUntilOK(1, "keys/k") == "4")
    }
  }

  @Test("The text and the bytes of a value have different ETags, and a write accepts either") func representations() async throws {
    try await withNode { servers in
      let asBytes = "Accept: application/octet-stream"
      let text = try #require(try await servers.request("GET", 1, "keys/first").headers["etag"])
      let bytes = try #require(try await servers.request("GET", 1, "keys/first", headers: [asBytes]).headers["etag"])
      #expect(text != bytes)
      for (headers, status) in [
        ([asBytes, "If-None-Match: \(bytes)"], 304), ([asBytes, "If-None-Match: \(text)"], 200), (["If-None-Match: \(bytes)"], 200),
      ] {
        #expect(try await servers.request("GET", 1, "keys/first", headers: headers).status == status, "\(headers)")
      }
      for status in [200, 412] {
        #expect(try await servers.request("PUT", 1, "keys/first", "new", headers: ["If-Match: \(bytes)"]).status == status)
      }
    }
  }

  @Test("Queries, content types, invalid requests and the quota") func requests() async throws {
    try await withNode(["--quota-bytes", "100"]) { servers in
      try await servers.retryUntilOK(1, "keys/a", put: "plain")
      try await servers.retryUntilOK(1, "keys/a%3Fb=1", put: "escaped")
      for (method, path, name) in [
        ("PUT", "keys/a?cas=0", "cas"), ("DELETE", "keys/a?recurse", "recurse"), ("GET", "keys?prefix=a&x", "prefix"),
        ("PUT", "keys/a?", ""),
        ("GET", "health?serializable=true", "serializable"),
      ] {
        let reply = try await servers.request(method, 1, path, "other")
        #expect(reply.status == 400 && reply.text.contains("unknown parameter \"\(name)\""), "\(path): \(reply.text)")
      }
      #expect(try await servers.retryUntilOK(1, "keys") == #"{"a":"plain","a?b=1":"escaped","first":"value"}"#)
      #expect(try await servers.request("GET", 1, "keys").headers["content-type"] == "application/json")
      #expect(try await servers.request("GET", 1, "keys/a").headers["content-type"] == "text/plain; charset=utf-8")
      let large = String(repeating: "v", count: 100)
      for (method, path, body, status) in [
        ("PUT", "members/2", "nowhere", 400), ("PUT", "members/2", "a,3=127.0.0.1:1", 400), ("PUT", "members/\(UInt64.max)", "", 400),
        ("PUT", "leader/7", "", 409), ("PUT", "keys/%FF", "v", 400), ("POST", "keys/a", "", 405), ("PUT", "status", "", 405),
        ("PUT", "keys/large", large, 507),
      ] {
        let reply = try await servers.request(method, 1, path, body)
        #expect(reply.status == status && reply.headers["raft-outcome"] == "not-applied", "\(method) \(path)")
      }
    }
  }

  @Test("Exact bytes, partial writes, padded headers and the date") func semantics() async throws {
    try await withNode { servers in
      for (accept, body) in [
        ("application/octet-stream", "value"), ("text/plain;q=0.5, Application/Octet-Stream", "value"), ("*/*", "value\n"),
        ("application/octet-stream;q=0", "value\n"), ("application/octet-stream;q=0.1, text/plain", "value\n"),
      ] {
        let reply = try await servers.request("GET", 1, "keys/first", headers: ["Accept: \(accept)"])
        #expect(reply.text == body && reply.headers["vary"] == "Accept", "\(accept)")
      }
      let partial = try await servers.request("PUT", 1, "keys/first", "ue", headers: ["Content-Range: bytes 3-4/5"])
      #expect(try await servers.retryUntilOK(1, "keys/first") == "value" && partial.status == 400)
      let once = try await servers.request("PUT", 1, "keys/k", "1", headers: ["Idempotency-Key: a"])
      let again = try await servers.request("PUT", 1, "keys/k", "1", headers: ["Idempotency-Key:  a \t"])
      #expect(again.status == 200 && again.headers["etag"] == once.headers["etag"])
      #expect(try await servers.request("PUT", 1, "keys/k", "2", headers: ["If-Match: * "]).status == 200)
      let format = DateFormatter()
      (format.locale, format.dateFormat) = (Locale(identifier: "en_US_POSIX"), "EEE, dd MMM yyyy HH:mm:ss zzz")
      #expect(abs(try #require(once.headers["date"].flatMap(format.date)).timeIntervalSinceNow) < 120)
    }
  }

  @Test("Concurrent writes to one node stay within the quota, and those that fit are accepted") func concurrentQuota() async throws {
    try await withNode(["--quota-bytes", "200000"]) { servers in
      func put(_ keys: [String]) async throws -> [Int] {
        let value = String(repeating: "v", count: 30_000)
        let writes = keys.map { key in Task { try await servers.request("PUT", 1, "keys/\(key)", value).status } }
        var statuses: [Int] = []
        for write in writes { statuses.append(try await write.value) }
        return statuses.sorted()
      }
      #expect(try await put(Array(repeating: "same", count: 20)) == Array(repeating: 200, count: 20))
      #expect(try await put((10..<50).map(String.init)) == Array(repeating: 200, count: 5) + Array(repeating: 507, count: 35))
      let metrics = try await servers.retryUntilOK(1, "metrics")
      #expect(metrics.contains("raft_store_size_bytes{node=\"1\"} 180024\n"))
    }
  }

  @Test("A follower that lags does not refuse a write because of a stale size") func staleQuota() async throws {
    let servers = try ServerProcesses(.node)
    do {
      let value = String(repeating: "v", count: 600)
      await servers.use(["--quota-bytes", "1000", "--allow-faults"])
      try await servers.start(1...3)
      let leader = try await servers.leader()
      let follower = leader % 3 + 1
      try await servers.retryUntilOK(follower, "keys/old", put: value)
      try await servers.inject("block \(leader)>\(follower) MsgApp", at: leader)
      #expect(try await servers.request("DELETE", leader, "keys/old").status == 200)
      let write = Task { try await servers.request("PUT", follower, "keys/new", value).status }
      try await Task.sleep(for: .milliseconds(300))
      try await servers.inject("heal", at: leader)
      #expect(try await write.value == 200)
    } catch { Issue.record("\(error)\n\(await servers.logs())") }
    await servers.end()
  }

  @Test("Every metric has a help line, and counters exist before their first increment") func metrics() async throws {
    try await withNode { servers in
      let text = try await servers.retryUntilOK(1, "metrics")
      func names(after prefix: String) -> [Substring] {
        text.split(separator: "\n").filter { $0.hasPrefix(prefix) }.map { $0.split(separator: " ")[2] }
      }
      #expect(names(after: "# HELP") == names(after: "# TYPE") && names(after: "# TYPE").count == 29)
      #expect(text.contains("raft_refusals_total{node=\"1\",kind=\"vote\"} 0\n"))
      let count = try #require(text.firstMatch(of: #/raft_sync_duration_seconds_count\{node="1"\} ([1-9]\d*)/#)).1
      #expect(text.contains("raft_sync_duration_seconds_bucket{node=\"1\",le=\"+Inf\"} \(count)\n"))
    }
  }

  @Test("Eager appends and moves have their own counters") func fastTrackMetrics() async throws {
    try await ServerProcesses.with { servers in
      func total(_ series: String) async throws -> Int {
        var lines: [Substring] = []
        for node in 1...3 { lines += try await servers.retryUntilOK(node, "metrics").split(separator: "\n") }
        let counts = lines.filter { !$0.hasPrefix("#") && $0.contains(series) }.compactMap { Int($0.split(separator: " ")[1]) }
        try #require(counts.count == 3, "\(series)")
        return counts.reduce(0, +)
      }
      await servers.use(["--fast"])
      try await servers.start(1...3)
      try await eventually("a proposal wins its index, and another loses") {
        for node in 1...3 {
          for _ in 1...4 { try await servers.retryUntilOK(node, "keys/key", put: "alone") }
        }
        await withTaskGroup(of: Void.self) { group in
          for node in 1...3 { group.addTask { _ = await servers.ask(node, "keys/key", put: "together") } }
        }
        return try await min(total("raft_moves_total"), total("raft_eager_appends_total")) > 0
      }
      let overdue = try await total("overdue")
      #expect(try await total("raft_eager_appends_total") > overdue)
    }
  }

  @Test("Health, metrics, and outcomes without a quorum") func health() async throws {
    try await ServerProcesses.with(founderCount: 2) { servers in
      try await servers.start(1...2)
      let leader = try await servers.leader(of: 1...2)
      try await servers.retryUntilOK(leader, "keys/key", put: "value")
      try #require(try await servers.request("GET", leader, "health").status == 200)
      let metrics = try await servers.retryUntilOK(leader, "metrics")
      #expect(metrics.contains("# TYPE raft_commits_total counter") && metrics.contains("raft_leaderships_total{node=\"\(leader)\"} 1"))
      await servers.kill(3 - leader)
      let caught = try await servers.request("PUT", leader, "keys/key", "other")
      #expect(caught.status == 503 && caught.headers["raft-outcome"] == "unknown")
      #expect(try await servers.request("GET", leader, "health").status == 503)
      let refused = try await servers.request("PUT", leader, "keys/key", "other")
      #expect(refused.status == 503 && refused.headers["raft-outcome"] == "not-applied")
    }
  }

  @Test("An empty key is an error, and not the whole store") func emptyKey() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/key", put: "secret")
      for method in ["GET", "PUT", "DELETE"] {
        let reply = try await servers.request(method, 1, "keys/")
        #expect(reply.status == 400 && reply.text.contains("the key is empty"), "\(method): \(reply.text)")
      }
    }
  }

  @Test("A backup of a running node, or of the only survivor, restores into a new cluster", arguments: [false, true])
  func backup(isOffline: Bool) async throws {
    try await ServerProcesses.with(founderCount: 2) { servers in
      let (file, program) = (servers.directory.appending(path: "backup"), ServerProcesses.Program.node.path)
      try await servers.start(1...2)
      for (key, value) in [("caf%C3%A9", "1"), ("cafe%CC%81", "\u{301}")] { try await servers.retryUntilOK(1, "keys/\(key)", put: value) }
      let state = try await servers.retryUntilOK(1, "keys")
      if !isOffline { try Data(try await servers.request("GET", 1, "backup").body).write(to: file) }
      for node in 1...2 { await servers.kill(node) }
      if isOffline {
        try #require(try await Shell.run([program, "--id", "2", "--data", servers.data(of: 2).path, "--backup", file.path]).status == 0)
      }
      func restore(_ node: Int) async throws -> (status: Int32, output: String) {
        let members = "1=\(servers.address(of: 1)),2=\(servers.address(of: 2))"
        return try await Shell.run([
          program, "--id", "\(node)", "--members", members, "--data", servers.data(of: node).path, "--restore", file.path,
        ])
      }
      try #require(try await restore(1).output.contains("only be restored into an empty directory"))
      try FileManager.default.removeItem(at: servers.data(of: 1))
      try #require(try await restore(1).status == 0)
      try await servers.start(1...2)
      try await eventually("the old node is refused") { servers.log(of: 1).contains("belongs to another cluster") }
      await servers.kill(2)
      try FileManager.default.removeItem(at: servers.data(of: 2))
      try #require(try await restore(2).status == 0)
      try await servers.start(2)
      #expect(Array(try await servers.retryUntilOK(2, "keys").utf8) == Array(state.utf8))
      try await servers.retryUntilOK(1, "keys/new", put: "value")
      try Data(try Data(contentsOf: file).dropLast()).write(to: file)
      #expect(try await restore(1).output.contains("another process has this log open"))
      await servers.kill(1)
      try FileManager.default.removeItem(at: servers.data(of: 1))
      #expect(try await restore(1).output.contains("checksum is wrong"))
    }
  }

  @Test("A request that is rejected before it is routed is marked as not applied") func rejectedEarly() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1)
      try await servers.retryUntilOK(1, "status")
      let requests = [
        (413, "Content-Length: 99999999"), (417, "Expect: nothing"), (403, "Origin: http://example.invalid"), (400, "Content-Length: x"),
      ]
      for (status, header) in requests {
        let reply = await onThread { () -> RawHTTP.Reply? in
          guard let client = HostilePeer(port: servers.port + 101, timeoutSeconds: 20) else { return nil }
          defer { client.hangUp() }
          client.send(Array("PUT /keys/key HTTP/1.1\r\nHost: 127.0.0.1\r\n\(header)\r\n\r\n".utf8))
          return RawHTTP.Reply(client.read { RawHTTP.Reply($0) != nil }.bytes)
        }
        #expect(reply?.status == status)
        #expect(reply?.headers["raft-outcome"] == "not-applied")
      }
    }
  }
}
