import Runs
import Simulation
import StateSearch

extension ScreenVerb {
  static let explore = ScreenVerb(
    usage: "explore \(explorationBounds.joined(separator: " "))", help: "Search from this state for a schedule that violates an invariant."
  ) { screen, words in
    screen.inSimulation { $0.explore(words) }
    return true
  }.completing { $0.finished(by: ExploreOptions.settings.map { ("\($0.name)=", $0.help) }) }

  private static let explorationBounds = (OnwardBounds.Setting.allCases.map { $0.rawValue } + ["states"]).map { "[\($0)=N]" }
}

extension SimulationState {
  /// Handles `:explore`, which searches for a safety violation starting from the current state.
  fileprivate func explore(_ words: String) -> [ScreenAction] {
    let options: ExploreOptions
    do { options = try ExploreOptions(words: words) } catch { return [.problem("explore \(error.text)")] }
    if let broken = run.cluster.violations.first {
      return [.problem("\(broken.checker) was already violated at event \(broken.event). Run :goto \(max(broken.event - 1, 0)) first.")]
    }
    return [.pause, .pauseAutoplay, .open(ExploreOverlay(from: run, options))]
  }
}
