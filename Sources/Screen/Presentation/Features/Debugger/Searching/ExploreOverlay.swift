import Runs
import Simulation
import StateSearch
import TerminalUI

/// Searches for a safety violation that is reachable from the current state, and shows the progress and the result.
struct ExploreOverlay: TextDialog {
  static let place = "a search"
  static let allKeyHints = [KeyHintSpec.rows("scroll"), KeyHintSpec(.choose, label: "go there")] + KeyHintSpec.close()

  /// The number of transitions to try per frame, which takes a few tens of milliseconds.
  private static let transitionsPerFrame = 300

  private var search: OnwardSearch
  /// The maximum number of states to visit.
  private var statesMax: Int
  /// The run that the search starts from.
  private let run: Run
  private var isRunning = true
  /// The steps that lead to the safety violation that was found, written as simulation commands.
  private var schedule: [OnwardReport.Counterexample.StepText] = []
  let shape: DialogShape = .text(width: 92)
  let holdsWork: Bool = true
  var cursor = ListCursor()

  init(from run: Run, _ options: ExploreOptions) {
    search = OnwardSearch(from: run, bounds: options.bounds)
    statesMax = options.statesMax
    self.run = run
  }

  var keyHints: [KeyHintSpec] {
    if isRunning { return KeyHintSpec.close("stop") }
    if canContinue { return [KeyHintSpec(.choose, label: "try up to \(statesNext) states")] + KeyHintSpec.close() }
    return schedule.isEmpty ? KeyHintSpec.close() : Self.allKeyHints
  }

  /// Whether the search stopped only because it reached the state limit.
  private var canContinue: Bool {
    !isRunning && search.report.counterexample == nil && !search.report.isExhausted && statesNext > statesMax
  }

  /// The state limit to use if the user continues the search.
  private var statesNext: Int { min(4 * statesMax, ExploreOptions.statesRange.upperBound) }

  var wakeAfterMilliseconds: Int? { isRunning ? 1 : nil }

  mutating func elapse(milliseconds: Int) -> Bool {
    guard isRunning else { return false }
    isRunning = search.search(transitions: Self.transitionsPerFrame, statesMax: statesMax)
    if let found = search.report.counterexample { schedule = found.stepTexts(behind: run) }
    return true
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    if isRunning { return [.close: [.close, .inform("Search stopped after \(search.report.states) states. No violation found.")]] }
    if let found = search.report.counterexample { return [.choose: [.close, .follow(found)]] }
    var continued = self
    continued.statesMax = statesNext
    continued.isRunning = true
    return [.choose: [.close, .open(continued)]]
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    var content = DialogContent(title: "Explore \(context.ui.glyphs.middleDot) from event \(run.cursor)")
    content.body = lines.map { .paragraph($0, hangingIndent: 7) }
    content.body += [.blank, .paragraph(StyledText(Self.rules, .explanation))]
    content.buttons = [(.choose, canContinue ? "Search on" : "Go there")]
    return content
  }

  private static let rules =
    "Messages can arrive at any time, in any order, or never. Nodes can campaign, propose, crash and restart. Acknowledgements and votes "
    + "arrive immediately. Clocks advance only within the search bounds. Existing link cuts, holds and crashes stay in effect."

  private var lines: [StyledText] {
    let report = search.report
    var lines = [verdict, StyledText()]
    lines += schedule.enumerated().map { number, step in
      StyledText("\(number + 1)".padded(toColumns: 4), .dim) + StyledText(step.command, .text, .bold)
        + StyledText(step.followers, .dim)
    }
    if !schedule.isEmpty { lines.append(StyledText()) }
    lines += [
      StyledText(
        "\(report.states) states seen, \(report.frontier) still to expand, depth \(report.depth), \(report.transitions) steps tried", .text),
      StyledText("new states reached by each action: ", .dim)
        + StyledText(report.coverage.isEmpty ? "nothing yet" : report.coverage, .text),
      StyledText("bounds: ", .dim) + StyledText("\(search.bounds), states ≤ \(statesMax)", .text),
    ]
    return lines
  }

  private var verdict: StyledText {
    let report = search.report
    if let found = report.counterexample {
      let steps = found.steps.count == 1 ? "1 step" : "\(found.steps.count) steps"
      return StyledText("Violation after \(steps): \(found.violation.checker): \(found.violation.explanation)", .conflict, .bold)
    }
    if isRunning { return StyledText("Searching for a schedule that violates an invariant.", .text, .bold) }
    if report.isExhausted { return StyledText("Search complete: no schedule within these bounds violates an invariant.", .success, .bold) }
    return StyledText("Search incomplete: no violation in the first \(report.states) states.", .text, .bold)
  }
}
