import RaftSearch
import RaftSession
import RaftSimulation
import TerminalUI

/// Searches for a safety violation that is reachable from the current state, and shows the progress and the result.
struct ExploreOverlay: Component {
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
  private var scrolling = Scrolling()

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

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if scrolling.handle(press.action) { return [] }
    if press.action == .choose, canContinue {
      statesMax = statesNext
      isRunning = true
      return []
    }
    if press.action == .choose { return search.report.counterexample.map { [.close, .follow($0)] } }
    guard press.action == .close else { return nil }
    if !isRunning { return [.close] }
    let text = "Search stopped after \(search.report.states) states. No violation found."
    return [.close, .showNotice(Notice(text: text, kind: .information))]
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let width = min(92, rect.width)
    var lines = self.lines.flatMap { line in
      line.isEmpty ? [line] : canvas.glyphs.show(line).wrapped(toColumns: width - 4, hangingIndent: 7)
    }
    lines += [StyledText()] + StyledText(Self.rules, .explanation).wrapped(toColumns: width - 4)
    canvas.text("Explore \(canvas.glyphs.middleDot) from event \(run.cursor)", lines, from: &scrolling.line, width: width, keyHints)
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
