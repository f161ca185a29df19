import Platform

/// The supervisor process of `fastraft serve --nodes`. Its standard input is a pipe from this process, so it exits when this one does.
struct ServedCluster {
  /// How many times to check the supervisor's output for the observer addresses, at intervals of 20 ms.
  private static let stepsMax: Int = 3000
  /// The prefixes that mark the observer addresses and the example client command in the supervisor's output.
  private static let (attachPrefix, example) = ("fastraft attach ", "try: ")

  private let process: Subprogram
  private let input: Int32
  /// The descriptor of an unlinked temporary file that collects the supervisor's output.
  private let output: Int32

  /// Starts fastraft-node.
  ///
  /// - Throws: ``Failure`` if it cannot be started.
  init(program: String, options: [String]) throws {
    output = try Self.unlinkedFile()
    var ends: [Int32] = [0, 0]
    guard pipe(&ends) == 0 else { throw Failure.unusable("\(program): \(String(cString: strerror(errno)))") }
    input = ends[1]
    for descriptor in [output, input] { _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC) }
    defer { close(ends[0]) }
    process = try Subprogram(program, options + ["--end-with-input"], files: [ends[0], output, output])
  }

  private static func unlinkedFile() throws -> Int32 {
    var path = Array("\(ProcessInfo.processInfo.environment["TMPDIR"] ?? "/tmp")/fastraft-XXXXXX".utf8CString)
    let file = mkstemp(&path)
    let name = path.withUnsafeBufferPointer { String(cString: $0.baseAddress!) }
    guard file >= 0 else { throw Failure.unusable("\(name): \(String(cString: strerror(errno)))") }
    unlink(name)
    return file
  }

  /// Waits until the supervisor prints the nodes' observer addresses, and returns them.
  ///
  /// - Throws: ``Failure`` with the supervisor's first line of output, if it exits instead.
  func addresses() throws -> [String] {
    for _ in 0..<Self.stepsMax {
      let hasEnded = !process.isRunning
      let lines = printed.split(separator: "\n")
      if let addresses = rest(of: lines, after: Self.attachPrefix) {
        return addresses.split(separator: " ").prefix { !$0.hasPrefix("--") }.map(String.init)
      }
      if hasEnded {
        // Pass on the statuses for a wrong option and for damaged data.
        let status: Int32 = [64, 65].first { process.exit == .status($0) } ?? 2
        throw Failure(message: "the cluster did not start: \(lines.first.map(String.init) ?? "no output")", status: status)
      }
      usleep(20_000)
    }
    throw Failure.unusable("the cluster did not print its observer addresses within a minute")
  }

  /// The sender for fault commands, or nil if the nodes accept none. Call ``addresses()`` first.
  ///
  /// - Throws: ``Failure`` if the token cannot be read.
  func faultSender() throws -> FaultSender? {
    let lines: [Substring] = printed.split(separator: "\n")
    let options = rest(of: lines, after: " --faults ")
    guard let words = options?.split(separator: " ", maxSplits: 2), words.count == 3 else { return nil }
    return try FaultSender(addresses: [String(words[0])], tokenFile: String(words[2]))
  }

  /// Whether the supervisor has found no data, and founded a cluster. Call ``addresses()`` first.
  var isNew: Bool { printed.split(separator: "\n").contains { $0.hasPrefix("founded a new") } }

  var isRunning: Bool { process.isRunning }

  /// The first error that the supervisor has printed about the cluster or one of its nodes, if any.
  var failure: Failure? { printed.split(separator: "\n").first { $0.contains("Error: ") }.map { .unusable("the cluster failed: \($0)") } }

  /// The supervisor's message about the first node that exited unexpectedly, if any.
  var unexpectedExit: String? { printed.split(separator: "\n").first { $0.hasSuffix("; restarting it") }.map(String.init) }

  /// An example command that writes a value. Call ``addresses()`` first.
  var commandForClients: String? {
    rest(of: printed.split(separator: "\n"), after: Self.example)?.split(separator: ";").first.map(String.init)
  }

  private func rest(of lines: [Substring], after words: String) -> Substring? {
    lines.lazy.compactMap { line in line.firstRange(of: words).map { line[$0.upperBound...] } }.first
  }

  private var printed: String {
    var bytes = [UInt8](repeating: 0, count: Int(max(lseek(output, 0, SEEK_CUR), 0)))
    let count = pread(output, &bytes, bytes.count, 0)
    return String(decoding: bytes.prefix(max(count, 0)), as: UTF8.self)
  }

  /// Stops the nodes and waits for them.
  func end() {
    close(input)
    process.waitUntilExit()
    close(output)
  }
}
