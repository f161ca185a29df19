import ClusterViewBuilder
import Raft
import RaftSession
import RaftTraces
import TerminalUI

/// Shows the progress of a long search for a field's change. Cancelling leaves the run as it was.
struct ChangeSearchOverlay: TextDialog {
  static let place: String = "the search for a change"
  static let allKeyHints: [KeyHintSpec] = KeyHintSpec.close("cancel")
  /// This many events take a few tens of milliseconds.
  private static let eventsPerFrame: Int = 2000

  let shape: DialogShape = .prompt(width: .max)
  var cursor = ListCursor()
  private let watch: Watch
  private let eventCount: Int
  private var search: ChangeSearch

  /// Goes to the change at once if it is near, and otherwise opens the dialog.
  static func start(_ watch: Watch, in source: any EventSource) -> [ScreenAction] {
    if let run = source.run, let field = NodeField(rawValue: watch.field) {
      let search = ChangeSearch(for: field, at: watch.node, in: run, isForward: watch.isForward)
      var dialog = ChangeSearchOverlay(watch: watch, eventCount: run.eventCount, search: search)
      _ = dialog.elapse(milliseconds: 0)
      return dialog.result ?? [.open(dialog)]
    }
    let trace = (source as? TraceSource)?.trace
    guard let event = trace?.change(of: watch.field, at: watch.node, from: source.bookmark.event, isForward: watch.isForward) else {
      return [.inform(watch.noChangeText)]
    }
    return [.seek(event), .showNewest, .inform(watch.changeText(at: event))]
  }

  var wakeAfterMilliseconds: Int? { search.outcome == nil ? 1 : nil }

  mutating func elapse(milliseconds: Int) -> Bool {
    search.advance(eventCountMax: Self.eventsPerFrame)
    return true
  }

  var result: [ScreenAction]? {
    switch search.outcome {
    case nil: nil
    case .change(let event)?: [.reach(event), .inform(watch.changeText(at: event))]
    case .violation(let event)?: [.reach(event)]
    case .unchanged? where search.lastEvent > eventCount:
      [.inform("\(watch.subject) stays the same, even if \(ChangeSearch.simulatedCountMax) more events are simulated.")]
    case .unchanged?: [.inform(watch.noChangeText)]
    }
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    [.close: [.close, .inform("Cancelled the search. The run is unchanged.")]]
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let simulated = "simulated \(search.event - eventCount) of at most \(ChangeSearch.simulatedCountMax) events"
    let progress = search.event > eventCount ? simulated : "at event \(search.event) of \(eventCount)"
    return DialogContent(footer: [.row(StyledText(" Watching \(watch.subject): \(progress)", .explanation))])
  }
}
