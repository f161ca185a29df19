import ClusterView
import Raft

extension TraceRun {
  /// Returns the inspector pane's contents: every field in the trace for the current event, the selected node and the selected message.
  public func inspector(at step: Int, node: NodeID?, message: Int?) -> InspectorView {
    var sections: [InspectorView.Section] = []
    if step > 0 { sections.append(section("Event \(step)", step: step)) }
    if let node, (1...UInt64(max(nodeCount, 1))).contains(node.value), nodeCount > 0 {
      sections.append(section(of: Node(node.value - 1), at: step))
    }
    if let message, self.step(ofMessage: message) != step {
      sections.append(section("Message \(message)", step: self.step(ofMessage: message)))
    }
    return InspectorView(sections: sections)
  }

  private func section(_ title: String, step: Int) -> InspectorView.Section {
    var rows: [InspectorView.Row] = findings.filter { $0.step == step }.map {
      .remark(TraceReport.oneLine($0.text), $0.certainty == .violation ? .violation : .neutral)
    }
    let text: ArraySlice<UInt8> = replay.events.source.text(of: replay.events[step - 1].line)
    let fields: [InspectorView.Row] = text.withUnsafeBytes { (bytes: UnsafeRawBufferPointer) -> [InspectorView.Row] in
      let scanner: JSONScanner = JSONScanner(bytes: bytes)
      let start: Int = TraceReader.eventStart(in: scanner, from: 0) ?? scanner.skippingSpace(0)
      guard scanner[start] == UInt8(ascii: "{"), Fields(scanner, at: start).error == nil else { return [] }
      let record: JSONSpan =
        Fields(scanner, at: start)[.event].flatMap { $0.kind == .object ? $0 : nil } ?? JSONSpan(kind: .object, start: start, end: start)
      return scanner.children(of: record).prefix(100).map { (key: JSONSpan?, value: JSONSpan) -> InspectorView.Row in
        .field(Self.brief(key.map(scanner.string) ?? ""), Self.brief(scanner.string(value)))
      }
    }
    rows += fields.isEmpty ? [.remark(TraceReport.oneLine(sourceText(of: step)), .neutral)] : fields
    let (file, line): (String, Int) = location(of: step)
    return InspectorView.Section(title, subtitle: "\(file):\(line)", rows: rows)
  }

  private static func brief(_ text: String) -> String { TraceReport.oneLine(Replay.shortened(text, to: 2000)) }

  private func section(of node: Node, at step: Int) -> InspectorView.Section {
    let state: NodeState = states(at: step)[Int(node)]
    let vote: String? = state.vote.map { if case .node(let other) = $0 { replay.name(other) } else { "none" } }
    let voters: String? = state.membership.map { replay.memberships[Int($0)].voters.map { replay[$0].name }.joined(separator: " ") }
    let fields: [(String, String?)] = [
      ("role", state.role?.name), ("term", state.term.map(String.init)), ("vote", vote), ("commit", state.commit.map(String.init)),
      ("applied", state.applied.map(String.init)), ("last index", replay.logs.lastIndex(of: state.log).map(String.init)),
      ("voters", voters),
    ]
    let rows: [InspectorView.Row] = fields.map { .field($0.0, Self.brief($0.1 ?? "unknown")) }
    return InspectorView.Section(Self.brief(replay.subject(node)), subtitle: state.isDown ? "crashed" : "", rows: rows)
  }
}
