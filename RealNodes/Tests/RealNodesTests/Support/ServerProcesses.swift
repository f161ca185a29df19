import Foundation
import Platform
import Testing

/// A cluster of processes on this machine, each with its own directory.
actor ServerProcesses {
  enum Program: String {
    /// The example in the library's manual.
    case example = "key-value-server"
    /// The program that `fastraft serve` runs.
    case node = "fastraft-node"

    /// The executable's path. Set `FASTRAFT_NODE` to run the tests against another build of `fastraft-node`.
    var path: String {
      (self == .node ? ProcessInfo.processInfo.environment["FASTRAFT_NODE"] : nil)
        ?? Self.buildDirectory.appending(path: rawValue).path
    }

    private static var buildDirectory: URL {
      let url = Bundle(for: Counter.self).bundleURL
      return url.pathExtension == "xctest" ? url.deletingLastPathComponent() : url
    }
  }

  struct SetAside: Decodable {
    var path: String
    var waitsFor: [Int]
    var lostState: [Int]
    var conflict: Bool
    var unconfirmed: Bool?
  }

  struct Status: Decodable {
    var role: String
    var leader: Int
    var term: Int
    var voters: [Int]
    var learners: [Int]
    var appliedIndex: Int?
    var storeVersion: Int?
    var asksForDirectCommits: Bool?
    var directCommits: Int?
    var problem: String?
    var setAside: [SetAside]?
    var unstoredAddresses: [String: String]?
  }

  let directory: URL
  let port: Int
  private let program: Program
  /// The number of founding members. Nodes with higher IDs join the cluster later.
  private let founderCount: Int
  private var options: [String] = []
  private var processes: [Int: Subprogram] = [:]

  init(_ program: Program = .example, founderCount: Int = 3, port: Int? = nil) throws {
    (self.program, self.founderCount, self.port) = (program, founderCount, PortBlock.take(port))
    directory = FileManager.default.temporaryDirectory.appending(path: "real-nodes-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
  }

  /// Runs a test with `fastraft-node`, shows the logs if it throws, and cleans up.
  static func with(founderCount: Int = 3, port: Int? = nil, _ body: (ServerProcesses) async throws -> Void) async throws {
    // Another suite may be using the ports, and needs a thread to finish.
    let servers = try await onThread { Result { try ServerProcesses(.node, founderCount: founderCount, port: port) } }.get()
    do { try await body(servers) } catch { Issue.record("\(error)\n\(await servers.logs())") }
    await servers.end()
  }

  /// Sets the extra command-line options for nodes that are started after this call.
  func use(_ options: [String]) { self.options = options }

  func start(_ nodes: ClosedRange<Int>) throws { for node in nodes { try start(node) } }

  /// - Parameters:
  ///   - node: the node's ID.
  ///   - executable: another build of the program.
  ///   - offset: a number that is added to the peer ports of all founding members. The node is then told that it has moved.
  ///   - output: a file descriptor that takes the place of the node's log file.
  ///   - initializes: whether to run `--init` first if the directory has no log.
  func start(_ node: Int, executable: String? = nil, offset: Int = 0, output: Int32? = nil, initializes: Bool = true) throws {
    let command = [executable ?? program.path] + arguments(for: node, offset: offset)
    try launch(node, command, hasMoved: offset != 0, output: output, initializes: initializes)
  }

  /// Starts a founding member with its own `--members`, and with environment variables such as `NAME=value`.
  func start(_ node: Int, members: String, environment: [String] = [], hasMoved: Bool = false) throws {
    try launch(node, environment + [program.path] + arguments(for: node, offset: 0).dropLast() + [members], hasMoved: hasMoved)
  }

  /// Starts a process with the ID `id`, and the directory and the ports of `node`. `peers` takes the place of its `--join`.
  func start(_ node: Int, withID id: Int, peers: [String]? = nil, hasMoved: Bool = false) throws {
    let places = ["--data", data(of: node).path] + (peers ?? ["--join", address(of: node)])
    try launch(node, [program.path, "--id", "\(id)"] + places, hasMoved: hasMoved)
  }

  private func launch(_ node: Int, _ words: [String], hasMoved: Bool, output: Int32? = nil, initializes: Bool = true) throws {
    let isEmpty = !FileManager.default.fileExists(atPath: data(of: node).appending(path: "log").path)
    // The status is ignored, because some tests expect the start to be refused.
    if initializes && isEmpty && !options.contains("--restore") { _ = try Shell.runBlocking(words + options + ["--init"]) }
    let command = words + options + (hasMoved ? ["--moved"] : [])
    processes[node] =
      try output.map { try Shell.start(command, output: $0) } ?? Shell.start(command, log: directory.appending(path: "\(node).txt"))
  }

  private func arguments(for node: Int, offset: Int) -> [String] {
    if program == .example { return ["\(node)", "\(port)", data(of: node).path] }
    let members = (1...founderCount).map { "\($0)=\(address(of: $0 + offset))" }.joined(separator: ",")
    return ["--id", "\(node)", "--data", data(of: node).path, "--observers", observersAddress(of: node)]
      + ["--clients", address(of: 100 + node)] + (node > founderCount ? ["--join", address(of: node)] : ["--members", members])
  }

  /// Runs the program until it exits. A program that is still running after 40 seconds gets SIGTERM, and has the status 124.
  nonisolated func run(_ arguments: [String]) async throws -> (status: Int32, output: String) {
    try await Shell.run([program.path] + arguments, timeout: .seconds(40))
  }

  /// The value of `--members` for these nodes.
  nonisolated func members(_ nodes: ClosedRange<Int>) -> String { nodes.map { "\($0)=\(address(of: $0))" }.joined(separator: ",") }

  /// The contents of every file below a directory, by relative path.
  nonisolated func contents(of url: URL) throws -> [String: Data] {
    let paths = try FileManager.default.subpathsOfDirectory(atPath: url.path)
    return Dictionary(uniqueKeysWithValues: paths.map { ($0, FileManager.default.contents(atPath: "\(url.path)/\($0)") ?? Data()) })
  }

  /// Only a completed handshake logs the protocol. A failed one names the peer too.
  nonisolated func hasConnected(_ node: Int, to peer: Int) -> Bool {
    log(of: node).split(separator: "\n").contains { $0.contains("raft.peer=\(peer) ") && $0.hasSuffix("] connected") }
  }

  nonisolated func data(of node: Int) -> URL { directory.appending(path: "\(node)") }
  nonisolated func address(of node: Int) -> String { "127.0.0.1:\(port + node)" }
  nonisolated func observersAddress(of node: Int) -> String { address(of: 150 + node) }

  func send(_ signal: Int32, to node: Int) { processes[node]?.send(signal) }

  func kill(_ node: Int) { processes.removeValue(forKey: node)?.terminate() }

  /// Sends SIGTERM and returns the exit status.
  @discardableResult
  func stop(_ node: Int) async throws -> Int32 {
    processes[node]?.send(SIGTERM)
    return try await exitStatus(of: node)
  }

  /// Waits until a node exits.
  nonisolated func exitStatus(of node: Int) async throws -> Int32 {
    try await eventually("node \(node) exits") { await !isRunning(node) }
    return await removeExited(node)
  }

  func processID(of node: Int) -> pid_t? { processes[node]?.id }

  func isRunning(_ node: Int) -> Bool { processes[node]?.isRunning ?? false }

  private func removeExited(_ node: Int) -> Int32 { processes.removeValue(forKey: node)?.exit?.shellStatus ?? 0 }

  /// Kills all nodes and removes their directories.
  func end() {
    for node in processes.keys { kill(node) }
    try? FileManager.default.removeItem(at: directory)
    PortBlock.release(port)
  }

  nonisolated func log(of node: Int) -> String {
    String(decoding: (try? Data(contentsOf: directory.appending(path: "\(node).txt"))) ?? Data(), as: UTF8.self)
  }

  func logs() -> String { (1...4).map { "node \($0):\n\(log(of: $0).suffix(4000))" }.joined(separator: "\n") }

  nonisolated func request(_ method: String, _ node: Int, _ path: String, _ body: String = "", headers: [String] = []) async throws
    -> RawHTTP.Reply
  {
    try #require(await RawHTTP.request(method, port: port + 100 + node, "/\(path)", body: body, headers: headers))
  }

  /// Sends a GET, or a PUT of `value`. Returns the response body, or nil unless the status is 200.
  nonisolated func ask(_ node: Int, _ path: String, put value: String? = nil) async -> String? {
    let reply = await RawHTTP.request(value == nil ? "GET" : "PUT", port: port + 100 + node, "/\(path)", body: value ?? "")
    guard let reply, reply.status == 200 else { return nil }
    return String(decoding: reply.body.dropLast(reply.body.last == 10 ? 1 : 0), as: UTF8.self)
  }

  /// Repeats an HTTP request until the status is 200.
  @discardableResult
  nonisolated func retryUntilOK(_ node: Int, _ path: String, put value: String? = nil) async throws -> String {
    let deadline = ContinuousClock.now + .seconds(30)
    // Other tests can hold every thread until the deadline, so attempts count too.
    for attempt in 1... {
      if attempt > 40 && .now >= deadline { break }
      if let answer = await ask(node, path, put: value) { return answer }
      try await Task.sleep(for: .milliseconds(50))
    }
    throw NoAnswer(node: node, path: path)
  }

  nonisolated func status(of node: Int) async throws -> Status {
    try JSONDecoder().decode(Status.self, from: Data(try await retryUntilOK(node, "status").utf8))
  }

  /// Sends a fault command to a node that runs with `--allow-faults`.
  nonisolated func inject(_ command: String, at node: Int) async throws {
    let token = try String(contentsOf: data(of: node).appending(path: "token"), encoding: .utf8).dropLast()
    let reply = await RawHTTP.request(
      "POST", port: port + 300 + node, "/orders", body: command, headers: ["Authorization: Bearer \(token)"])
    try #require(reply?.status == 200)
  }

  /// Waits until the nodes serve reads, and returns the leader.
  @discardableResult
  nonisolated func leader(of nodes: ClosedRange<Int> = 1...3) async throws -> Int {
    while true {
      for node in nodes { try await retryUntilOK(node, "keys") }
      let leader = try await status(of: nodes.lowerBound).leader
      if leader > 0 { return leader }
    }
  }

  struct NoAnswer: Error {
    var node: Int
    var path: String
  }
}
