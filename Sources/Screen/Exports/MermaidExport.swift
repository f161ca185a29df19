import ClusterView
import Explanations
import Raft
import Runs
import Simulation
import TextFormats
import Traces

/// Writes a run as a Mermaid sequence diagram.
///
/// Delivered messages are drawn as arrows, lost messages as arrows that end in a cross, and significant events as notes. Heartbeats are
/// left out.
package enum MermaidExport {
  /// How many of a trace's last events are drawn by default.
  private static let traceEventCount: Int = 400

  /// - Parameter events: The events to draw, or nil for all. Events beyond Mermaid's size limit are left out.
  package static func export(_ run: Run, events: ClosedRange<Int>? = nil, names: MessageNames = .etcd) -> ExportedText {
    let last: Int = min(events?.upperBound ?? .max, run.eventCount)
    var replay = RunReplay(run, from: events?.lowerBound ?? 1, names: names)
    var nodes: Set<NodeID> = Set(run.nodeIDs)
    var writer = MermaidWriter(lastEvent: last)
    while writer.truncation == nil && replay.run.cursor < last, let event = replay.next() {
      nodes.formUnion(replay.run.nodeIDs)
      writer.add(statements(for: event, nodes: replay.run.nodeIDs, names: names), event: event.record.number)
    }
    return writer.export(participants: nodes.sorted().map { nodeName($0) })
  }

  /// Node names come from the trace's file, so the participants get numbered IDs and escaped labels.
  static func export(_ run: TraceRun, from first: Int?, to last: Int) -> ExportedText {
    let first: Int = first ?? max(last - traceEventCount + 1, 1)
    var statements: [Int: [String]] = first > 1 ? [first: ["%% begins at event \(first)"]] : [:]
    for row in run.view(at: last, indexes: 1...1, messagesFrom: first).sequence {
      if let note = row.note, let node = note.node {
        statements[note.event, default: []].append(MermaidWriter.note(over: ["N\(node)"], note.text))
      }
      for message in row.group?.messages ?? [] {
        statements[message.status == .received ? message.endedIn ?? 0 : message.sentIn, default: []].append(
          MermaidWriter.arrow(from: "N\(message.from)", to: "N\(message.to)", message.status, message.content.fullText))
      }
    }
    var writer = MermaidWriter(lastEvent: last)
    for event in statements.keys.sorted() where writer.truncation == nil { writer.add(statements[event] ?? [], event: event) }
    return writer.export(participants: run.nodeNames.enumerated().map { "N\($0.offset + 1) as \(MermaidText.escaped($0.element))" })
  }

  private static func statements(for event: RunReplay.Event, nodes: [NodeID], names: MessageNames) -> [String] {
    var statements: [String] = []
    for fact in event.record.facts {
      switch fact {
      case .delivered(let item) where !item.isHeartbeat: statements.append(arrow(.received, item, names))
      case .dropped(let item), .lost(let item, _): if !item.isHeartbeat { statements.append(arrow(.lost, item, names)) }
      case .crashed(let node, _): statements.append(MermaidWriter.note(over: [nodeName(node)], "crashes"))
      case .restarted(let node, _): statements.append(MermaidWriter.note(over: [nodeName(node)], "restarts"))
      default: break
      }
    }
    for line in event.lines where isSignificant(line) {
      let span: [NodeID] = line.node.map { [$0] } ?? Array(nodes.prefix(1)) + Array(nodes.dropFirst().suffix(1))
      statements.append(MermaidWriter.note(over: span.map { nodeName($0) }, "\(line.label) \(line.text)"))
    }
    return statements
  }

  private static func arrow(_ status: MessageView.Status, _ item: InFlightMessage, _ names: MessageNames) -> String {
    MermaidWriter.arrow(
      from: nodeName(item.sender), to: nodeName(item.message.to), status, "\(names.name(of: item.message.kind)) \(item.number)")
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

/// Collects the statements of a sequence diagram, up to Mermaid's size limit.
private struct MermaidWriter {
  /// By default Mermaid refuses a diagram of more than 50,000 characters.
  private static let byteCountMax: Int = 48_000

  private let lastEvent: Int
  private var body: String = ""
  private(set) var truncation: ExportedText.Truncation?

  init(lastEvent: Int) { self.lastEvent = lastEvent }

  static func note(over participants: [String], _ text: String) -> String {
    "Note over \(participants.joined(separator: ",")): \(MermaidText.escaped(text))"
  }

  static func arrow(from sender: String, to receiver: String, _ status: MessageView.Status, _ label: String) -> String {
    "\(sender)\(status == .received ? "->>" : status == .lost ? "-x" : "-->>")\(receiver): \(MermaidText.escaped(label))"
  }

  /// Adds all of an event's statements or, if they don't fit, ends the diagram.
  mutating func add(_ statements: [String], event: Int) {
    let text: String = statements.map { "  \($0)\n" }.joined()
    guard body.utf8.count + text.utf8.count > Self.byteCountMax else {
      body += text
      return
    }
    body += "  %% events \(event) to \(lastEvent) do not fit\n"
    truncation = ExportedText.Truncation(lastWritten: event - 1, lastWanted: lastEvent, limit: "48,000 characters")
  }

  func export(participants: [String]) -> ExportedText {
    ExportedText("sequenceDiagram\n" + participants.map { "  participant \($0)\n" }.joined() + body, truncation: truncation)
  }
}
