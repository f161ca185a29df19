import RaftSession

extension ScenarioRunner {
  public init(explaining scenario: Scenario, file: String) {
    self.init(scenario: scenario, file: file) { events, run in run.lines(of: events).map(\.plainText) }
  }
}
