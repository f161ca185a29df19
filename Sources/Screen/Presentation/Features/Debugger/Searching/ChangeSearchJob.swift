import ClusterViewBuilder
import Raft
import Runs
import Traces

/// Searches for the next change of a node's field.
struct ChangeSearchJob: Job {
  private static let eventsPerPiece: Int = 500

  let name: String = "search"
  private let watch: Watch
  private let eventCount: Int
  private var search: ChangeSearch

  /// Goes to the change at once if it is near, and otherwise opens the dialog.
  static func start(_ watch: Watch, in source: any EventSource) -> [ScreenAction] {
    if let run = source.run, let field = NodeField(rawValue: watch.field) {
      let search = ChangeSearch(for: field, at: watch.node, in: run, isForward: watch.isForward)
      return ChangeSearchJob(watch: watch, eventCount: run.eventCount, search: search).start()
    }
    let trace = (source as? TraceSource)?.trace
    guard let event = trace?.change(of: watch.field, at: watch.node, from: source.bookmark.event, isForward: watch.isForward) else {
      return [.inform(watch.noChangeText)]
    }
    return [.seek(event), .showNewest, .inform(watch.changeText(at: event))]
  }

  mutating func advance() -> [ScreenAction]? {
    search.advance(eventCountMax: Self.eventsPerPiece)
    return switch search.outcome {
    case nil: nil
    case .change(let event)?: [.reach(event), .inform(watch.changeText(at: event))]
    case .violation(let event)?: [.reach(event)]
    case .unchanged? where search.lastEvent > eventCount:
      [.inform("\(watch.subject) stays the same, even if \(ChangeSearch.simulatedCountMax) more events are simulated.")]
    case .unchanged?: [.inform(watch.noChangeText)]
    }
  }

  var progressText: String {
    let simulated = "simulated \(search.event - eventCount) of at most \(ChangeSearch.simulatedCountMax) events"
    let progress = search.event > eventCount ? simulated : "at event \(search.event) of \(eventCount)"
    return "Watching \(watch.subject): \(progress)"
  }
}
