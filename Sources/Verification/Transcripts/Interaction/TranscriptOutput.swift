import Raft
import Synchronization

/// Collects the output of a command, interleaved with the nodes' log lines.
///
/// Unlike the rest of the environment this is a class, because the nodes hold a reference to it.
final class TranscriptOutput: RaftLogger {
  private struct State {
    /// A stack of buffers: the top-level output, then one for each open indented section.
    var texts = [""]
    var level: LogLevel? = .debug

    mutating func append(_ text: String) { texts[texts.count - 1] += text }
  }

  private let state = Mutex(State())

  /// The minimum log level to print. Nil suppresses all output, including that of the commands.
  var level: LogLevel? {
    get { state.withLock { $0.level } }
    set { state.withLock { $0.level = newValue } }
  }

  func log(_ level: LogLevel, _ message: @autoclosure () -> String) {
    guard let least = self.level, least <= level else { return }
    let line = "\(level) \(message())"
    state.withLock { $0.append(line.ends(with: UInt8(ascii: "\n")) ? line : line + "\n") }
  }

  /// Appends text unless output is suppressed.
  func write(_ text: String) {
    state.withLock { if $0.level != nil { $0.append(text) } }
  }

  /// Returns the collected output and clears the buffer.
  func take() -> String {
    state.withLock { state in
      defer { state.texts = [""] }
      return state.texts[0]
    }
  }

  /// Runs `body` and indents its output. The cost is linear in the new output and independent of earlier output.
  func indented<Failure: Error>(_ body: () throws(Failure) -> Void) throws(Failure) {
    state.withLock { $0.texts.append("") }
    defer {
      state.withLock { state in
        for line in state.texts.removeLast().lines { state.append("  \(line)\n") }
      }
    }
    try body()
  }
}
