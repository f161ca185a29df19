import RaftTraces
import TerminalUI

/// Lists the runs in a trace file, such as one per test, and shows whether each has a violation or a failed test.
struct TraceRunsOverlay: ListComponent {
  static let place: String = "the list of runs"
  static let allKeyHints: [KeyHintSpec] =
    [KeyHintSpec.rows("select", place: .bar), KeyHintSpec(.choose, label: "open")] + KeyHintSpec.close(openedBy: .branches)

  private let rows: [StyledText]
  var cursor: ListCursor

  init(_ trace: TraceSource) {
    rows = trace.runs.enumerated().map { (number: Int, run: TraceRun) -> StyledText in
      let verdict: StyledText =
        run.violatedRule(at: run.stepCount).map { StyledText("breaks \($0.rawValue)", .error) }
        ?? (run.hasFailed ? StyledText("test failed", .error) : StyledText("no violation", .dim))
      return StyledText("\(number + 1)  " + (run.title ?? run.location(of: 1).file).padded(toColumns: 32, ellipsis: "…") + "  ") + verdict
    }
    cursor = ListCursor(selected: trace.bookmark.branch)
  }

  func count(_ context: RenderContext) -> Int { rows.count }
  func take(_ row: Int, _ context: RenderContext) -> [ScreenAction] { [.line("run \(row + 1)")] }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) { canvas.choice("Runs", rows, cursor, keyHints) }
}
