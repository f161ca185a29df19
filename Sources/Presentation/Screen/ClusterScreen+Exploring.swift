import RaftExplanation
import RaftSession
import RaftSimulation
import RaftVerification
import TextFormats

extension ClusterScreen {
  /// Handles `:explore`, which searches for a safety violation starting from the current state.
  mutating func explore(_ words: String) {
    let options: ExploreOptions
    do { options = try ExploreOptions(words: words) } catch {
      problem("explore \(error.text)")
      return
    }
    if let broken = run.cluster.violations.first {
      problem("\(broken.checker) was already violated at event \(broken.event). Run :goto \(max(broken.event - 1, 0)) first.")
      return
    }
    playback.play.isPlaying = false
    if playback.autoplay.isOn { playback.autoplay.isPaused = true }
    open(ExploreOverlay(from: run, options))
  }

  /// Replays a counterexample up to the violation.
  mutating func follow(_ found: OnwardReport.Counterexample) {
    let leavesFuture = !run.isAtHead
    for input in found.inputs { run.apply(input) }
    autosave.unsavedCount += 1
    bookmarks.undone = []
    showNewest()
    let branch = leavesFuture ? "   started a new branch (\(keyName(of: .branches)) lists all branches)" : ""
    notice = Notice(text: "Violated: \(found.violation.checker): \(found.violation.explanation)" + branch, kind: .problem)
  }

  /// Goes to the first event that violated an invariant and explains it.
  public mutating func explainViolation() {
    guard let event = run.cluster.violations.first?.event else { return }
    perform([.seek(event)])
    perform(WhyOverlay.open(at: event, run, keyMap))
  }

  /// Compares two events on this branch, or this branch with another one given by number or name.
  ///
  /// - Returns: Whether the arguments could be parsed.
  mutating func compare(_ words: String) -> Bool {
    let parts = words.split(separator: " ").map(String.init)
    if parts.count == 2, let one = Int(clampingText: parts[0]), let other = Int(clampingText: parts[1]) {
      guard (0...run.eventCount).contains(one), (0...run.eventCount).contains(other) else {
        problem("This branch has events 0 to \(run.eventCount).")
        return true
      }
      show(run.compare(one, other))
      return true
    }
    guard !words.isEmpty else { return false }
    guard let branch = run.branches.last(where: { $0.name == words || "\($0.id)" == words }) else {
      problem("No branch named \"\(words)\". Branches: \(run.branches.map { $0.name }.joined(separator: ", "))")
      return true
    }
    compare(branch: branch.id)
    return true
  }

  /// Shows how another branch differs from this one.
  mutating func compare(branch: Branch.ID) {
    if let comparison = run.compare(branch: branch) { show(comparison) }
  }

  private mutating func show(_ comparison: StateComparison) {
    open(ComparisonOverlay(comparison))
    notice = nil
  }

  /// Runs the commands that the "why not" dialog advised. On a live cluster, they start a simulated branch.
  mutating func follow(_ advice: WhyNot.Advice) {
    for input in advice.inputs { run.apply(input) }
    autosave.unsavedCount += 1
    notice = Notice(text: advice.commands.map { ":" + $0 }.joined(separator: "  "), kind: .command)
    revalidateSelection()
  }
}
