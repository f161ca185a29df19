import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TextFormats

/// Writes a run as JSON Lines: a header, then one object for each event of the current branch.
///
/// ```
/// {"format":"fastraft-run","version":1,"cluster":"cluster nodes=5 seed=7 fast","events":41,"digest":"6f…"}
/// {"event":1,"time":0,"command":"campaign S1","lines":[{"label":"1","node":"S1","kind":"election","text":"…"}],"milestones":[]}
/// ```
///
/// Times are in microseconds. An element of `lines` has a `rule` field only if it cites a protocol rule.
public enum JSONLinesExport {
  public static func text(of run: Run, names: MessageNames = .etcd) -> String {
    var replay: RunReplay = RunReplay(run)
    var body: String = ""
    names.render { while let event = replay.next() { body += line(of: event) + "\n" } }
    var header: [(String, String)] = [
      ("format", JSONText.string("fastraft-run")), ("version", "1"), ("cluster", JSONText.string(run.settings.line)),
      ("events", "\(run.eventCount)"), ("digest", JSONText.string(String(replay.run.stateDigest(), radix: 16))),
    ]
    if !run.settings.given.isEmpty { header.append(("given", JSONText.array(run.settings.given.lines.map { JSONText.string($0) }))) }
    return JSONText.object(header) + "\n" + body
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
