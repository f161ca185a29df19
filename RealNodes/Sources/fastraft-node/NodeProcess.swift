import Foundation
import RaftRecording

/// The process of a node, as the supervisor that has started it sees it.
final class NodeProcess {
  /// Whether an order has ended it, or is going to. Then it stays down until another one starts it.
  var isDoomed = false
  private(set) var isPaused = false
  private let process: ChildProcess
  private let input = Pipe()
  private let messages: String
  private let start = ContinuousClock.now

  /// Starts this program again.
  ///
  /// - Parameters:
  ///   - arguments: those of a node.
  ///   - directory: the node's own. What it says goes to a file there.
  ///   - ended: hears that the process with this number has ended.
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
    // A node that is paused reads nothing, and must not hold its supervisor up.
    _ = fcntl(input.fileHandleForWriting.fileDescriptor, F_SETFL, O_NONBLOCK)
  }

  deinit { try? input.fileHandleForWriting.close() }

  var number: Int32 { process.number }
  var isRunning: Bool { process.ending == nil }

  /// How it has ended.
  var ending: String {
    switch process.ending {
    case .signal(let number): "by signal \(number)"
    case .status(let number): "with status \(number)"
    case nil: "not yet"
    }
  }

  /// Whether it has given up so soon that it will not do better the next time.
  var hasGivenUpAtOnce: Bool {
    guard case .status = process.ending else { return false }
    return ContinuousClock.now - start < .seconds(2)
  }

  var lastLine: String {
    (try? String(contentsOfFile: messages, encoding: .utf8))?.split(separator: "\n").last.map(String.init) ?? "it has said nothing"
  }

  /// Gives it a line. A pipe takes so few bytes as a whole or not at all.
  func tell(_ line: String) throws {
    let bytes = Array("\(line)\n".utf8)
    if write(input.fileHandleForWriting.fileDescriptor, bytes, bytes.count) < 0 && errno == EAGAIN {
      throw Refusal("too many orders wait for a node that is paused")
    }
  }

  func pause(_ isPaused: Bool) {
    self.isPaused = isPaused
    send(isPaused ? SIGSTOP : SIGCONT)
  }

  /// Sends it a signal, unless it has ended: its number may be somebody else's then.
  func send(_ signal: Int32) { if isRunning { kill(number, signal) } }

  func waitForEnd() { while isRunning { usleep(2000) } }
}
