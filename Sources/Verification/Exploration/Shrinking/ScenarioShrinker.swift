import Raft
import Runs
import Simulation

/// Minimizes a scenario that violates a safety property by removing lines.
///
/// Lines identify messages by content, so most keep their meaning when other lines are removed. A line that can no longer run is skipped
/// and omitted from the result.
package struct ScenarioShrinker: Sendable {
  private let scenario: Scenario
  private let checker: String
  private let openingCount: Int
  private let toleratesOtherViolations: Bool

  /// Creates a shrinker for a scenario that fails the named checker.
  ///
  /// - Parameters:
  ///   - openingCount: The number of leading lines to keep even if they are not needed.
  ///   - toleratesOtherViolations: Whether to tolerate earlier violations of other properties.
  package init(scenario: Scenario, checker: String, keeping openingCount: Int = 0, toleratesOtherViolations: Bool = false) {
    self.toleratesOtherViolations = toleratesOtherViolations
    self.scenario = scenario
    self.checker = checker
    self.openingCount = openingCount
  }

  /// Returns the shortest scenario found. It ends with an `expect violation` line.
  package func shrunk() -> Scenario {
    guard let steps = violatingSteps(of: scenario.steps) else { return scenario }
    var search = DeltaDebugger(steps, keeping: openingCount)
    while let candidate = search.candidate { search.finishTrial(keeping: violatingSteps(of: candidate)) }
    return withExpectedViolations(search.elements)
  }

  /// Runs `steps` until the checker reports a violation, and returns the steps that produced an event. Returns nil if the checker reports
  /// no violation.
  private func violatingSteps(of steps: [Scenario.Step]) -> [Scenario.Step]? {
    var settings = scenario.settings
    settings.recordsDecisions = false
    var run = Run(settings: settings)
    var kept: [Scenario.Step] = []
    for step in steps {
      if step.command.expectation != nil { continue }
      guard let result = try? run.perform(step.command), result.eventCount > 0 else { continue }
      kept.append(step)
      if run.cluster.violations.isEmpty { continue }
      if run.cluster.violations.contains(where: { $0.checker == checker }) { return kept }
      if !toleratesOtherViolations { return nil }
    }
    return nil
  }

  private func withExpectedViolations(_ steps: [Scenario.Step]) -> Scenario {
    var run = Run(settings: scenario.settings)
    for step in steps { _ = try? run.perform(step.command) }
    var checkers: [String] = []
    for violation in run.cluster.violations where !checkers.contains(violation.checker) { checkers.append(violation.checker) }
    var result = scenario
    result.steps = steps
    // Round-trip through text, so that the result is exactly what a saved file would contain.
    let claims = checkers.map { "expect violation \($0)\n" }.joined()
    return (try? Scenario.parse(result.text + claims, file: "shrunk", rules: .current)) ?? scenario
  }
}
