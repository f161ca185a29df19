import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TextFormats

/// Writes a run as a Mermaid sequence diagram.
///
/// Delivered messages are drawn as arrows, lost messages as arrows that end in a cross, and significant events as notes. Heartbeats are
/// left out.
public enum MermaidExport {
  /// By default Mermaid refuses a diagram of more than 50,000 characters.
  private static let byteCountMax: Int = 48_000

  /// - Parameter events: The events to draw, or nil for all. Events beyond Mermaid's size limit are left out.
  public static func export(_ run: Run, events: ClosedRange<Int>? = nil, names: MessageNames = .etcd) -> ExportedText {
    let last: Int = min(events?.upperBound ?? .max, run.eventCount)
    var replay: RunReplay = RunReplay(run, from: events?.lowerBound ?? 1)
    var nodes: Set<NodeID> = Set(run.nodeIDs)
    var body: String = ""
    var truncation: ExportedText.Truncation?
    while replay.run.cursor < last, let event = names.render({ replay.next() }) {
      nodes.formUnion(replay.run.nodeIDs)
      let text: String = statements(for: event, nodes: replay.run.nodeIDs, names: names).map { "  \($0)\n" }.joined()
      if body.utf8.count + text.utf8.count > byteCountMax {
        body += "  %% events \(event.record.number) to \(last) do not fit\n"
        truncation = ExportedText.Truncation(lastWritten: event.record.number - 1, lastWanted: last, limit: "48,000 characters")
        break
      }
      body += text
    }
    let participants: String = nodes.sorted().map { "  participant \(nodeName($0))\n" }.joined()
    return ExportedText("sequenceDiagram\n" + participants + body, truncation: truncation)
  }

  private static func statements(for event: RunReplay.Event, nodes: [NodeID], names: MessageNames) -> [String] {
    var statements: [String] = []
    for fact in event.record.facts {
      switch fact {
      case .delivered(let item) where !item.isHeartbeat: statements.append(arrow("->>", item, names))
      case .dropped(let item), .lost(let item, _): if !item.isHeartbeat { statements.append(arrow("-x", item, names)) }
      case .crashed(let node, _): statements.append("Note over \(nodeName(node)): crashes")
      case .restarted(let node, _): statements.append("Note over \(nodeName(node)): restarts")
      default: break
      }
    }
    for line in event.lines where isSignificant(line) {
      let span: [NodeID] = line.node.map { [$0] } ?? Array(nodes.prefix(1)) + Array(nodes.dropFirst().suffix(1))
      let place: String = span.map { nodeName($0) }.joined(separator: ",")
      statements.append("Note over \(place): " + MermaidText.escaped("\(line.label) \(line.text)"))
    }
    return statements
  }

  private static func arrow(_ arrow: String, _ item: InFlightMessage, _ names: MessageNames) -> String {
    "\(nodeName(item.sender))\(arrow)\(nodeName(item.message.to)): \(names.name(of: item.message.kind)) \(item.number)"
  }

  private static func isSignificant(_ line: EventLine) -> Bool {
    switch line.kind {
    case .decision, .fastCommit, .classicCommit, .recovery, .violation, .membership, .read: true
    case .election: line.topic == .newLeader || line.topic == .campaign
    // Omit notes about a fault that affects a single message, because the message's arrow already shows what happened to it.
    case .fault, .heal: line.node == nil && line.topic != .messageFault
    default: line.part == 0 && line.topic == .proposal
    }
  }
}
