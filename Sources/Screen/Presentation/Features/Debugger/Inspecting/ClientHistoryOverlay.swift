import ClusterView
import Pictures
import TerminalUI

/// Shows the clients' operations as bars, and which of them cannot be linearized.
struct ClientHistoryOverlay: TextDialog {
  static let place: String = "the client history"
  static let allKeyHints: [KeyHintSpec] =
    [
      KeyHintSpec(.columnLeft, .columnRight, label: "scroll", help: "Scroll through time."), KeyHintSpec.rows("clients", place: .bar),
      KeyHintSpec(.start, .end, label: "ends", help: "Go to the start or the end of the history.", place: .bar),
      KeyHintSpec(.choose, label: "all/highlighted", help: "Show all operations, or only those that cannot be linearized."),
    ] + KeyHintSpec.close(openedBy: .clientHistory)
  static let openingKey = OpeningKey(
    [.character("U")], .clientHistory, .view, "clients", "Show the clients' operations on a timeline."
  ) {
    $0.refusal(of: .clientHistory) ?? screenActions($0)
  }

  private static let heightMin: Int = 10

  private let view: ClientHistoryView
  private var drawing: ClientHistoryDrawing
  private var onlyCulprits: Bool = false
  /// The rightmost visible column of the chart, which determines the horizontal scroll position.
  private var end: Int
  let shape: DialogShape = .grid(width: .max)
  var cursor = ListCursor()

  private static func screenActions(_ context: RenderContext) -> [ScreenAction] {
    if let run = context.source.run { return ClientHistoryJob(run).start() }
    guard let view = context.source.clientHistory, !view.operations.isEmpty else {
      return [.problem("The trace records no client calls.")]
    }
    return [.open(ClientHistoryOverlay(view, time: context.cursor))]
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

  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    let steps: Int = press.count ?? 1
    switch press.action {
    case .columnLeft: end -= 20 * steps
    case .columnRight: end += 20 * steps
    case .start: end = 0
    case .end: end = drawing.width
    case .choose: if drawing.culpritColumns != nil { toggle() }
    default: return nil
    }
    return []
  }

  /// The number of the chart's columns that are in view.
  private func span(in room: Size) -> Int { max(room.width - drawing.gutter, 1) }

  mutating func fit(to room: Size, over screen: () -> CellBuffer, _ context: RenderContext) {
    end = max(min(end, drawing.width), span(in: room))
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let start = end - span(in: room)
    let chart = drawing.lines(from: start, width: room.width, context.ui.glyphs).map { DialogLine.row($0) }
    let hasCulprits = drawing.culpritColumns != nil
    let scope = onlyCulprits ? " The other \(view.operations.count { !$0.isCulprit }) are hidden." : ""
    let verdict = StyledText(view.verdict, hasCulprits ? .error : .text, .bold) + StyledText(scope, .dim)
    let more = (start > 0 ? "← earlier  " : "") + (end < drawing.width ? "later →  " : "")
    var content = DialogContent(title: "Client history", header: [.row(verdict), .blank, chart[0]], body: Array(chart.dropFirst()))
    content.footer = [.row(StyledText(more, .warning) + StyledText("[ is a call, ] a return, ..? no answer", .dim))]
    content.frameHints = keyHints.filter { hasCulprits || $0.actions != [.choose] }
    let fixedRows = content.header.count + content.footer.count
    let height = min(max(chart.count + fixedRows, Self.heightMin), room.height)
    content.height = height
    content.bodyHeight = height - fixedRows
    return content
  }
}
