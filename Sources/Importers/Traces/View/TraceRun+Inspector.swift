import ClusterView
import Raft

extension TraceRun {
  /// Returns the inspector pane's contents: every field in the trace for the current event, the selected node and the selected message.
  package func inspector(at step: Int, node: NodeID?, message: Int?) -> InspectorView {
    var sections: [InspectorView.Section] = []
    if step > 0 { sections.append(section("Event \(step)", step: step)) }
    if let node { sections += fields(of: node, after: step) }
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
      let scanner = JSONScanner(bytes: bytes)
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

  /// A node's state, divided as in the Raft paper. What the trace has not reported has an empty value.
  package func fields(of node: NodeID, after step: Int) -> [InspectorView.Section] {
    guard let history = history(of: node) else { return [] }
    let line = history.line(at: step - 1)
    func rows(_ fields: [TracedField]) -> [InspectorView.Row] {
      fields.map { .field($0.rawValue, Self.brief(text(of: $0, in: history, at: line) ?? "")) }
    }
    return [
      InspectorView.Section("persistent state", rows: rows([.term, .vote, .log, .selfApproved, .snapshot])),
      InspectorView.Section("volatile state", rows: rows([.role, .commitIndex, .applied, .voters])),
    ]
  }

  /// The nearest step after or before `step` that changes one of ``fields(of:after:)``.
  package func change(of name: String, at node: NodeID, from step: Int, isForward: Bool) -> Int? {
    guard let history = history(of: node), let field = TracedField(rawValue: name) else { return nil }
    func isChange(_ line: Int) -> Bool { text(of: field, in: history, at: line) != text(of: field, in: history, at: line - 1) }
    let later = history.line(at: step - 1) + 1..<history.lines.count
    let earlier = 1..<history.line(at: max(step - 2, -1)) + 1
    let line = isForward ? later.first(where: isChange) : earlier.last(where: isChange)
    return line.map { Int(history.lines[$0].position) + 1 }
  }

  private func history(of node: NodeID) -> NodeHistory? {
    let position = Int(clamping: node.value) - 1
    return replay.nodes.indices.contains(position) ? replay.nodes[position] : nil
  }

  private func text(of field: TracedField, in history: NodeHistory, at line: Int) -> String? {
    let state = history[line]
    switch field {
    case .role: return state.isDown ? "crashed" : state.role?.name
    case .commitIndex: return state.commit.map { "\($0)" }
    case .applied: return state.applied.map { "\($0)" }
    case .voters: return state.membership.map { replay.memberships[Int($0)].voters.map { replay[$0].name }.joined(separator: " ") }
    case .term: return state.term.map { "\($0)" }
    case .vote: return state.vote.map { if case .node(let other) = $0 { replay.name(other) } else { "nobody" } }
    case .log:
      guard let last = replay.logs.lastIndex(of: state.log) else { return nil }
      guard last > 0 else { return "nothing" }
      return replay.logs.term(at: last, in: state.log).map { "t\($0) at \(last)" } ?? "index \(last)"
    case .selfApproved:
      guard history.reported.contains(.slot) else { return nil }
      let last = replay.logs.lastIndex(of: state.log) ?? 0
      let held = history.slots.keys.filter { index in index > last && history.slots[index]?.last { $0.line <= line }?.value != nil }
      return held.isEmpty ? "none" : held.sorted().map { "index \($0)" }.joined(separator: ", ")
    case .snapshot: return state.log.snapshotIndex > 0 ? "to index \(state.log.snapshotIndex)" : nil
    }
  }
}

/// The raw value is the name in the inspector.
private enum TracedField: String {
  case role, applied, voters, term, snapshot
  case commitIndex = "commit index"
  case vote = "voted for"
  case log = "last entry"
  case selfApproved = "self-approved"
}
