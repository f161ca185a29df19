import Foundation
import RaftRecording

/// A node's process, as seen by the supervisor.
final class NodeProcess {
  /// Whether a fault command has stopped the node or is about to. The node then stays down until a `restart` command.
  var isStoppedOnPurpose = false
  private(set) var isPaused = false
  private let process: ChildProcess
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
    let command = [Bundle.main.executablePath ?? CommandLine.arguments[0]] + arguments + ["--data=\(directory)", "--end-with-input"]
    process = try ChildProcess(command, files: [input.fileHandleForReading, output, output].map(\.fileDescriptor), ended: ended)
    try input.fileHandleForReading.close()
    // A paused node does not read, and must not block the supervisor.
    _ = fcntl(input.fileHandleForWriting.fileDescriptor, F_SETFL, O_NONBLOCK)
  }

  deinit { try? input.fileHandleForWriting.close() }

  var number: Int32 { process.number }
  var isRunning: Bool { process.ending == nil }

  var ending: String {
    switch process.ending {
    case .signal(let number): "by signal \(number)"
    case .status(let number): "with status \(number)"
    case nil: "not yet"
    }
  }

  var hasLostData: Bool { if case .status(NodeError.dataLossStatus) = process.ending { true } else { false } }

  /// Whether the process exited so soon after its launch that a restart would fail too.
  var hasFailedAtStartup: Bool {
    guard case .status = process.ending else { return false }
    return ContinuousClock.now - start < .seconds(2)
  }

  var lastLine: String {
    FileManager.default.contents(atPath: messages).map { String(decoding: $0, as: UTF8.self) }?.split(separator: "\n").last.map(String.init)
      ?? "it printed nothing"
  }

  /// Writes a line to the process's standard input. Writes this short are atomic on a pipe.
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

  /// Sends a signal to the process, unless it has exited, in which case its ID may have been reused.
  func send(_ signal: Int32) { if isRunning { kill(number, signal) } }

  func waitForEnd() { while isRunning { usleep(2000) } }
}
