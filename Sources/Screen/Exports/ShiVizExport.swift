import Explanations
import Raft
import Runs
import Simulation
import TextFormats
import Traces

/// Writes a run as a log that can be uploaded to ShiViz. Two lines of settings are followed by two lines per event:
///
/// ```
/// receives MsgFastVote #17 from S3: ‘x’ at index 2, term 1
/// S1 {"S1":12, "S3":4}
/// ```
///
/// The second line has the host and its vector clock. Events that belong to no node, such as cutting a link, are on the host `network`.
package struct ShiVizExport: StepwiseExport {
  package static let stepsPerPiece: Int = 500

  private var replay: RunReplay
  private var writer: ShiVizWriter = ShiVizWriter { $0 == noNode ? "network" : nodeName($0) }

  package init(_ run: Run, names: MessageNames) { replay = RunReplay(run, names: names) }

  package static func text(of run: Run, names: MessageNames = .etcd) -> String { ShiVizExport(run, names: names).writeAll().text }

  package var stepCount: Int { replay.run.eventCount }

  package mutating func writeStep() {
    guard let event = replay.next() else { return }
    if case .delivered(let item)? = event.record.facts.first {
      writer.receive(at: item.message.to, from: item.sender, sentIn: item.sentByEvent)
    }
    for group in Self.groupedByHost(event.lines) { writer.write(group.text, at: group.host, event: event.record.number) }
  }

  package func finish() -> ExportedText { ExportedText(writer.text) }

  static func text(of run: TraceRun, to last: Int) -> String {
    // ShiViz host names can't contain spaces. Replace unsuitable names with numbered ones, so that the hosts stay distinct.
    let hosts: [String] = run.nodeNames.enumerated().map { (position: Int, name: String) -> String in
      name.utf8.allSatisfy { ($0 | 0x20) &- 0x61 < 26 || $0 &- 0x30 < 10 || "-_.:".utf8.contains($0) } ? name : "(node\(position + 1))"
    }
    var writer: ShiVizWriter = ShiVizWriter { $0 == noNode ? "(notes)" : hosts[Int($0) - 1] }
    for step in 1..<last + 1 {
      let line: TraceEventLine = run.line(of: step)
      let sentIn: Int? = run.messageNumber(of: step).map(run.step(ofMessage:))
      if let sentIn, sentIn < step { writer.receive(at: line.node ?? noNode, from: run.line(of: sentIn).node ?? noNode, sentIn: sentIn) }
      writer.write(line.text, at: line.node ?? noNode, event: step, maySend: sentIn == step)
    }
    return writer.text
  }

  /// Merges an event's lines by host, so that everything a node did in the event becomes a single ShiViz event.
  private static func groupedByHost(_ lines: [EventLine]) -> [(host: NodeID, text: String)] {
    var groups: [(host: NodeID, text: String)] = []
    for line in lines {
      if let known = groups.firstIndex(where: { $0.host == line.node ?? noNode }) {
        groups[known].text += "; " + line.text
      } else {
        groups.append((line.node ?? noNode, line.text))
      }
    }
    return groups
  }
}

/// Keeps the hosts' vector clocks, and writes their events. Events that belong to no node are on the host `noNode`.
private struct ShiVizWriter {
  private typealias Clock = [NodeID: Int]

  private(set) var text: String = ShiVizText.header
  private let name: @Sendable (NodeID) -> String
  private var clocks: [NodeID: Clock] = [:]
  /// For each host, its clock after each event in which it may have sent a message.
  private var history: [NodeID: [(event: Int, clock: Clock)]] = [:]

  init(name: @escaping @Sendable (NodeID) -> String) { self.name = name }

  mutating func write(_ line: String, at host: NodeID, event: Int, maySend: Bool = true) {
    var clock: Clock = clocks[host] ?? [:]
    clock[host, default: 0] += 1
    clocks[host] = clock
    if maySend { history[host, default: []].append((event, clock)) }
    let counts: [String] = clock.sorted { $0.key < $1.key }.map { "\"\(name($0.key))\":\($0.value)" }
    text += "\(ShiVizText.escaped(line))\n\(name(host)) {\(counts.joined(separator: ", "))}\n"
  }

  mutating func receive(at receiver: NodeID, from sender: NodeID, sentIn event: Int) {
    guard let sent: Clock = history[sender]?.last(where: { $0.event <= event })?.clock else { return }
    var clock: Clock = clocks[receiver] ?? [:]
    for (host, count) in sent where host != receiver { clock[host] = max(clock[host] ?? count, count) }
    clocks[receiver] = clock
  }
}
