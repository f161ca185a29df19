import Foundation
import Raft
import RaftStorage
import Testing

private let hasPromtool: ConditionTrait = .enabled(if: Shell.has("promtool"), "needs promtool, which comes with Prometheus")

@Suite("The alerts in the manual", .serialized, .hangLimit) struct AlertTests {
  /// How each condition in the manual begins.
  enum Alert: String, CaseIterable {
    case down = "up{"
    case noLeader = "raft_has_leader"
    case problem = "raft_has_problem"
    case keptCopy = "raft_set_aside_kept_copies"
    case waitingCopy = "raft_set_aside_copies"
    case largeCopies = "raft_set_aside_bytes"
    case repair = "increase(raft_repairs_total"
    case move = "raft_unstored_addresses"
    case elections = "sum by (job) (increase(raft_leaderships_total"
    case slowDisk = "histogram_quantile"
    case lag = "max by (job) (raft_commit_index)"
    case quota = "raft_store_size_bytes"
    case expiry = "raft_certificate_expiry"
  }

  @Test("Each has a test") func complete() throws {
    #expect(try Alerts.conditions().map { condition in Alert.allCases.first { condition.hasPrefix($0.rawValue) } } == Alert.allCases)
  }

  /// Expects that the alerts are silent now, and fire after `fault`.
  private func expect(
    _ alerts: Alert..., at nodes: ClosedRange<Int> = 1...1, of servers: ServerProcesses, certificate: String? = nil,
    after fault: () async throws -> Void
  ) async throws {
    let before = try await Alerts.scrape(nodes, of: servers, certificate: certificate)
    func firing(at scrape: Alerts.Scrape) async throws -> [Alert] {
      let conditions = try await Alerts.firing(from: before, to: scrape, in: servers.directory)
      return alerts.filter { alert in conditions.contains { $0.hasPrefix(alert.rawValue) } }
    }
    #expect(try await firing(at: before) == [])
    try await fault()
    try await eventually("\(alerts) fire") {
      try await firing(at: Alerts.scrape(nodes, of: servers, certificate: certificate)) == alerts
    }
  }

  private func withCluster(of count: Int, options: [String] = [], _ body: (ServerProcesses) async throws -> Void) async throws {
    try await ServerProcesses.with(founderCount: count) { servers in
      await servers.use(options)
      try await servers.start(1...count)
      try await servers.leader(of: 1...count)
      try await body(servers)
    }
  }

  @Test("None fires in a healthy run, in which the leader restarts and catches up from a snapshot", hasPromtool)
  func healthy() async throws {
    try await withCluster(of: 3, options: ["--log-bytes", "4096"]) { servers in
      let before = try await Alerts.scrape(1...3, of: servers)
      let leader = try await servers.leader()
      try await servers.retryUntilOK(leader, "keys/key", put: "value")
      await servers.kill(leader)
      for node in 1...3 where node != leader { try await StagedLoss.compact(at: node, servers) }
      try await servers.start(leader)
      for node in 1...3 { try await servers.retryUntilOK(node, "health") }
      #expect(servers.log(of: leader).contains("set aside"))
      try await eventually("the copy's deletion") { try await servers.status(of: leader).setAside?.isEmpty == true }
      #expect(try await Alerts.firing(from: before, to: Alerts.scrape(1...3, of: servers), in: servers.directory) == [])
    }
  }

  @Test("Two of three nodes are down", hasPromtool) func down() async throws {
    try await withCluster(of: 3) { servers in
      try await expect(.down, .noLeader, at: 1...3, of: servers) { for node in 2...3 { await servers.kill(node) } }
    }
  }

  @Test("Snapshots fail", hasPromtool) func problem() async throws {
    try await withCluster(of: 1, options: ["--log-bytes", "4096"]) { servers in
      try await expect(.problem, of: servers) {
        try FileManager.default.createDirectory(at: servers.data(of: 1).appending(path: "log.next"), withIntermediateDirectories: true)
        try await servers.retryUntilOK(1, "keys/key", put: String(repeating: "v", count: 5000))
      }
    }
  }

  @Test("An acknowledged write is lost", hasPromtool) func lostWrite() async throws {
    try await ServerProcesses.with { servers in
      try await StagedLoss.lose(.committed, servers)
      try await expect(.keptCopy, at: 1...3, of: servers) { try await servers.start(1) }
    }
  }

  @Test("A copy waits for a silent voter", hasPromtool) func waitingCopy() async throws {
    try await withCluster(of: 3) { servers in
      for _ in 1...20 { try await servers.retryUntilOK(1, "keys/filler", put: String(repeating: "v", count: 2000)) }
      try await expect(.waitingCopy, .largeCopies, of: servers) {
        for node in 1...2 { try await servers.stop(node) }
        await servers.use(["--log-bytes", "4096"])
        try await servers.start(2)
        try await servers.retryUntilOK(2, "health")
        try await StagedLoss.compact(at: 2, servers)
        await servers.kill(3)
        await servers.use([])
        try await servers.start(1)
      }
    }
  }

  @Test("A file is damaged", hasPromtool, arguments: ["log", ".frsnap"]) func repair(ending: String) async throws {
    try await withCluster(of: 1, options: ["--log-bytes", "100000"]) { servers in
      try await servers.retryUntilOK(1, "keys/big", put: String(repeating: "v", count: 150_000))
      try await eventually("a snapshot") { servers.log(of: 1).contains("saved a snapshot") }
      try await expect(.repair, of: servers) {
        let name = try #require(
          try FileManager.default.contentsOfDirectory(atPath: servers.data(of: 1).path).first { $0.hasSuffix(ending) })
        truncate(servers.data(of: 1).appending(path: name).path, 0)
      }
    }
  }

  @Test("A node has moved", hasPromtool) func move() async throws {
    try await withCluster(of: 1) { servers in
      try await expect(.move, of: servers) {
        try await servers.stop(1)
        try await servers.start(1, offset: 10)
      }
    }
  }

  @Test("Leaders keep changing", hasPromtool) func elections() async throws {
    try await withCluster(of: 3) { servers in
      try await expect(.elections, at: 1...3, of: servers) {
        for node in [1, 2, 3, 1, 2] { try await servers.retryUntilOK(node, "leader/\(node)", put: "") }
      }
    }
  }

  @Test("The disk is slow", hasPromtool, .enabled(if: Shell.canTrace, "needs strace")) func slowDisk() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let delay = ["strace", "-D", "-f", "-o", "/dev/null", "-e", "trace=fdatasync", "-e", "inject=fdatasync:delay_enter=300ms"]
      try await servers.start(1, members: servers.members(1...1), environment: delay)
      try await servers.leader(of: 1...1)
      try await expect(.slowDisk, of: servers) { try await servers.retryUntilOK(1, "keys/key", put: "value") }
    }
  }

  @Test("A node falls behind", hasPromtool) func lag() async throws {
    try await withCluster(of: 3, options: ["--allow-faults", "--record", "nothing"]) { servers in
      try await expect(.lag, at: 1...3, of: servers) {
        try await servers.inject("stall 3 on", at: 3)
        try await servers.retryUntilOK(1, "keys/key", put: "value")
        try await servers.retryUntilOK(2, "keys/key")
        for node in 1...2 { await servers.kill(node) }
        // Clients would take minutes to write this much.
        for node in 1...2 { try commitEmptyEntries(count: 100_001, at: node, servers) }
        try await servers.start(1...2)
      }
    }
  }

  private func commitEmptyEntries(count: LogIndex, at node: Int, _ servers: ServerProcesses) throws {
    var log = try WriteAheadLog(directory: servers.data(of: node).path, node: NodeID(node))
    defer { log.close() }
    var state = try log.initialState().hardState
    state.commit = log.lastIndex() + count
    let entries = (log.lastIndex() + 1...state.commit).map { Entry(term: state.term, index: $0, insertedBy: .leader) }
    try log.write(StorageWrite(hardState: state, entries: entries), mustSync: true)
  }

  @Test("The store is nearly full", hasPromtool) func quota() async throws {
    try await withCluster(of: 1, options: ["--quota-bytes", "1000"]) { servers in
      try await expect(.quota, of: servers) { try await servers.retryUntilOK(1, "keys/key", put: String(repeating: "v", count: 900)) }
    }
  }

  @Test("A certificate expires soon", hasPromtool, .enabled(if: Certificates.openssl != nil && Shell.has("curl"), "needs OpenSSL and curl"))
  func expiry() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let path = servers.directory.path
      try Certificates.issue("root", extensions: ["basicConstraints=critical,CA:TRUE"], days: 100, in: servers.directory)
      await servers.use(["--certificate", "\(path)/node.pem", "--key", "\(path)/node.key", "--authority", "\(path)/root.pem"])
      func start(days: Int) async throws {
        await servers.kill(1)
        try Certificates.issue("node", by: "root", days: days, in: servers.directory)
        try await servers.start(1)
        try await eventually("the metric") {
          try await Alerts.scrape(1...1, of: servers, certificate: "node").keys.contains { $0.hasPrefix(Alert.expiry.rawValue) }
        }
      }
      try await start(days: 100)
      try await expect(.expiry, of: servers, certificate: "node") { try await start(days: 10) }
    }
  }
}
