import Explanations
import Narration
import Runs
import Simulation
import TextFormats

extension SimulationState {
  /// Compares two events on this branch, or this branch with another one given by number or name.
  func compare(_ words: String) -> [ScreenAction] {
    let parts = words.split(separator: " ").map(String.init)
    if parts.count == 2, let one = Int(clampingText: parts[0]), let other = Int(clampingText: parts[1]) {
      let events = 0...run.eventCount
      guard events.contains(one), events.contains(other) else { return [.problem("This branch has events 0 to \(run.eventCount).")] }
      return show(run.compare(one, other))
    }
    guard let branch = run.branches.last(where: { $0.name == words || "\($0.id)" == words }) else {
      return [.problem("No branch named \"\(words)\". Branches: \(run.branches.map { $0.name }.joined(separator: ", "))")]
    }
    return compare(branch: branch.id)
  }

  func compare(branch: Branch.ID) -> [ScreenAction] {
    run.compare(branch: branch).map(show) ?? [.problem("There is only one branch. Go back and act to start another.")]
  }

  private func show(_ comparison: Comparison) -> [ScreenAction] { [.open(ComparisonOverlay(comparison: comparison)), .clearNotice] }
}
