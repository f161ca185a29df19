import RaftSimulation
import RaftVerification
import TerminalUI

/// What the model checker has said of traces.
struct TraceTotals {
  private(set) var refusedCount = 0
  private var acceptedCount = 0
  /// How often each event stands in the accepted ones. A trace shows nothing of what does not happen in it.
  private var eventCounts: [String: Int] = [:]

  /// Takes a verdict.
  ///
  /// - Returns: the line at which the trace is refused, and why; nil for one that is accepted.
  mutating func add(_ trace: FullTrace, _ verdict: ModelChecker.Verdict) -> String? {
    if verdict == .accepted { acceptedCount += 1 } else { refusedCount += 1 }
    switch verdict {
    case .accepted:
      for case .word(let name)? in trace.lines.map({ $0["name"] }) { eventCounts[name, default: 0] += 1 }
      return nil
    case .unreadable(let line): return "\(line): cannot be judged; expected the fields that fastraft run --trace-form full writes"
    case .refused(let line, let rule):
      guard line <= trace.lines.count, case .word(let name)? = trace.lines[line - 1]["name"],
        case .word(let node)? = trace.lines[line - 1]["nid"]
      else { return "\(min(line, trace.lines.count)): \(rule)" }
      return "\(line): \(name) at S\(node) is refused: \(rule)"
    }
  }

  var eventLines: [String] { eventCounts.sorted { $0.key < $1.key }.map { "\($0.value)".padded(toColumns: 9, .right) + "  \($0.key)" } }

  var summary: String {
    "TLC accepts \(counted(acceptedCount, "trace")) with \(counted(eventCounts.values.reduce(0, +), "event")), and refuses \(refusedCount)"
  }
}
