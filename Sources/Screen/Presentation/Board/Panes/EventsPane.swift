import ClusterView
import Explanations
import Raft
import TerminalUI

/// Lists the events and their reasons, newest last. Below the list, shows the protocol rule that explains the newest event.
struct EventsPane: PaneContent {
  /// The combined width of the two columns that show the event number and the node.
  private static let indent: Int = 11
  /// A lower pane needs all its lines for the events.
  private static let heightForRule: Int = 8

  /// How many events the list is scrolled back.
  private var back = 0
  /// The node that was selected when the user asked for its events alone.
  private var chosenNode: NodeID?

  var listsOneNode: Bool { chosenNode != nil }

  var keyHints: [KeyHintSpec] {
    let label = listsOneNode ? "all nodes" : "only the selected node"
    return [
      KeyHintSpec(.changeLook, label: label, help: "List the events of the selected node only, or of all nodes."),
      KeyHintSpec.rows("events", place: .help).listedInKeyTable,
    ]
  }

  mutating func list(only node: NodeID?) {
    chosenNode = node
    back = 0
  }

  /// A trace's selection moves to the node of each event, and the list must not.
  private func nodeEvents(_ context: RenderContext) -> NodeEvents? {
    chosenNode.map { NodeEvents(node: context.source.traits.isSimulated ? context.ui.selectedNode : $0, source: context.source) }
  }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    let steps = press.count ?? 1
    switch press.action {
    case .rowDown: scroll(by: steps, context)
    case .rowUp: scroll(by: -steps, context)
    case .changeLook: list(only: listsOneNode ? nil : context.ui.selectedNode)
    default: return nil
    }
    return []
  }

  private mutating func scroll(by steps: Int, _ context: RenderContext) {
    let event = max(context.cursor - back, 0)
    let target = nodeEvents(context)?.event(steps, from: event) ?? event + steps
    back = min(max(context.cursor - target, 0), max(context.cursor - 1, 0))
  }

  mutating func showNewest() { back = 0 }

  func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let nodeEvents = nodeEvents(context)
    let name = nodeEvents.map { context.cluster.name(of: $0.node) }
    let title = StyledText(name.map { "Events of \($0)" } ?? "Events", .title, .bold)
    let room = canvas.panel(.events, title, isFocused: context.ui.isFocused, in: rect)
    guard room.height > 0 else { return }
    let end = max(context.cursor - back, 0)
    let ownRows = nodeEvents?.rows(endingAt: end, count: room.height)
    let event = ownRows.map { $0.last?.event ?? 0 } ?? end
    let hasRule = room.height >= Self.heightForRule
    let citation = hasRule ? citation(at: event, width: room.width, linesMax: room.height < 9 ? 1 : 2, context) : []
    let list = room.rows(0, count: room.height - (citation.isEmpty ? 0 : citation.count + 1))
    let live = back == 0 ? context.ui.liveLines?.suffix(list.height).map(EventRow.init) : nil
    var rows = ownRows ?? live ?? context.source.rows(endingAt: event, count: list.height)
    if let name, end > 0, rows.count < list.height, let note = Self.note(before: rows, of: name, endingAt: end, context.keys) {
      rows.insert(note, at: 0)
    }
    if rows.isEmpty {
      drawStart(in: list, on: &canvas, context)
    } else {
      draw(rows, isFocused: context.ui.isFocused, in: list, on: &canvas)
    }
    for (position, line) in citation.enumerated() { canvas.write(line, row: room.height - citation.count + position, in: room) }
  }

  /// Says why a node's events do not fill the list, unless they are simply all that it has.
  private static func note(before rows: [EventRow], of name: String, endingAt end: Int, _ keys: KeyMap) -> EventRow? {
    let first = NodeEvents.firstEvent(searchedFrom: end)
    if first == 1 { return rows.isEmpty ? EventRow(event: end, text: StyledText("\(name) has no events yet.", .dim)) : nil }
    let text =
      "\(name) has no \(rows.isEmpty ? "" : "other ")events since event \(first). Press \(keys.name(of: .rowUp)) to go further back."
    return EventRow(event: first, text: StyledText(text, .dim))
  }

  /// Draws the placeholder before the first event: the run's full title and the key that steps forward.
  private func drawStart(in room: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let title = context.ui.title.map { canvas.glyphs.show(StyledText($0, .text, .bold)).wrapped(toColumns: max(room.width, 1)) } ?? []
    let advice = context.ui.showsKeyHints ? " Press \(context.keys.name(of: .forward)) to step forward." : ""
    let hint = StyledText("Start of the run." + advice, .dim)
    for (row, line) in (title + [hint]).enumerated() { canvas.write(line, row: row, in: room) }
  }

  /// The protocol rule that explains a simulated event, or just the rule's name if its text needs more than `linesMax` lines.
  private func citation(at event: Int, width: Int, linesMax: Int, _ context: RenderContext) -> [StyledText] {
    guard let rule = context.source.rule(behind: event) else { return [] }
    let lines = context.ui.glyphs.show(StyledText(rule.citation, .explanation)).wrapped(toColumns: width)
    if lines.count <= linesMax { return lines }
    let hint = context.ui.showsKeyHints ? "   \(context.keys.name(of: .why)) for details" : ""
    return [context.ui.glyphs.show(StyledText(rule.heading + hint, .explanation))]
  }

  private func draw(_ lines: [EventRow], isFocused: Bool, in room: Rect, on canvas: inout Canvas) {
    // Wrap instead of truncating, because the reason is at the end of each sentence. Keep the newest lines visible.
    var parts: [(event: Int, isFirst: Bool, text: StyledText)] = []
    for line in lines.reversed() where parts.count < room.height {
      let texts = canvas.glyphs.show(line.text).wrapped(toColumns: max(room.width, 1), hangingIndent: Self.indent)
      parts.insert(contentsOf: texts.enumerated().map { (line.event, $0.offset == 0, $0.element) }, at: 0)
    }
    var shown = parts.suffix(room.height)
    // If the first lines of a wrapped sentence have scrolled out of view, hide the rest of that sentence too.
    if shown.contains(where: { $0.isFirst }) { shown = shown.drop { !$0.isFirst } }
    let newest = shown.lastIndex { $0.isFirst } ?? shown.startIndex
    for (row, part) in shown.enumerated() {
      canvas.write(part.text, row: row, in: room)
      canvas.hit(room.row(row), .event(part.event))
      if isFocused && shown.startIndex + row == newest { canvas.buffer.select(room.row(row).columns(0, count: 5)) }
    }
  }
}
