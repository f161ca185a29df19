import Raft
import Synchronization

/// Where an interaction's output goes: the commands' own, and the log lines of the nodes in between.
///
/// The nodes keep a reference to it, which is why it is not a value, as all else about an environment is.
final class TranscriptOutput: RaftLogger {
  private struct State {
    /// The output, and behind it that of each part that is to be indented, the innermost last.
    var texts = [""]
    var level: LogLevel? = .debug

    mutating func append(_ text: String) { texts[texts.count - 1] += text }
  }

  private let state = Mutex(State())

  /// The lowest level of log lines that is shown. Nil shows nothing at all, not even the commands' own output.
  var level: LogLevel? {
    get { state.withLock { $0.level } }
    set { state.withLock { $0.level = newValue } }
  }

  func log(_ level: LogLevel, _ message: @autoclosure () -> String) {
    guard let least = self.level, least <= level else { return }
    let line = "\(level) \(message())"
    state.withLock { $0.append(line.ends(with: UInt8(ascii: "\n")) ? line : line + "\n") }
  }

  /// Adds text, unless nothing is to be shown.
  func write(_ text: String) {
    state.withLock { if $0.level != nil { $0.append(text) } }
  }

  /// Gives the text out and starts anew.
  func take() -> String {
    state.withLock { state in
      defer { state.texts = [""] }
      return state.texts[0]
    }
  }

  /// Adds what `body` writes, each line indented. Complexity: linear in what it writes, whatever stands before it.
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
