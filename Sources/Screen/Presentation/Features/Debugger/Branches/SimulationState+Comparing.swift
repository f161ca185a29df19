import Explanations
import Narration
import Runs
import Simulation
import StateSearch
import TextFormats

// The commands that open a dialog about the run without changing it.
extension Simulation {
  /// Handles `:explore`, which searches for a safety violation starting from the current state.
  func explore(_ words: String) -> [ScreenAction] {
    let options: ExploreOptions
    do { options = try ExploreOptions(words: words) } catch { return [.problem("explore \(error.text)")] }
    if let broken = run.cluster.violations.first {
      return [.problem("\(broken.checker) was already violated at event \(broken.event). Run :goto \(max(broken.event - 1, 0)) first.")]
    }
    return [.pause, .pauseAutoplay, .open(ExploreOverlay(from: run, options))]
  }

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

  /// Copies and shows a link to `address`, or without one a command line, that reproduces the current state.
  ///
  /// - Parameter solvedToken: The token to share instead, if the user has just solved an exercise.
  func share(solvedToken: String?, address: String?, linkEnding: String) -> [ScreenAction] {
    do {
      let token: String = if let solvedToken { solvedToken } else { try ShareToken(run).text }
      let line = address.map { "\($0)#\(token)\(linkEnding)" } ?? "fastraft \(token)"
      return [.ask(.copy(line)), .open(ShareOverlay(line: line, isLink: address != nil, isSolution: solvedToken != nil))]
    } catch {
      return [.problem("\(error)")]
    }
  }
}
