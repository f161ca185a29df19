import RaftTraces
import TerminalUI

/// Lists the runs of a trace, such as one per test, with the verdict on each.
struct TraceRunsOverlay: ListComponent {
  static let place: String = "the list of runs"
  static let allOffers: [KeyOffer] =
    [KeyOffer.rows("select", place: .bar), KeyOffer(.choose, label: "open")] + KeyOffer.close(opener: .branches)

  private let rows: [StyledText]
  var cursor: ListCursor

  init(_ runs: [TraceRun], selected: Int) {
    rows = runs.enumerated().map { (number: Int, run: TraceRun) -> StyledText in
      let verdict: StyledText =
        run.firstViolation.map { StyledText("breaks \($0.rule.rawValue)", .error) } ?? StyledText("no violation", .dim)
      return StyledText("\(number + 1)  " + (run.title ?? run.location(of: 1).file).padded(toColumns: 32, ellipsis: "…") + "  ") + verdict
    }
    cursor = ListCursor(selected: selected)
  }

  func count(_ scene: Scene) -> Int { rows.count }
  func take(_ row: Int, _ scene: Scene) -> [Order] { [.line("run \(row + 1)")] }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) { canvas.choice("Runs", rows, cursor, offers) }
}
