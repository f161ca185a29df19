import Exploration
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("States that differ only in the names of competing values are merged")
struct ValueExchangeTests {
  private let bounds = ExplorationBounds(userIndexMax: 2, indexMax: 4, termMax: 3, crashesMax: 0, compactionsMax: 0)

  private func explore(
    _ bounds: ExplorationBounds, _ names: [String] = [], swapsValues: Bool = true, prefix: [ScheduleStep] = []
  ) -> ExplorationReport {
    var explorer = Explorer(bounds: bounds, mutants: Mutant.all(named: names), swapsValues: swapsValues, prefix: prefix)
    explorer.explore(states: .max, statesMax: 20_000)
    var report = explorer.report
    // This count depends on node IDs, so exclude it from comparisons.
    report.nodeStates = 0
    return report
  }

  @Test("The reduction visits fewer states and reaches the same verdict")
  func safe() {
    let bounds = ExplorationBounds(userIndexMax: 2, indexMax: 3, termMax: 2, crashesMax: 0, compactionsMax: 0)
    let (traded, whole) = (explore(bounds), explore(bounds, swapsValues: false))
    #expect(traded.isExhausted && whole.isExhausted)
    #expect(traded.counterexample == nil && whole.counterexample == nil)
    // Clients propose at only one index, so the symmetry reduction merges at most two states into one.
    #expect(traded.states < whole.states && whole.states <= 2 * traded.states, "\(traded.states) of \(whole.states)")
  }

  @Test(
    "The reduction finds the same violations, in the same number of steps",
    arguments: Sample.take(1, of: ["M12", "M2", "M6", "M9", "M22c"]))
  func sameViolations(name: String) {
    let (traded, whole) = (explore(bounds, [name]), explore(bounds, [name], swapsValues: false))
    #expect(traded.counterexample?.violation.property == whole.counterexample?.violation.property)
    #expect(traded.counterexample?.schedule.count == whole.counterexample?.schedule.count)
    #expect(traded.isExhausted == whole.isExhausted)
    #expect(traded.states <= whole.states)
  }

  @Test("swapping x and y leads to searches of the same size", .fullRunOnly)
  func namesDoNotMatter() {
    // Two votes out of four are not enough to decide an index, so no tie has been broken yet and the two values are still interchangeable.
    let bounds = ExplorationBounds(nodeCount: 4, indexMax: 4, termMax: 2, crashesMax: 0, compactionsMax: 0, stepsMax: 4)
    let holders: [ScheduleStep] = [
      ScheduleStep(.propose(2, index: 2, value: 0)), ScheduleStep(.propose(3, index: 2, value: 1)),
      ScheduleStep(.propose(2, index: 3, value: 0)), ScheduleStep(.propose(3, index: 3, value: 1)),
    ]
    let first = explore(bounds, prefix: holders)
    for indexes in [[2], [3], [2, 3]] {
      let swapped = holders.map { step in
        guard case .propose(let node, let index, let value) = step.step, indexes.contains(index) else { return step }
        return ScheduleStep(.propose(node, index: index, value: 1 - value))
      }
      #expect(explore(bounds, prefix: swapped) == first, "\(indexes)")
    }
  }

  @Test("ties are broken independently at each index: S3 takes S2's value at one and its own at the other")
  func tiesByIndex() {
    let bounds = ExplorationBounds(userIndexMax: 3, indexMax: 4, termMax: 2, crashesMax: 0, compactionsMax: 0)
    let prefix = ScheduleStep.schedule("P(S2,2x)\nP(S3,2y)\nP(S2,3x)\nP(S3,3y)\nS3 campaigns\nS2→S3") ?? []
    for ties in ["", " (ties: highest at 2)", " (ties: highest at 3)", " (ties: highest at 2 3)"] {
      let step = ScheduleStep.schedule("win S3{S3 S2}\(ties)") ?? []
      let explorer = Explorer(bounds: bounds, prefix: prefix + step)
      #expect(explorer.startLog(of: 3) == ["N1", ties.contains("2") ? "2y" : "2x", ties.contains("3") ? "3y" : "3x", "N2"], "\(ties)")
    }
  }

  @Test("The reduction is not applied to a search with three values")
  func threeValues() {
    let bounds = ExplorationBounds(userIndexMax: 2, indexMax: 2, termMax: 1, valuesPerIndex: 3, crashesMax: 0, compactionsMax: 0)
    #expect(explore(bounds).states == explore(bounds, swapsValues: false).states)
  }
}
