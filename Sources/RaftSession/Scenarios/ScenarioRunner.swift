/// Runs a scenario. It stops at the first failed expectation, impossible command or unexpected safety violation.
public struct ScenarioRunner: Sendable {
  public let scenario: Scenario
  /// The name to use in errors.
  public let file: String
  public private(set) var run: Run
  /// The log so far: each command after `>`, followed by the lines for its events.
  public private(set) var output: [String] = []
  /// Nil until the scenario ends.
  public private(set) var outcome: ScenarioOutcome?

  private let expectedViolations: Set<String>
  private var next = 0
  private var expectationCount = 0
  private let describe: @Sendable (_ events: ClosedRange<Int>, Run) -> [String]

  /// - Parameter describe: Produces the log lines for a range of events. By default there are none.
  public init(
    scenario: Scenario, file: String, telling describe: @escaping @Sendable (_ events: ClosedRange<Int>, Run) -> [String] = { _, _ in [] }
  ) {
    self.scenario = scenario
    self.file = file
    self.describe = describe
    expectedViolations = scenario.steps.expectedViolations
    run = Run(settings: scenario.settings)
  }

  @discardableResult
  public mutating func runToEnd() -> ScenarioOutcome {
    while true {
      if let outcome = advance() { return outcome }
    }
  }

  /// Runs one step. Returns nil until the scenario ends.
  public mutating func advance() -> ScenarioOutcome? {
    if let outcome { return outcome }
    guard next < scenario.steps.count else {
      outcome = .passed(eventCount: run.cursor, expectationCount: expectationCount)
      return outcome
    }
    let step = scenario.steps[next]
    next += 1
    output.append("> \(step.text)")
    let before = run.cursor
    let failure = perform(step)
    write(from: before + 1)
    return (failure ?? run.reasonToStop(expectedViolations: expectedViolations)).map { fail(step, $0) }
  }

  /// Returns the output so far and clears it, so that a caller can stream a long run.
  public mutating func takeOutput() -> [String] {
    defer { output = [] }
    return output
  }

  private mutating func perform(_ step: Scenario.Step) -> String? {
    do throws(CommandFailure) {
      let result = try run.perform(step.command)
      if step.command.claim != nil { expectationCount += 1 }
      if let note = result.note, result.eventCount == 0 { output.append("  \(note)") }
      return nil
    } catch {
      return error.message
    }
  }

  /// Works in batches, because records that have left the cache are recomputed.
  private mutating func write(from first: Int) {
    var first = first
    while first <= run.cursor {
      let last = min(first + 511, run.cursor)
      output.append(contentsOf: describe(first...last, run).map { "  " + $0 })
      first = last + 1
    }
  }

  private mutating func fail(_ step: Scenario.Step, _ message: String) -> ScenarioOutcome {
    let failed = ScenarioOutcome.failed(ScenarioFailure(file: file, line: step.line, message: message, event: run.cursor))
    outcome = failed
    return failed
  }
}

public enum ScenarioOutcome: Hashable, Sendable {
  /// Every expectation held, and only expected safety properties were broken.
  case passed(eventCount: Int, expectationCount: Int)
  case failed(ScenarioFailure)
}
