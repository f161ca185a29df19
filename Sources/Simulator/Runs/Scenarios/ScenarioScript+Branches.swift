import Raft
import Simulation

// How a script relates to the branches of its run.
extension ScenarioScript {
  /// How many first events of the run's current branch are the script's.
  package func eventCount(sharedWith run: Run) -> Int { min(end.event, run.eventCount(sharedWith: end.branch)) }

  /// Whether the cursor is on an event that the script does not have.
  package func isLeft(by run: Run) -> Bool { run.settings != settings || run.cursor > eventCount(sharedWith: run) }

  /// Whether the current branch has the events of every line.
  func isContinued(by run: Run) -> Bool { run.settings == settings && eventCount(sharedWith: run) >= eventCount }

  /// Whether an event of the current branch was made by the line that failed.
  func isOfFailure(_ event: Int, in run: Run) -> Bool {
    guard let failure else { return false }
    return event <= min(failure.event, run.eventCountFromMain)
  }

  /// Gains what the user has done after the last line.
  package mutating func follow(_ run: Run) {
    if isContinued(by: run) && isLeft(by: run) && !isOfFailure(run.cursor, in: run) { end = run.bookmark }
  }

  /// Loses what the user had done after the cursor, unless it has lines.
  package mutating func endAtCursor(of run: Run) {
    if run.cursor >= eventCount && !isLeft(by: run) { end = run.bookmark }
  }

  /// Takes the script of a runner, and gives the run a branch with its events. The cursor is left at their end.
  mutating func adopt(_ runner: ScenarioRunner, in run: inout Run) {
    guard var script = runner.script else { preconditionFailure("the scenario is still running") }
    let inputs = Array(runner.run.branches[0].inputs.prefix(script.eventCount))
    run.checkout(end.branch, at: 0)
    if run.settings == script.settings {
      run.seek(to: inputs.indices.first { inputs[$0] != run.input(of: $0 + 1) } ?? inputs.count)
      if run.cursor < inputs.count || !run.isAtHead { run.fork() }
    } else {
      run.startAfresh(with: script.settings)
    }
    for input in inputs[run.cursor...] { run.apply(input) }
    script.end = run.bookmark
    self = script
  }

  /// Whether a runner has made the events of this script's lines, and no others.
  func hasSameEvents(as runner: ScenarioRunner, in run: Run) -> Bool {
    guard runner.script?.eventCount == eventCount, runner.scenario.settings == settings else { return false }
    return (0..<eventCount).allSatisfy { runner.run.input(of: $0 + 1) == run.journal.input(of: $0 + 1, on: end.branch) }
  }

  /// Runs the text of a script that was stored with a run. If it makes other events now, the run gets a branch for them.
  ///
  /// - Parameter isRepetition: Whether it is the second part of a talk about a rule.
  package init?(restoring source: String, file: String, end: Bookmark, isRepetition: Bool, in run: inout Run) {
    guard run.branches.indices.contains(end.branch), var scenario = try? Scenario.parse(source, file: file, rules: .ofUnmarkedFiles) else {
      return nil
    }
    scenario.scriptLines.hasRuleOn = isRepetition
    var runner = ScenarioRunner(scenario: scenario, file: file)
    runner.runToEnd()
    guard let script = runner.script else { return nil }
    self = script
    self.end = Bookmark(branch: end.branch, event: max(min(end.event, run.branches[end.branch].eventCount), eventCount))
    if run.settings(of: end.branch) == settings && hasSameEvents(as: runner, in: run) { return }
    let cursor = run.bookmark
    adopt(runner, in: &run)
    run.go(to: cursor)
  }
}

extension Run {
  fileprivate func settings(of other: Branch.ID) -> ClusterSettings {
    branches[journal.owner(of: 0, on: other)].ownSettings ?? mainSettings
  }
}
