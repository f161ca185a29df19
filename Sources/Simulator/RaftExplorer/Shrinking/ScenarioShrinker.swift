import RaftSession
import RaftSimulation

/// Minimizes a scenario that violates a safety property by removing lines. This is delta debugging (Zeller and Hildebrandt, "Simplifying
/// and Isolating Failure-Inducing Input", 2002).
///
/// Lines identify messages by content, so most keep their meaning when other lines are removed. A line that can no longer run is skipped
/// and omitted from the result.
public struct ScenarioShrinker: Sendable {
  private let scenario: Scenario
  private let checker: String
  private let openingCount: Int
  private let toleratesOtherViolations: Bool

  /// Creates a shrinker for a scenario that fails the named checker.
  ///
  /// - Parameters:
  ///   - openingCount: The number of leading lines to keep even if they are not needed.
  ///   - toleratesOtherViolations: Whether to tolerate earlier violations of other properties.
  public init(scenario: Scenario, checker: String, keeping openingCount: Int = 0, toleratesOtherViolations: Bool = false) {
    self.toleratesOtherViolations = toleratesOtherViolations
    self.scenario = scenario
    self.checker = checker
    self.openingCount = openingCount
  }

  /// Returns the shortest scenario found. It ends with an `expect violation` line.
  public func shrunk() -> Scenario {
    guard var steps = violatingSteps(of: scenario.steps) else { return scenario }
    var size = max(steps.count / 2, 1)
    while true {
      let before = steps.count
      steps = shrink(steps, by: size)
      if size > 1 { size = max(size / 2, 1) } else if steps.count == before { break }
    }
    return withExpectedViolations(steps)
  }

  /// Tries removing each chunk of `size` lines, from last to first, and keeps the removals that preserve the violation.
  private func shrink(_ whole: [Scenario.Step], by size: Int) -> [Scenario.Step] {
    var steps = whole
    var end = steps.count
    while end > openingCount {
      let start = max(end - size, openingCount)
      var shorter = steps
      shorter.removeSubrange(start..<end)
      if let kept = violatingSteps(of: shorter) { steps = kept }
      end = min(start, steps.count)
    }
    return steps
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
    return (try? Scenario.parse(result.text + claims, file: "shrunk")) ?? scenario
  }
}
