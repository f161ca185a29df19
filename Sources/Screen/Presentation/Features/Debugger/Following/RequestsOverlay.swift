import ClusterView
import ClusterViewBuilder
import Pictures
import Runs
import Simulation
import TerminalUI

/// Lets the user pick a request to follow. It opens on the slowest.
struct RequestsOverlay: ChoiceList {
  static let place: String = "the list of requests"
  static let allKeyHints = KeyHintSpec.list("follow", openedBy: .follow)
  static let openingKey = OpeningKey(
    [.character("*")], .follow, .view, "follow", "Follow a value or another request, such as the slowest, and see what it waited for."
  ) { context, run in
    if run.settings.isRecorded { return [.problem("Recordings do not say which entry belongs to which request.")] }
    if run.requestCount == 0 {
      return [.problem("There is no request to follow yet. Press \(context.keys.name(of: .propose)) to propose a value.")]
    }
    return run.requestCount == 1 ? ScreenAction.following(row: 0, in: run) : [.pause, .open(RequestsOverlay(run))]
  }
  /// Fits the smallest screen.
  private static let rowCountMax: Int = 18
  private static let labelWidth: Int = 13
  private static let noteWidth: Int = 36

  let title: String
  var cursor = ListCursor()
  private let choices: [ChoiceRow]

  private init(_ run: Run) {
    let positions = run.slowestRequests(countMax: Self.rowCountMax)
    let results = positions.flatMap { run.results($0..<$0 + 1) }
    let slowest = results.firstIndex { $0.isAnswered }
    title = positions.count < run.requestCount ? "The slowest of \(run.requestCount) requests" : "Requests"
    choices = results.enumerated().map { row, result in
      var text = StyledText((result.label + " ").padded(toColumns: Self.labelWidth), .text, .bold)
      text.append("\(result.place) \(result.timeText.padded(toColumns: 8, .right))  \(result.word.padded(toColumns: 11))")
      let reason = result.reasons.first { $0.columns <= Self.noteWidth } ?? ""
      return ChoiceRow(text: text, note: reason, actions: ScreenAction.following(row: positions[row], in: run))
    }
    cursor.selected = slowest ?? 0
  }

  func rows(_ context: RenderContext) -> [ChoiceRow] { choices }
  func isChosenByClick(_ row: Int) -> Bool { true }
}
