import Raft
import Synchronization

/// A logger that collects a node's log lines.
final class Lines: RaftLogger {
  private let lines = Mutex<[String]>([])

  var all: [String] { lines.withLock { $0 } }

  func log(_ level: LogLevel, _ message: @autoclosure () -> String) {
    let line = "\(level) \(message())"
    lines.withLock { $0.append(line) }
  }
}
