import Foundation

#if canImport(FoundationNetworking)
  import FoundationNetworking
#endif

/// Three nodes, each a process on this machine with a directory of its own.
actor ServerProcesses {
  /// What runs in the processes.
  enum Program: String {
    /// The example of the manual.
    case example = "key-value-server"
    /// What `fastraft serve` runs.
    case node = "fastraft-node"
  }

  let directory: URL
  private let program: Program
  let port = PortBlock.take()
  /// Further options for every node.
  private var options: [String] = []
  private var processes: [Int: Process] = [:]

  init(_ program: Program = .example) throws {
    self.program = program
    directory = FileManager.default.temporaryDirectory.appending(path: "real-nodes-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
  }

  /// Gives further options to all nodes that start from now on.
  func use(_ options: [String]) { self.options = options }

  func start(_ node: Int) throws {
    let process = Process()
    process.executableURL = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent().appending(path: program.rawValue)
    process.arguments = arguments(for: node) + options
    let log = directory.appending(path: "\(node).txt")
    if !FileManager.default.fileExists(atPath: log.path) { try Data().write(to: log) }
    let output = try FileHandle(forWritingTo: log)
    try output.seekToEnd()
    (process.standardOutput, process.standardError) = (output, output)
    try process.run()
    processes[node] = process
  }

  private func arguments(for node: Int) -> [String] {
    let data = "\(directory.path)/\(node)"
    switch program {
    case .example: return ["\(node)", "\(port)", data]
    case .node:
      let members = (1...3).map { "\($0)=127.0.0.1:\(port + $0)" }.joined(separator: ",")
      return ["--id", "\(node)", "--members", members, "--data", data, "--observers", observersAddress(of: node)]
    }
  }

  /// Where a node can be observed.
  nonisolated func observersAddress(of node: Int) -> String { "127.0.0.1:\(port + 150 + node)" }

  /// Ends a node as a crash does.
  func kill(_ node: Int) {
    guard let process = processes.removeValue(forKey: node) else { return }
    Foundation.kill(process.processIdentifier, SIGKILL)
    process.waitUntilExit()
  }

  /// Asks a node to end.
  ///
  /// - Returns: its status.
  func stop(_ node: Int) -> Int32 {
    guard let process = processes.removeValue(forKey: node) else { return 0 }
    process.terminate()
    process.waitUntilExit()
    return process.terminationStatus
  }

  /// Ends all of them, and takes their directories away.
  func end() {
    for node in processes.keys { kill(node) }
    try? FileManager.default.removeItem(at: directory)
  }

  /// What the nodes have told, for a test that has failed.
  func logs() -> String {
    (1...3).map { node in
      "node \(node):\n" + ((try? String(contentsOf: directory.appending(path: "\(node).txt"), encoding: .utf8)) ?? "")
    }.joined(separator: "\n")
  }

  /// Asks a node for something.
  ///
  /// - Returns: nil unless it says that all is well.
  nonisolated func ask(_ node: Int, _ path: String, put value: String? = nil) async -> String? {
    guard let url = URL(string: "http://127.0.0.1:\(port + 100 + node)/\(path)") else { return nil }
    var request = URLRequest(url: url, timeoutInterval: 10)
    if let value {
      request.httpMethod = "PUT"
      request.httpBody = Data(value.utf8)
    }
    // In a task of its own: on Linux, a request that is cancelled while its answer comes blocks both threads for ever.
    let exchange = Task { [request] in try await URLSession.shared.data(for: request) }
    guard let (data, response) = try? await exchange.value, (response as? HTTPURLResponse)?.statusCode == 200 else {
      return nil
    }
    return String(decoding: data, as: UTF8.self).trimmingCharacters(in: .newlines)
  }

  /// Asks until there is an answer.
  nonisolated func insist(_ node: Int, _ path: String, put value: String? = nil, attemptsMax: Int = 200) async throws -> String {
    for _ in 0..<attemptsMax {
      if let answer = await ask(node, path, put: value) { return answer }
      try await Task.sleep(for: .milliseconds(50))
    }
    throw NoAnswer(node: node, path: path)
  }

  struct NoAnswer: Error {
    var node: Int
    var path: String
  }
}
