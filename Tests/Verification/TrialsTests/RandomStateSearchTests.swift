import Exploration
import Foundation
import RandomSchedules
import Runs
import Simulation
import StateSearch
import TestSupport
import Testing

/// Combines random and exhaustive testing. A random schedule reaches deep states but follows only one path, while an exhaustive search
/// follows every path but stays shallow. These tests run a short search from the final state of each random schedule, keeping the
/// schedule's faults, members and settings. `FASTRAFT_SEEDS` sets the number of seeds, and `FASTRAFT_FIRST_SEED` sets the first seed.
/// `FASTRAFT_STATES` sets the size of each search.
@Suite("Exhaustive searches from states of random schedules")
struct RandomStateSearchTests {
  private func number(_ name: String, usual: UInt64) -> UInt64 {
    ProcessInfo.processInfo.environment[name].flatMap(UInt64.init) ?? usual
  }

  /// Runs the first `eventCount` events of the random schedule for `seed`. Returns nil if those events already cause a violation.
  private func run(seed: UInt64, eventCount: Int, mutants: [Mutant] = []) -> Run? {
    var schedule = RandomSchedule(seed: seed, mutants: mutants)
    schedule.run(eventCount: eventCount)
    var run = Run(settings: schedule.cluster.settings)
    for input in schedule.inputs.prefix(eventCount) { run.apply(input) }
    return run.cluster.violations.isEmpty ? run : nil
  }

  private func search(from run: Run, states: Int) -> OnwardReport {
    var bounds = OnwardBounds()
    bounds.stepsMax = 5
    bounds.heartbeatsMax = 1
    var search = OnwardSearch(from: run, bounds: bounds)
    while search.search(transitions: 10_000, statesMax: states) {}
    return search.report
  }

  /// Formats a counterexample as a scenario for the failure message.
  private func text(_ found: OnwardReport.Counterexample, behind run: Run, seed: UInt64) -> String {
    var run = run
    for input in found.inputs { run.apply(input) }
    return "seed \(seed): \(found.violation)\n" + run.journalText(title: "Seed \(seed)")
  }

  @Test("No violation is found")
  func nothingBreaks() throws {
    var states = 0
    for seed in Seeds.range(usual: 30, sample: 8) {
      let run = try #require(self.run(seed: seed, eventCount: 40 + Int(seed % 16) * 20))
      let report = search(from: run, states: Int(number("FASTRAFT_STATES", usual: 150)))
      states += report.states
      if let found = report.counterexample { Issue.record("\(text(found, behind: run, seed: seed))") }
    }
    #expect(states > 500)
  }

  @Test("With M10 a violation is found from a state that had none")
  func somethingBreaksWithoutRule() throws {
    let mutant = try #require(Mutant.named("M10"))
    let isFound = (1...12 as ClosedRange<UInt64>).contains { seed in
      guard let run = self.run(seed: seed, eventCount: 20, mutants: [mutant]) else { return false }
      guard let found = search(from: run, states: 150).counterexample else { return false }
      var replay = run
      for input in found.inputs { replay.apply(input) }
      return replay.cluster.violations.first?.checker == found.violation.checker
    }
    #expect(isFound)
  }
}
