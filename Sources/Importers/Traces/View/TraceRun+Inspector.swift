import ClusterView
import Raft
import TextFormats

extension TraceRun {
  /// Every field that the trace has for the current event and the selected message.
  package func inspectorSections(at step: Int, message: Int?) -> [InspectorSection] {
    var sections: [InspectorSection] = []
    if step > 0 { sections.append(section("Event \(step)", step: step)) }
    if let message, self.step(ofMessage: message) != step {
      sections.append(section("Message \(message)", step: self.step(ofMessage: message)))
    }
    return sections
  }

  private func section(_ title: String, step: Int) -> InspectorSection {
    var rows: [InspectorSection.Row] = findings.filter { $0.step == step }.map {
      .remark(TraceReport.oneLine($0.text), $0.certainty == .violation ? .violation : .neutral)
    }
    let text: ArraySlice<UInt8> = replay.events.source.text(of: replay.events[step - 1].line)
    let fields: [InspectorSection.Row] = text.withUnsafeBytes { (bytes: UnsafeRawBufferPointer) -> [InspectorSection.Row] in
      let scanner = JSONScanner(bytes: bytes)
      let start: Int = TraceReader.eventStart(in: scanner, from: 0) ?? scanner.skippingSpace(0)
      guard scanner[start] == UInt8(ascii: "{"), Fields(scanner, at: start).error == nil else { return [] }
      let record: JSONSpan =
        Fields(scanner, at: start)[.event].flatMap { $0.kind == .object ? $0 : nil } ?? JSONSpan(kind: .object, start: start, end: start)
      return scanner.children(of: record).prefix(100).map { (key: JSONSpan?, value: JSONSpan) -> InspectorSection.Row in
        .field(Self.brief(key.map(scanner.string) ?? ""), Self.brief(scanner.string(value)))
      }
    }
    rows += fields.isEmpty ? [.remark(TraceReport.oneLine(sourceText(of: step)), .neutral)] : fields
    let (file, line): (String, Int) = location(of: step)
    return InspectorSection(title, subtitle: "\(file):\(line)", rows: rows)
  }

  private static func brief(_ text: String) -> String { TraceReport.oneLine(Replay.shortened(text, to: 2000)) }

  /// The nodes' states. What the trace has not reported has an empty value.
  package func nodeTable(after step: Int) -> NodeTable {
    let nodes = replay.nodes.indices.map { NodeID($0 + 1) }
    let fields = TracedField.allCases.map { field in
      NodeTable.Field(field.rawValue, isOnDisk: field.isPersistent, nodes: nodes) { node in
        let value = history(of: node).flatMap { text(of: field, in: $0, at: $0.line(at: step - 1)) }
        return Self.brief(value ?? "")
      }
    }
    return NodeTable(nodes: nodes, fields: fields)
  }

  /// The nearest step after or before `step` that changes a field of ``nodeTable(after:)``.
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
    case .lastIndex: return replay.logs.lastIndex(of: state.log).map { "\($0)" }
    case .lastTerm:
      guard let last = replay.logs.lastIndex(of: state.log) else { return nil }
      return last == 0 ? "0" : replay.logs.term(at: last, in: state.log).map { "\($0)" }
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
private enum TracedField: String, CaseIterable {
  case role, term
  case commitIndex = "commit index"
  case vote = "voted for"
  case lastIndex = "last index"
  case lastTerm = "last term"
  case selfApproved = "self-approved"
  case applied, snapshot, voters

  /// As in the Raft paper.
  var isPersistent: Bool {
    switch self {
    case .term, .vote, .lastIndex, .lastTerm, .selfApproved, .snapshot: true
    case .role, .commitIndex, .applied, .voters: false
    }
  }
}
