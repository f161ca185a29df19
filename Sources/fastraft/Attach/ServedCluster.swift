import Platform

/// The cluster of `fastraft serve --nodes`, in another process. That one ends with this one, however this one ends: its input is a pipe that ends then.
struct ServedCluster {
  /// How long it may take until the cluster says where it can be observed, in steps of 20 ms.
  private static let stepsMax = 500
  /// What stands in front of the addresses, and of a command for clients.
  private static let (invitation, example) = ("fastraft attach ", "try: ")

  private let process: pid_t
  private let input: Int32
  /// What it says, in a file without a name.
  private let output: Int32

  /// Starts fastraft-node.
  ///
  /// - Throws: ``Failure`` where the system does not allow it.
  init(program: String, options: [String]) throws {
    output = try Self.namelessFile()
    var ends: [Int32] = [0, 0]
    guard pipe(&ends) == 0 else { throw Failure.unusable("\(program): \(String(cString: strerror(errno)))") }
    input = ends[1]
    for descriptor in [output, input] { _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC) }
    defer { close(ends[0]) }
    process = try NeighbourProgram.start(program, options + ["--end-with-input"], files: [ends[0], output, output])
  }

  private static func namelessFile() throws -> Int32 {
    var path = Array("\(ProcessInfo.processInfo.environment["TMPDIR"] ?? "/tmp")/fastraft-XXXXXX".utf8CString)
    let file = mkstemp(&path)
    let name = path.withUnsafeBufferPointer { String(cString: $0.baseAddress!) }
    guard file >= 0 else { throw Failure.unusable("\(name): \(String(cString: strerror(errno)))") }
    unlink(name)
    return file
  }

  /// Waits until the cluster says where it can be observed.
  ///
  /// - Throws: ``Failure`` with the last thing that it has said, if it ends instead.
  func addresses() throws -> [String] {
    for _ in 0..<Self.stepsMax {
      let hasEnded = waitpid(process, nil, WNOHANG) != 0
      let lines = said.split(separator: "\n")
      if let addresses = rest(of: lines, behind: Self.invitation) {
        return addresses.split(separator: " ").prefix { !$0.hasPrefix("--") }.map(String.init)
      }
      if hasEnded { throw Failure.unusable("the nodes do not run: \(lines.first.map(String.init) ?? "they have said nothing")") }
      usleep(20_000)
    }
    throw Failure.unusable("the nodes do not say where they can be observed")
  }

  /// Who gives the nodes orders, once the cluster has said where it is; nil if they take none.
  ///
  /// - Throws: ``Failure`` where the token cannot be read.
  func orders() throws -> OrderSender? {
    guard let words = rest(of: said.split(separator: "\n"), behind: " --orders ")?.split(separator: " ", maxSplits: 2), words.count == 3
    else { return nil }
    return try OrderSender(addresses: [String(words[0])], tokenFile: String(words[2]))
  }

  /// Why the cluster or one of its nodes cannot run, if that is so.
  var failure: Failure? { said.split(separator: "\n").first { $0.contains("Error: ") }.map { .unusable("the nodes do not run: \($0)") } }

  /// What the cluster has said of the first node that ended by itself.
  var unorderedEnd: String? { said.split(separator: "\n").first { $0.hasSuffix("is started again") }.map(String.init) }

  /// A command that writes a value, once the cluster has said where it is.
  var commandForClients: String? {
    rest(of: said.split(separator: "\n"), behind: Self.example)?.split(separator: ";").first.map(String.init)
  }

  private func rest(of lines: [Substring], behind words: String) -> Substring? {
    lines.lazy.compactMap { line in line.firstRange(of: words).map { line[$0.upperBound...] } }.first
  }

  private var said: String {
    var bytes = [UInt8](repeating: 0, count: Int(max(lseek(output, 0, SEEK_CUR), 0)))
    let count = pread(output, &bytes, bytes.count, 0)
    return String(decoding: bytes.prefix(max(count, 0)), as: UTF8.self)
  }

  /// Asks the nodes to end, and waits until they have.
  func end() {
    close(input)
    waitpid(process, nil, 0)
    close(output)
  }
}
