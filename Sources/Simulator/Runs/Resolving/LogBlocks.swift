import Raft
import Simulation
import TextFormats

/// Formats and matches a node's log in the notation that the screen uses. In `no-op t1 ✓, [x t1] (y)`, the entries are committed,
/// leader-approved and self-approved respectively.
struct LogBlocks {
  private enum Block {
    case committed(Entry)
    case leaderApproved(Entry)
    case selfApproved(Entry)
    case gap
  }

  private let blocks: [Block]
  private let isCompacted: Bool

  init(of node: SimulatedNode, in cluster: Cluster) {
    var entries: ArraySlice<Entry> = []
    let shapes: String = cluster.logText(of: node) { (entry: Entry) -> String in
      entries.append(entry)
      return ""
    }
    blocks = shapes.split(separator: " ").map { (shape: Substring) -> Block in
      switch shape {
      case "..": .gap
      case "()": .selfApproved(entries.removeFirst())
      case "[]": .leaderApproved(entries.removeFirst())
      default: .committed(entries.removeFirst())
      }
    }
    isCompacted = node.disk.firstIndex() > 1
  }

  var text: String {
    func label(_ entry: Entry) -> String { EntryValue(entry) == .noop ? "no-op" : EntryValue(entry).tag }
    return blocks.enumerated().map { (position: Int, block: Block) -> String in
      switch block {
      case .committed(let entry): "\(label(entry)) t\(entry.term) ✓" + (position < blocks.count - 1 ? "," : "")
      case .leaderApproved(let entry): "[\(label(entry)) t\(entry.term)]"
      case .selfApproved(let entry): "(\(label(entry)))"
      case .gap: ".."
      }
    }.joined(separator: " ")
  }

  /// Returns whether `typed` describes this log. As on the screen, gaps may be left blank, and a term may be omitted if it equals the
  /// previous entry's term.
  func matches(_ typed: String) -> Bool {
    var scanner = Scanner(rest: Scanner.withoutSeparators(typed)[...])
    while isCompacted && scanner.take("--") {}
    var previousTerm: Term?
    for block in blocks {
      switch block {
      case .gap: _ = scanner.take("..")
      case .selfApproved(let entry):
        guard scanner.take("(", "{"), scanner.takeValue(of: entry), scanner.takeEnd(")") else { return false }
      case .leaderApproved(let entry):
        guard scanner.take("[", "{"), scanner.takeValue(of: entry), scanner.take("t\(entry.term)") || entry.term == previousTerm,
          scanner.takeEnd("]", "}")
        else { return false }
        previousTerm = entry.term
      case .committed(let entry):
        // Try the value without surrounding braces first, because the value itself may start with a brace.
        let hasBraces: Bool = !scanner.takeValue(of: entry)
        guard !hasBraces || scanner.take("{") && scanner.takeValue(of: entry), scanner.take("t\(entry.term)") || entry.term == previousTerm,
          scanner.take("✓", "✔", "ok"), scanner.takeEnd(hasBraces ? "}" : "")
        else { return false }
        previousTerm = entry.term
      }
    }
    return scanner.rest.isEmpty
  }

  private struct Scanner {
    var rest: ArraySlice<Unicode.Scalar>

    /// Removes spaces and commas. The screen pads log entries, so spacing in pasted text is not significant.
    static func withoutSeparators(_ text: String) -> [Unicode.Scalar] {
      text.unicodeScalars.filter { !SourceText.isSpace($0) && $0 != "," }
    }

    mutating func take(_ choices: String...) -> Bool { take(oneOf: choices) }

    mutating func takeValue(of entry: Entry) -> Bool {
      let value = EntryValue(entry)
      // The screen shows an empty value as `""`, but the tokenizer has removed those quotes, so match an empty string.
      return take(oneOf: value == .noop ? ["no-op", "noop", value.tag] : [value.tag, value == .text("") ? "" : value.cellTag])
    }

    /// Consumes a log entry's closing bracket, skipping any conflict or violation markers before it. The markers are not compared, because
    /// they depend on the logs of other nodes as well.
    mutating func takeEnd(_ brackets: String...) -> Bool {
      while take("≠", "!=", "!!") {}
      return take(oneOf: brackets)
    }

    private mutating func take(oneOf choices: [String]) -> Bool {
      guard let found: [Unicode.Scalar] = choices.lazy.map(Self.withoutSeparators).first(where: { rest.starts(with: $0) }) else {
        return false
      }
      rest = rest.dropFirst(found.count)
      return true
    }
  }
}
