import Runs
import TerminalUI
import Traces

/// Lists the runs in a trace file, such as one per test, and shows whether each has a violation or a failed test.
struct TraceRunsOverlay: ChoiceList {
  static let place: String = "the list of runs"
  static let allKeyHints = KeyHintSpec.list("open", openedBy: .branches)

  let title: String = "Runs"
  private let runs: [StyledText]
  var cursor: ListCursor

  init(_ trace: TraceSource) {
    runs = trace.runs.enumerated().map { (number: Int, run: TraceRun) -> StyledText in
      let verdict: StyledText =
        run.violatedRule(at: run.stepCount).map { StyledText("breaks \($0.rawValue)", .error) }
        ?? (run.hasFailed ? StyledText("test failed", .error) : StyledText("no violation", .dim))
      return StyledText("\(number + 1)  " + (run.title ?? run.location(of: 1).file).padded(toColumns: 32, ellipsis: "…") + "  ") + verdict
    }
    cursor = ListCursor(selected: trace.bookmark.branch)
  }

  func rows(_ context: RenderContext) -> [ChoiceRow] {
    runs.enumerated().map { ChoiceRow(text: $0.element, actions: [.line("run \($0.offset + 1)")]) }
  }
}
