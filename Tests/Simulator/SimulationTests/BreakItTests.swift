import Runs
import Simulation
import Testing

@Suite("Scenarios that break a rule") struct BreakItTests {
  private static let names = BuiltInScenario.all.filter { $0.group == .breakIt }.map(\.name)

  /// Returns whether `name` is one of the mutant's scenarios. A mutant can have several, such as `break-m26` and `break-m26-fast`.
  private static func isNamed(_ name: String, after mutant: Mutant) -> Bool {
    let first = mutant.scenarioName
    return name == first || (name.hasPrefix(first + "-") && !Mutant.all.contains { $0.scenarioName == name })
  }

  @Test("Each numbered unsafe mutant has at least one scenario named after it")
  func completeness() {
    let breaking = Mutant.all.filter { $0.verdict == .unsafe }
    for mutant in breaking where mutant.number != nil { #expect(Self.names.contains(mutant.scenarioName), "\(mutant.name)") }
    for name in Self.names { #expect(breaking.contains { Self.isNamed(name, after: $0) }, "\(name)") }
  }

  @Test("With its rule disabled, the scenario shows the expected violation", arguments: names)
  func breaks(name: String) throws {
    let scenario = try #require(BuiltInScenario.named(name)).scenario()
    #expect(scenario.settings.mutants.count == 1 && scenario.settings.mutants.allSatisfy { Self.isNamed(name, after: $0) })
    guard case .violation? = try #require(scenario.steps.last).command.expectation else {
      Issue.record("the last line claims no violation")
      return
    }
    var runner = ScenarioRunner(explaining: scenario, file: name)
    guard case .passed = runner.runToEnd() else {
      Issue.record("\(runner.output.suffix(5).joined(separator: "\n"))\n\(String(describing: runner.outcome))")
      return
    }
  }

  @Test("With all rules enabled, the same schedule is safe and the cluster makes progress", arguments: names)
  func isHarmless(name: String) throws {
    let scenario = try #require(BuiltInScenario.named(name)).scenario()
    var settings = scenario.settings
    settings.mutants = []
    var run = Run(settings: settings)
    // With the rule enabled again, some commands fail and are skipped. For example, a command may deliver a message from a node that now
    // does not win its election.
    let orders = scenario.steps.filter { $0.command.expectation == nil }
    let impossible = orders.filter { (try? run.perform($0.command)) == nil }
    // At most a third of the commands may fail, except in the scenarios of mutant M26. In those, restoring rule R18 delays the first vote
    // request, so later commands refer to messages that were never sent. See `VoteRequestTests`.
    #expect(name.hasPrefix("break-m26") || impossible.count * 3 <= orders.count, "\(impossible.map(\.text))")
    #expect(run.cluster.violations.isEmpty)
    let committed = run.cluster.commits.records.map { ($0.index, $0.tag) }
    let claim = try #require(scenario.steps.last).command
    #expect(throws: CommandFailure.self) { try run.perform(claim) }
    try expectRecovery(&run)
    for (index, tag) in committed { try expectEverywhere("\(index) \"\(tag)\"", run) }
    #expect(run.cluster.violations.isEmpty)
  }

  /// Removes all faults, then checks that a client can write a value and read it back.
  private func expectRecovery(_ run: inout Run) throws {
    for line in ["restart all", "heal", "release all", "apply 2 on"] { _ = try? run.perform(line: line) }
    try run.perform(line: "settle")
    let leader = try #require(run.cluster.leader.flatMap(run.cluster.node))
    let client = try #require(leader.confState.voters.first { $0 != leader.id })
    try run.perform(line: "put \(client) end reached")
    try run.perform(line: "settle")
    try expectEverywhere("any end=reached", run)
    try run.perform(line: "read \(client) end")
    try run.perform(line: "settle")
    try run.perform(line: "expect read \(client) end reached")
  }

  /// Expects every member to know that the entry is committed.
  private func expectEverywhere(_ claim: String, _ run: Run) throws {
    let leader = try #require(run.cluster.leader.flatMap(run.cluster.node))
    var run = run
    for id in leader.confState.voters + leader.confState.learners { try run.perform(line: "expect committed \(claim) at \(id)") }
  }
}
