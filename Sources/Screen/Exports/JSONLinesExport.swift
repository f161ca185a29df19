import Explanations
import Raft
import Runs
import Simulation
import TextFormats
import Traces

/// Writes a run as JSON Lines: a header, then one object for each event of the current branch.
///
/// ```
/// {"format":"fastraft-run","version":1,"cluster":"cluster nodes=5 seed=7 fast","events":41,"digest":"6f…"}
/// {"event":1,"time":0,"command":"campaign S1","lines":[{"label":"1","node":"S1","kind":"election","text":"…"}],"milestones":[]}
/// ```
///
/// Times are in microseconds. An element of `lines` has a `rule` field only if it cites a protocol rule.
package struct JSONLinesExport: StepwiseExport {
  package static let stepsPerPiece: Int = 500

  private var replay: RunReplay
  private var body: String = ""

  package init(_ run: Run, names: MessageNames) { replay = RunReplay(run, names: names) }

  package static func text(of run: Run, names: MessageNames = .etcd) -> String { JSONLinesExport(run, names: names).writeAll().text }

  package var stepCount: Int { replay.run.eventCount }

  package mutating func writeStep() {
    if let event = replay.next() { body += Self.line(of: event) + "\n" }
  }

  package func finish() -> ExportedText {
    let run = replay.run
    var header: [(String, String)] = [
      ("format", JSONText.string("fastraft-run")), ("version", "1"), ("cluster", JSONText.string(run.settings.line)),
      ("events", "\(run.eventCount)"), ("digest", JSONText.string(String(run.stateDigest(), radix: 16))),
    ]
    if !run.settings.given.isEmpty { header.append(("given", JSONText.array(run.settings.given.lines.map { JSONText.string($0) }))) }
    return ExportedText(JSONText.object(header) + "\n" + body)
  }

  /// Writes another program's trace, in which each event has one line of text and its place in the file.
  static func text(of run: TraceRun, to last: Int) -> String {
    let names: [String] = run.nodeNames
    let header: String = JSONText.object([
      ("format", "fastraft-trace-run".json), ("version", "1"), ("nodes", names.jsonArray { $0.json }), ("events", "\(last)"),
    ])
    return (1..<last + 1).reduce(into: header + "\n") { (text: inout String, step: Int) in
      let line: TraceEventLine = run.line(of: step)
      let place: (file: String, line: Int) = run.location(of: step)
      var members: [(String, String)] = [
        ("event", "\(step)"), ("time", run.time(of: step).jsonOrNull { "\($0)" }), ("file", place.file.json), ("line", "\(place.line)"),
        ("node", line.node.jsonOrNull { names[Int($0) - 1].json }), ("text", line.text.json),
      ]
      let broken: [Finding] = run.findings.filter { $0.step == step && $0.certainty == .violation }
      if !broken.isEmpty { members.append(("violations", broken.jsonArray { $0.rule.rawValue.json })) }
      text += JSONText.object(members) + "\n"
    }
  }

  private static func line(of event: RunReplay.Event) -> String {
    let record: EventRecord = event.record
    var members: [(String, String)] = [
      ("event", "\(record.number)"), ("time", "\(record.time)"), ("command", JSONText.string(Command(for: record.input).exportedText)),
      ("lines", JSONText.array(event.lines.map(object(of:)))),
      ("milestones", JSONText.array(record.milestones.map { JSONText.string($0.identifier) })),
    ]
    if !record.violations.isEmpty { members.append(("violations", JSONText.array(record.violations.map { JSONText.string($0.checker) }))) }
    return JSONText.object(members)
  }

  private static func object(of line: EventLine) -> String {
    var members: [(String, String)] = [("label", JSONText.string(line.label))]
    if let node = line.node { members.append(("node", JSONText.string(nodeName(node)))) }
    members += [("kind", JSONText.string(line.kind.identifier)), ("text", JSONText.string(line.text))]
    if let rule = line.rule { members.append(("rule", JSONText.string(rule.name))) }
    return JSONText.object(members)
  }
}
