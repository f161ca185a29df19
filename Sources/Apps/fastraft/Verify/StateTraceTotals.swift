import Simulation
import TerminalUI
import TextFormats
import Trials

/// Counts TLC's verdicts.
struct StateTraceTotals {
  private(set) var refusedCount = 0
  private var acceptedCount = 0
  /// The number of events of each kind in the accepted traces. Used to report coverage.
  private var eventCounts: [String: Int] = [:]

  /// Counts a verdict. Returns a message with the rejected line and the reason, or nil if the trace was accepted.
  mutating func add(_ trace: FullStateTrace, _ verdict: ModelChecker.Verdict) -> String? {
    if verdict == .accepted { acceptedCount += 1 } else { refusedCount += 1 }
    switch verdict {
    case .accepted:
      for name in trace.lines.compactMap(Self.kind) { eventCounts[name, default: 0] += 1 }
      return nil
    case .unreadable(let line): return "\(line): cannot be evaluated; expected the fields that fastraft run --trace-form full writes"
    case .refused(let line, let rule):
      guard line <= trace.lines.count, case .word(let name)? = trace.lines[line - 1]["name"],
        case .word(let node)? = trace.lines[line - 1]["nid"]
      else { return "\(min(line, trace.lines.count)): \(rule)" }
      return "\(line): \(name) at S\(node) is refused: \(rule)"
    }
  }

  private static func kind(of line: StateTraceValue) -> String? {
    guard case .word(let name)? = line["name"] else { return nil }
    let isDirectCommit: Bool = name == "FastCommit" && line["role"] == .word("StateFollower")
    return isDirectCommit ? "\(name) (direct)" : name
  }

  var eventLines: [String] { eventCounts.sorted { $0.key < $1.key }.map { "\($0.value)".padded(toColumns: 9, .right) + "  \($0.key)" } }

  var summary: String {
    "TLC accepts \(counted(acceptedCount, "trace")) with \(counted(eventCounts.values.reduce(0, +), "event")), and refuses \(refusedCount)"
  }
}
