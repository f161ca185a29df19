import ClusterViewBuilder
import Explanations
import Runs

/// What the screen shows: a simulation, which changes in place, or a read-only source.
///
/// It is not an enum, because changing the payload of a case would copy the run.
struct ScreenContent: Sendable {
  var simulation: SimulationState?
  private(set) var readOnly: (any EventSource)?

  init(_ source: any EventSource, keys: KeyMap) {
    if let run = source.run { simulation = SimulationState(run: run, keys: keys) } else { readOnly = source }
  }

  /// - Parameter history: The recent messages of a live cluster, which apply only at its latest event.
  func source(names: MessageNames, liveHistory history: MessageHistory?) -> any EventSource {
    if let run = simulation?.run { return SimulationSource(run.using(names), history: run.isAtLiveHead ? history : nil) }
    guard let readOnly else { preconditionFailure("the initializer sets one of the two") }
    return readOnly
  }
}
