import ClusterView
import ClusterViewBuilder
import Explanations
import Runs
import Simulation

/// The `inspect` command of `--plain`: every node's state, or the fields of messages.
struct PlainInspector {
  private static let usage: String = "expected inspect, inspect messages or inspect message NUMBER"

  let run: Run
  /// The event after which the last step began.
  let stepStart: Int

  func lines(for words: [String]) throws(CommandFailure) -> [String] {
    let words = words.map { $0.lowercased() }
    if words.isEmpty { return nodeLines }
    if words == ["messages"] {
      let sections = run.messagesInFlight.compactMap { run.inspectorSection(ofMessage: $0.number, endedIn: nil) }
      return sections.isEmpty ? ["Nothing is in flight."] : sections.flatMap(Self.lines)
    }
    guard words.count == 2, words[0] == "message", let number = Int(words[1].drop { $0 == "#" }) else {
      throw CommandFailure(.syntax, Self.usage)
    }
    guard let section = run.inspectorSection(ofMessage: number, endedIn: run.event(ending: number)) else {
      throw CommandFailure(.impossible, "there is no message \(number)")
    }
    return Self.lines(of: section)
  }

  /// Names the node before each value, because a screen reader cannot follow columns.
  private var nodeLines: [String] {
    let table = run.nodeTable(after: run.cursor)
    let rows = table.rows(since: run.nodeTable(after: stepStart)).filter { !$0.isEmpty }
    return rows.map { row in
      let values = zip(table.nodes, row.cells).filter { !$1.isEmpty }.map { "\(nodeName($0)): \(Self.text(of: $1))" }
      return "\(row.name)\(row.isOnDisk ? " (on disk)" : "")  \(values.joined(separator: "; "))"
    }
  }

  private static func text(of cell: NodeTable.Cell) -> String {
    let texts = [cell.new, cell.old].map { $0.isEmpty ? "-" : $0 }
    return cell.isChanged ? "\(texts[0]) (was \(texts[1]))" : texts[0]
  }

  private static func lines(of section: InspectorSection) -> [String] {
    let rows = section.rows.map { row in
      switch row {
      case .field(let name, let value): "  \(name): \(value)"
      case .remark(let text, _): "  \(text)"
      }
    }
    return ["message \(section.title), \(section.subtitle)"] + rows
  }
}
