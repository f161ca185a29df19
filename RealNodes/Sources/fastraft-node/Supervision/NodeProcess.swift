import Dispatch
import Platform
import RaftRecording

/// A node's process, as seen by the supervisor.
final class NodeProcess {
  /// How much of the output is searched for its last line.
  private static let tailByteCount: Int = 64 << 10

  /// Whether a fault command has stopped the node or is about to. The node then stays down until a `restart` command.
  var isStoppedOnPurpose = false
  private(set) var isPaused = false
  private let process: Subprogram
  /// The writing end of the pipe to the process's standard input.
  private let input: Int32
  /// The file with the process's output. It stays open, so that it can be read after the directory is gone.
  private let output: Int32
  private let start = ContinuousClock.now

  /// Starts another instance of this program.
  ///
  /// - Parameters:
  ///   - arguments: the node's arguments.
  ///   - directory: the node's data directory. Its output goes to `messages.txt` there.
  ///   - ended: called with the process id when it exits.
  init(arguments: [String], directory: String, ended: @escaping @Sendable (Int32) -> Void) throws {
    try DataDirectory.create(directory)
    let messages: String = "\(directory)/messages.txt"
    output = open(messages, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0o666)
    if output < 0 { throw NodeError.system(messages) }
    var ends: [Int32] = [0, 0]
    if pipe(&ends) != 0 { throw NodeError.system("pipe") }
    defer { close(ends[0]) }
    input = ends[1]
    process = try Subprogram(
      Self.program, arguments + ["--data=\(directory)", "--end-with-input"], files: [ends[0], output, output], isIsolated: true)
    DispatchQueue(label: "node-exit").async { [id = process.id] in
      // WNOWAIT leaves the reaping to the supervisor's thread, so the process ID stays valid for as long as that thread may signal it.
      var information: siginfo_t = siginfo_t()
      while waitid(P_PID, id_t(id), &information, WEXITED | WNOWAIT) < 0 && errno == EINTR {}
      ended(id)
    }
    // A paused node does not read, and must not block the supervisor.
    _ = fcntl(input, F_SETFL, O_NONBLOCK)
  }

  deinit {
    close(input)
    close(output)
  }

  /// This program's file. It is looked up once, because the link changes when an upgrade replaces the file.
  private static let program: String =
    (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? CommandLine.arguments[0]

  var number: Int32 { process.id }
  var isRunning: Bool { process.isRunning }

  var ending: String {
    switch process.exit {
    case .signal(let number): "by signal \(number)"
    case .status(let number): "with status \(number)"
    case nil: "not yet"
    }
  }

  /// The exit status, if it says that a restart does not help.
  var permanentFailure: NodeError.Status? { [.badOption, .badData].first { process.exit == .status($0.rawValue) } }

  /// Whether the process exited so soon after its launch that a restart would fail too.
  var hasFailedAtStartup: Bool {
    guard case .status = process.exit else { return false }
    return ContinuousClock.now - start < .seconds(2)
  }

  var lastLine: String {
    var tail: [UInt8] = [UInt8](repeating: 0, count: Self.tailByteCount)
    let start: off_t = max(lseek(output, 0, SEEK_END) - off_t(tail.count), 0)
    let count: Int = pread(output, &tail, Self.tailByteCount, start)
    let text: String = String(decoding: tail.prefix(max(count, 0)), as: UTF8.self)
    return text.split(separator: "\n").last.map(String.init) ?? "it printed nothing"
  }

  /// Writes a line to the process's standard input. The line is short enough that the write to the pipe is atomic.
  func send(line: String) throws {
    let bytes = Array("\(line)\n".utf8)
    if write(input, bytes, bytes.count) < 0 && errno == EAGAIN {
      throw NodeError("too many commands are queued for a paused node")
    }
  }

  func pause(_ isPaused: Bool) {
    self.isPaused = isPaused
    send(isPaused ? SIGSTOP : SIGCONT)
  }

  func send(_ signal: Int32) { process.send(signal) }

  func waitForEnd() { process.waitUntilExit() }
}
