import ClusterView
import Raft
import RaftSimulation
import RaftTraces
import TerminalUI

/// Lists the events and their reasons, newest last. Below the list, shows the protocol rule that explains the newest event.
struct EventsPane: Component, Hashable {
  static let place = "the Events pane"
  static let observedAspects: RenderContext.Aspects = []
  static let allKeyHints = [KeyHintSpec.rows("events", place: .help).listedInKeyTable]

  /// How many events the list is scrolled back.
  private var back = 0

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    let steps = press.count ?? 1
    switch press.action {
    case .rowDown: back -= steps
    case .rowUp: back += steps
    default: return nil
    }
    back = min(max(back, 0), max(context.cursor - 1, 0))
    return []
  }

  mutating func showNewest() { back = 0 }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let room = canvas.panel(.events, StyledText("Events", .title, .bold), isFocused: context.isFocused, in: rect)
    guard room.height > 0 else { return }
    if let trace = context.trace { return draw(lines(of: trace, count: room.height), isFocused: context.isFocused, in: room, on: &canvas) }
    let text = EventText(
      run: context.run, event: max(context.run.cursor - back, 0), title: context.title, keys: context.keys, glyphs: canvas.glyphs)
    let hasRule = context.layout?.kind != .compact && room.height >= 6
    let citation = hasRule ? text.citationLines(width: room.width, linesMax: room.height < 9 ? 1 : 2) : []
    let listRoom = room.rows(0, count: room.height - (citation.isEmpty ? 0 : citation.count + 1))
    drawLines(text, in: listRoom, on: &canvas, context)
    for (position, line) in citation.enumerated() { canvas.write(line, row: room.height - citation.count + position, in: room) }
  }

  private func drawLines(_ text: EventText, in room: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let live = back == 0 ? context.liveLines?.suffix(room.height) : nil
    let lines = live.map { Array($0) } ?? context.run.lines(endingAt: text.event, countMax: room.height)
    if lines.isEmpty {
      for (row, line) in text.startLines(width: room.width).enumerated() { canvas.write(line, row: row, in: room) }
      return
    }
    draw(lines.map { ($0.event, text.text(of: $0)) }, isFocused: context.isFocused, in: room, on: &canvas)
  }

  private func lines(of trace: RenderContext.Trace, count: Int) -> [(event: Int, text: StyledText)] {
    let last: Int = trace.step - back
    let nameWidth: Int = trace.view.nodes.map { $0.name.columns }.max() ?? 0
    return stride(from: max(last - count + 1, 1), through: last, by: 1).map { (step: Int) -> (Int, StyledText) in
      let line: TraceEventLine = trace.run.line(of: step)
      var text: StyledText = StyledText("\(step) ".padded(toColumns: max(7, "\(last) ".count)), .dim)
      text.append((line.node.map(trace.view.name) ?? "").padded(toColumns: max(nameWidth + 1, 4)), .text, .bold)
      text.append(line.text, line.tone.role)
      return (step, text)
    }
  }

  private func draw(_ lines: [(event: Int, text: StyledText)], isFocused: Bool, in room: Rect, on canvas: inout Canvas) {
    // Wrap instead of truncating, because the reason is at the end of each sentence. Keep the newest lines visible.
    let parts = lines.flatMap { line in
      canvas.glyphs.show(line.text).wrapped(toColumns: max(room.width, 1), hangingIndent: EventText.indent).enumerated().map {
        (event: line.event, isFirst: $0.offset == 0, text: $0.element)
      }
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
