import RaftSession
import TerminalUI

/// Shows the progress of a large `load`. It works on a copy of the run, so cancelling changes nothing.
struct LoadOverlay: TextDialog {
  static let place: String = "a load"
  static let allKeyHints: [KeyHintSpec] = KeyHintSpec.close("cancel")

  /// A load of up to this many requests is over too soon to need a dialog.
  static let instantCountMax: Int = 100
  /// This many events take a few tens of milliseconds.
  private static let eventsPerFrame: Int = 2000

  let shape: DialogShape = .grid(width: 50)
  var cursor = ListCursor()
  let command: Command
  private(set) var run: Run
  private var generator: LoadGenerator
  /// Nil while the load is running.
  private(set) var outcome: Result<PerformResult, CommandFailure>?

  init(_ command: Command, _ plan: LoadPlan, in run: Run) throws(CommandFailure) {
    self.command = command
    self.run = run
    generator = try LoadGenerator(plan, in: run)
  }

  var wakeAfterMilliseconds: Int? { outcome == nil ? 1 : nil }

  mutating func elapse(milliseconds: Int) -> Bool {
    do {
      try generator.advance(&run, eventCountMax: Self.eventsPerFrame)
      if generator.isFinished { outcome = .success(PerformResult(note: generator.summary)) }
    } catch {
      outcome = .failure(error)
    }
    return true
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    [.close: [.close, .inform("Cancelled the load. The run is unchanged.")]]
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let total = generator.plan.requestCount
    let count = StyledText("\(generator.madeCount) of \(total) requests")
    let gauge = Gauge(filled: generator.madeCount * room.width / total, total: room.width)
    return DialogContent(title: "\(command)", header: [.row(count), .row(gauge.text(glyphs: context.ui.glyphs))])
  }
}
