import Exploration
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("Scenarios that break a rule, read as schedules")
struct ScheduleReaderTests {
  private static let names = BuiltInScenario.all.filter { $0.group == .breakIt }.map(\.name)
  /// The scenarios whose violation cannot be reproduced by a sequence of `MacroStep`s. Some depend on membership, reads, content IDs, ties or
  /// settings. In the others, the simulation detects the violation earlier than the model checker would, because the simulation checks more
  /// properties and inspects every message.
  private static let beyond = [
    "break-m2", "break-m4", "break-m6", "break-m12",
    "break-m3", "break-m10", "break-m15", "break-m18", "break-m19", "break-m20", "break-m21", "break-m22c", "break-m23", "break-m24",
    "break-m25", "break-m26", "break-m26-fast", "break-m26-two-lives",
    "break-fast-despite-inherited-conf-change", "break-former-slot-content-wins", "break-older-writes-count-by-index",
    "break-repeated-grant-without-hints", "break-election-shares-fast-commit",
    "break-acknowledgement-before-durable", "break-commit-by-union", "break-inherited-conf-changes-forgotten", "break-logs-not-compared",
    "break-older-terms-committed-by-count", "break-reads-unconfirmed", "break-vote-forgotten",
  ]

  @Test(
    "Each scenario converts to a schedule with the same violation, or the violating line is reported", arguments: Sample.take(10, of: names)
  )
  func read(name: String) throws {
    let scenario = try #require(BuiltInScenario.named(name)).scenario()
    let mutants = scenario.settings.mutants
    let bounds = ExplorationBounds(nodeCount: scenario.settings.nodeCount, userIndexMax: 5, indexMax: 7, termMax: 5)
    switch try ScheduleReader.schedule(of: scenario, mutants: mutants, bounds: bounds, file: name) {
    case .steps(let steps):
      #expect(!Self.beyond.contains(name))
      #expect(mutants.allSatisfy { $0.missingSearchFeature() == nil })
      let report = Explorer(bounds: bounds, mutants: mutants, prefix: steps).report
      #expect(report.counterexample?.schedule == steps)
    case .breaks(let line, let violation):
      #expect(Self.beyond.contains(name))
      // The reported line is the first one that causes the violation.
      var run = Run(settings: scenario.settings)
      for step in scenario.steps where step.line < line { try run.perform(step.command) }
      #expect(run.cluster.violations.isEmpty)
      for step in scenario.steps where step.line == line { try run.perform(step.command) }
      #expect(run.cluster.violations.first == violation)
    }
  }

  @Test("A mutant that a search cannot expose is rejected, even if the scenario has no violation")
  func refused() throws {
    let scenario = try Scenario.parse("# Nothing happens\ncluster nodes=3 break=M23\ncampaign 1\nsettle\n", file: "quiet", rules: .current)
    let refusal = #expect(throws: ScheduleReadingError.self) {
      try ScheduleReader.schedule(of: scenario, mutants: scenario.settings.mutants, bounds: .init(), file: "quiet", settingsLine: 2)
    }
    #expect(
      refusal?.description == "quiet:2: M23 needs reads; expected a mutant that a search can expose")
  }
}
