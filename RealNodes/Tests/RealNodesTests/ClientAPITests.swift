import Foundation
import Testing

@Suite("The client API of fastraft-node", .serialized, .timeLimit(.minutes(2))) struct ClientAPITests {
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
      #expect(try await servers.request("GET", 1, "keys/k").headers["etag"] == etag)
      #expect(try await servers.request("GET", 1, "keys/k", headers: ["If-None-Match: W/\(etag)"]).status == 304)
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

  @Test("Queries, content types, invalid requests and the quota") func requests() async throws {
    try await withNode(["--quota-bytes", "100"]) { servers in
      try await servers.retryUntilOK(1, "keys/a?b=1", put: "plain")
      try await servers.retryUntilOK(1, "keys/a%3Fb=1", put: "escaped")
      #expect(try await servers.retryUntilOK(1, "keys?x") == #"{"a":"plain","a?b=1":"escaped","first":"value"}"#)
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
      #expect(try await restore(1).output.contains("checksum is wrong"))
    }
  }
}
