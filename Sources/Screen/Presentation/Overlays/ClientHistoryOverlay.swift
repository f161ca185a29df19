import ClusterView
import Pictures
import TerminalUI

/// Shows the clients' operations as bars, and which of them cannot be linearized.
struct ClientHistoryOverlay: Component {
  static let place: String = "the client history"
  static let allKeyHints: [KeyHintSpec] =
    [
      KeyHintSpec(.columnLeft, .columnRight, label: "scroll", help: "Scroll through time."), KeyHintSpec.rows("clients", place: .bar),
      KeyHintSpec(.start, .end, label: "ends", help: "Go to the start or the end of the history.", place: .bar),
      KeyHintSpec(.choose, label: "all/highlighted", help: "Show all operations, or only those that cannot be linearized."),
    ] + KeyHintSpec.close(openedBy: .clientHistory)
  static let openingKey: OpeningKey = OpeningKey(
    [.character("U")], .clientHistory, .view, "clients", "Show the clients' operations on a timeline."
  ) {
    $0.refusal(of: .clientHistory) ?? screenActions($0)
  }

  private let view: ClientHistoryView
  private var drawing: ClientHistoryDrawing
  private var onlyCulprits: Bool = false
  /// The rightmost visible column of the chart, which determines the horizontal scroll position.
  private var end: Int
  private var firstRow: Int = 0

  private static func screenActions(_ context: RenderContext) -> [ScreenAction] {
    let isSimulated = context.source.run != nil
    guard let view = context.source.clientHistory, !view.operations.isEmpty else {
      return [.problem(isSimulated ? "No client has proposed or read anything yet." : "The trace records no client calls.")]
    }
    // A simulation's history ends at the current event.
    return [.open(ClientHistoryOverlay(view, time: isSimulated ? .max : context.cursor))]
  }

  init(_ view: ClientHistoryView, time: Int) {
    self.view = view
    drawing = ClientHistoryDrawing(view)
    end = drawing.column(at: time) + 20
    guard let culprits = drawing.culpritColumns else { return }
    end = culprits.upperBound + 4
    if culprits.count > 60 { toggle() }
  }

  private mutating func toggle() {
    onlyCulprits.toggle()
    drawing = ClientHistoryDrawing(view, onlyCulprits: onlyCulprits)
    end = (drawing.culpritColumns?.upperBound ?? 0) + 4
  }

  var takesCounts: Bool { true }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    let steps: Int = press.count ?? 1
    switch press.action {
    case .columnLeft: end -= 20 * steps
    case .columnRight: end += 20 * steps
    case .start: end = 0
    case .end: end = drawing.width
    case .rowDown: firstRow += steps
    case .rowUp: firstRow = max(firstRow - steps, 0)
    case .choose: if drawing.culpritColumns != nil { toggle() }
    default: return press.closing
    }
    return []
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let width: Int = max(rect.width - 4, 1)
    let span: Int = max(width - drawing.gutter, 1)
    end = max(min(end, drawing.width), span)
    let lines: [StyledText] = drawing.lines(from: end - span, width: width, canvas.glyphs)
    let hasCulprits: Bool = drawing.culpritColumns != nil
    let hints: [KeyHintSpec] = keyHints.filter { hasCulprits || $0.actions != [.choose] }
    let room: Rect = canvas.box("Client history", hints, width: rect.width, height: min(max(lines.count + 6, 12), rect.height - 2))
    let scope: String = onlyCulprits ? " The other \(view.operations.count { !$0.isCulprit }) are hidden." : ""
    canvas.write(StyledText(view.verdict, hasCulprits ? .error : .text, .bold) + StyledText(scope, .dim), row: 0, in: room)
    canvas.write(lines[0], row: 2, in: room)
    let rows: Rect = room.rows(3, count: max(room.height - 4, 0))
    firstRow = min(firstRow, max(lines.count - 1 - rows.height, 0))
    for (row, line) in lines.dropFirst(1 + firstRow).enumerated() { canvas.write(line, row: row, in: rows) }
    canvas.drawMore(first: firstRow, count: lines.count - 1, beside: rows)
    let more: String = (end > span ? "← earlier  " : "") + (end < drawing.width ? "later →  " : "")
    canvas.write(StyledText(more, .warning) + StyledText("[ is a call, ] a return, ..? no answer", .dim), row: room.height - 1, in: room)
  }
}
