import Raft
import Runs
import Simulation
import StateSearch
import TestSupport
import Testing
import Trials

@Suite("E13: a follower of 0.13 resends a forward") struct ResentForwardTests {
  private func run(_ lines: String, breaking mutants: [String] = []) throws -> Run {
    var settings = try ScenarioSettings.parse("cluster nodes=3 fast", rules: .release13)
    settings.mutants = Mutant.all(named: mutants)
    var run = Run(settings: settings)
    for line in ("campaign 1; settle; fast off; propose 2 x; " + lines).split(separator: "; ") { try run.perform(line: String(line)) }
    return run
  }

  @Test("A lost forward commits after three ticks") func lost() throws {
    _ = try run("drop MsgProp; tick 2 at 2; expect messages 0 MsgProp; tick 1 at 2; settle; expect committed 2 x at 2")
  }

  @Test(
    "No order of a crash, an election and the late copy commits it twice, although one does without each guard",
    arguments: [
      ("hold MsgProp; wait 50ms; settle; release all", "forwardOutlivesLeader"),
      ("tick 3 at 2; deliver MsgProp; hold MsgProp; settle; release all", "resentForwardHasNoTerm"),
    ])
  func search(lines: String, mutant: String) throws {
    var bounds = OnwardBounds()
    bounds.proposalsMax = 0
    for mutants in [[], [mutant]] {
      var search = OnwardSearch(from: try run(lines, breaking: mutants), bounds: bounds)
      while search.search(transitions: 1_000) {}
      #expect(search.report.counterexample?.violation.checker == (mutants.isEmpty ? nil : "one-index"))
      #expect(search.report.isExhausted == mutants.isEmpty)
    }
  }
}
