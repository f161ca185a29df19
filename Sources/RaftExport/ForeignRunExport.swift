import ClusterView
import Raft
import RaftTraces
import TextFormats

/// Exports a trace from another Raft implementation in the text formats. Node names come from the trace file, so they must be escaped.
struct ForeignRunExport {
  private static let mermaidBytesMax: Int = 48_000
  private static let mermaidStepCount: Int = 400

  private let run: TraceRun
  private let names: [String]
  private let last: Int

  /// - Parameter last: The last event to export.
  init(_ run: TraceRun, to last: Int) { (self.run, names, self.last) = (run, run.nodeNames, last) }

  private var steps: Range<Int> { 1..<last + 1 }

  private func name(_ node: NodeID) -> String { names[Int(node) - 1] }

  /// The trace's original lines, merged into one file.
  var sourceLines: String {
    let distinct: [Int] = steps.filter { $0 == 1 || run.location(of: $0) != run.location(of: $0 - 1) }
    return distinct.map { Self.printable(run.sourceText(of: $0, length: TraceLimits.lineBytes)) + "\n" }.joined()
  }

  /// Replaces unprintable characters with JSON escapes, which leaves the value of a JSON string unchanged.
  private static func printable(_ line: String) -> String {
    line.unicodeScalars.map {
      "\t\"\\".unicodeScalars.contains($0) ? String($0) : String(String($0).json.unicodeScalars.dropFirst().dropLast())
    }.joined()
  }

  var jsonLines: String {
    let header: String = JSONText.object([
      ("format", "fastraft-trace-run".json), ("version", "1"), ("nodes", names.jsonArray { $0.json }), ("events", "\(last)"),
    ])
    return steps.reduce(into: header + "\n") { (text: inout String, step: Int) in
      let (line, place): (TraceEventLine, (file: String, line: Int)) = (run.line(of: step), run.location(of: step))
      var members: [(String, String)] = [
        ("event", "\(step)"), ("time", run.time(of: step).jsonOrNull { "\($0)" }), ("file", place.file.json), ("line", "\(place.line)"),
        ("node", line.node.jsonOrNull { name($0).json }), ("text", line.text.json),
      ]
      let broken: [Finding] = run.findings.filter { $0.step == step && $0.certainty == .violation }
      if !broken.isEmpty { members.append(("violations", broken.jsonArray { $0.rule.rawValue.json })) }
      text += JSONText.object(members) + "\n"
    }
  }

  var shiViz: String {
    // ShiViz host names can't contain spaces. Replace unsuitable names with numbered ones, so that the hosts stay distinct.
    let hosts: [String] =
      ["(notes)"]
      + names.enumerated().map { (position: Int, name: String) -> String in
        name.utf8.allSatisfy { ($0 | 0x20) &- 0x61 < 26 || $0 &- 0x30 < 10 || "-_.:".utf8.contains($0) } ? name : "(node\(position + 1))"
      }
    var clocks: [[Int]] = hosts.map { _ in hosts.map { _ in 0 } }
    var sent: [Int: [Int]] = [:]
    var text: String = ShiVizText.header
    for step in steps {
      let line: TraceEventLine = run.line(of: step)
      let host: Int = Int(line.node ?? 0)
      clocks[host][host] += 1
      if let number = run.messageNumber(of: step) {
        if run.step(ofMessage: number) == step { sent[number] = clocks[host] }
        if let clock = sent[number] { clocks[host] = zip(clocks[host], clock).map(max) }
      }
      let clock: [(String, String)] = zip(hosts, clocks[host]).filter { $0.1 > 0 }.map { ($0, "\($1)") }
      text += "\(ShiVizText.escaped(line.text))\n\(hosts[host]) \(JSONText.object(clock))\n"
    }
    return text
  }

  func mermaid(from first: Int?) -> ExportedText {
    let first: Int = first ?? max(last - Self.mermaidStepCount + 1, 1)
    var text: String = "sequenceDiagram\n"
    for (position, name) in names.enumerated() { text += "  participant N\(position + 1) as \(MermaidText.escaped(name))\n" }
    if first > 1 { text += "  %% begins at event \(first)\n" }
    var statements: [(step: Int, text: String)] = []
    for row in run.view(at: last, indexes: 1...1, messagesFrom: first).sequence {
      if let note = row.note, let node = note.node {
        statements.append((note.event, "Note over N\(node): \(MermaidText.escaped(note.text))"))
      }
      for message in row.group?.messages ?? [] {
        let arrow: String = message.status == .received ? "->>" : message.status == .lost ? "-x" : "-->>"
        let label: String = MermaidText.escaped(message.content.fullText)
        statements.append(
          (message.status == .received ? message.endedIn ?? 0 : message.sentIn, "N\(message.from)\(arrow)N\(message.to): \(label)"))
      }
    }
    for statement in statements.sorted(by: { $0.step < $1.step }) {
      guard text.utf8.count + statement.text.utf8.count <= Self.mermaidBytesMax else {
        return ExportedText(
          text, truncation: ExportedText.Truncation(lastWritten: statement.step - 1, lastWanted: last, limit: "48,000 characters"))
      }
      text += "  \(statement.text)\n"
    }
    return ExportedText(text)
  }
}
