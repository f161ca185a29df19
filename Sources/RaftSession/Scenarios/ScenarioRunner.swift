/// Carries a scenario out, line by line, and stops at the first claim that does not hold, the first command that is impossible, and the
/// first broken safety property that the scenario does not announce.
public struct ScenarioRunner: Sendable {
  /// The scenario.
  public let scenario: Scenario
  /// The file, as errors name it.
  public let file: String
  /// The run so far.
  public private(set) var run: Run
  /// The event log as plain text: each command behind a `>`, then what is told of the events that it made.
  public private(set) var output: [String] = []
  /// How it ended, once it has.
  public private(set) var outcome: ScenarioOutcome?

  private let expectedViolations: Set<String>
  private var next = 0
  private var expectationCount = 0
  private let tell: @Sendable (_ events: ClosedRange<Int>, Run) -> [String]

  /// Prepares a scenario.
  ///
  /// - Parameter tell: what the output says of some events, as lines; nothing by default.
  public init(
    scenario: Scenario, file: String, telling tell: @escaping @Sendable (_ events: ClosedRange<Int>, Run) -> [String] = { _, _ in [] }
  ) {
    self.scenario = scenario
    self.file = file
    self.tell = tell
    expectedViolations = scenario.steps.expectedViolations
    run = Run(settings: scenario.settings)
  }

  /// Goes to the end.
  @discardableResult
  public mutating func runToEnd() -> ScenarioOutcome {
    while true {
      if let outcome = advance() { return outcome }
    }
  }

  /// Carries out one line; nil while more are left.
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

  /// Many at a time, since old events are computed again.
  private mutating func write(from first: Int) {
    var first = first
    while first <= run.cursor {
      let last = min(first + 511, run.cursor)
      output.append(contentsOf: tell(first...last, run).map { "  " + $0 })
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
