import ClusterView
import ClusterViewBuilder
import Runs

/// Replays a run up to its cursor, and then shows what its clients did.
struct ClientHistoryJob: Job {
  private static let eventsPerPiece: Int = 1000

  let name: String = "search"
  private let lastEvent: Int
  private var replay: Run
  private var calls: SimulatedCalls

  init(_ run: Run) {
    lastEvent = run.cursor
    replay = run
    replay.seek(to: 0)
    calls = SimulatedCalls(start: replay.cluster)
  }

  var progressText: String { "Finding the clients' operations: \(replay.cursor) of \(lastEvent) events" }

  mutating func advance() -> [ScreenAction]? {
    for _ in 0..<min(Self.eventsPerPiece, lastEvent - replay.cursor) { calls.add(replay.stepForward(), replay.cluster) }
    guard replay.cursor == lastEvent else { return nil }
    let view = calls.view
    if view.operations.isEmpty { return [.problem("No client has proposed or read anything yet.")] }
    return [.open(ClientHistoryOverlay(view, time: .max))]
  }
}
