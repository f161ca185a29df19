import Foundation
import Platform
import RaftRecording

/// A node's process, as seen by the supervisor.
final class NodeProcess {
  /// Whether a fault command has stopped the node or is about to. The node then stays down until a `restart` command.
  var isStoppedOnPurpose = false
  private(set) var isPaused = false
  private let process: Subprogram
  private let input = Pipe()
  private let messages: String
  private let start = ContinuousClock.now

  /// Starts another instance of this program.
  ///
  /// - Parameters:
  ///   - arguments: the node's arguments.
  ///   - directory: the node's data directory. Its output goes to `messages.txt` there.
  ///   - ended: called with the process id when it exits.
  init(arguments: [String], directory: String, ended: @escaping @Sendable (Int32) -> Void) throws {
    try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
    messages = "\(directory)/messages.txt"
    if !FileManager.default.fileExists(atPath: messages) { try Data().write(to: URL(filePath: messages)) }
    let output = try FileHandle(forWritingTo: URL(filePath: messages))
    defer { try? output.close() }
    try output.seekToEnd()
    process = try Subprogram(
      Bundle.main.executablePath ?? CommandLine.arguments[0], arguments + ["--data=\(directory)", "--end-with-input"],
      files: [input.fileHandleForReading, output, output].map(\.fileDescriptor), isIsolated: true)
    Thread.detachNewThread { [id = process.id] in
      // WNOWAIT leaves the reaping to the supervisor's thread, so the process ID stays valid for as long as that thread may signal it.
      var information: siginfo_t = siginfo_t()
      while waitid(P_PID, id_t(id), &information, WEXITED | WNOWAIT) < 0 && errno == EINTR {}
      ended(id)
    }
    try input.fileHandleForReading.close()
    // A paused node does not read, and must not block the supervisor.
    _ = fcntl(input.fileHandleForWriting.fileDescriptor, F_SETFL, O_NONBLOCK)
  }

  deinit { try? input.fileHandleForWriting.close() }

  var number: Int32 { process.id }
  var isRunning: Bool { process.isRunning }

  var ending: String {
    switch process.exit {
    case .signal(let number): "by signal \(number)"
    case .status(let number): "with status \(number)"
    case nil: "not yet"
    }
  }

  var hasLostData: Bool { if case .status(NodeError.dataLossStatus) = process.exit { true } else { false } }

  /// Whether the process exited so soon after its launch that a restart would fail too.
  var hasFailedAtStartup: Bool {
    guard case .status = process.exit else { return false }
    return ContinuousClock.now - start < .seconds(2)
  }

  var lastLine: String {
    FileManager.default.contents(atPath: messages).map { String(decoding: $0, as: UTF8.self) }?.split(separator: "\n").last.map(String.init)
      ?? "it printed nothing"
  }

  /// Writes a line to the process's standard input. The line is short enough that the write to the pipe is atomic.
  func send(line: String) throws {
    let bytes = Array("\(line)\n".utf8)
    if write(input.fileHandleForWriting.fileDescriptor, bytes, bytes.count) < 0 && errno == EAGAIN {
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
