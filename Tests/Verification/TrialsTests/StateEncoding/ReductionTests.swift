import Exploration
import Foundation
import TestSupport
import Testing
import Trials

/// The search over `MacroStep`s merges states that differ only in names, flow control, or data that can no longer have an effect. If this
/// merging were unsound, a search that compares the nodes' full encodings would reach a state that the normal search misses.
@Suite("Fields omitted from a node's search encoding have no effect") struct ReductionTests {
  enum Mode: CaseIterable {
    case fast, classic, slowDisks, swap, laterLeader
  }

  private static let stepsMax = ProcessInfo.processInfo.environment["FASTRAFT_STEPS"].flatMap(Int.init) ?? Sample.size(3, full: 4)

  @Test(arguments: Sample.take(1, of: Mode.allCases)) func sameStates(mode: Mode) throws {
    var bounds = ExplorationBounds(
      userIndexMax: mode == .laterLeader ? 3 : 2, indexMax: 4, stepsMax: Self.stepsMax, change: mode == .swap ? .swap : nil)
    (bounds.isClassic, bounds.hasSlowDisks, bounds.keepsFingerprints) = (mode == .classic, mode == .slowDisks, true)
    let prefix = try #require(ScheduleStep.schedule(mode == .laterLeader ? "P(S1,2y)\nP(S2,2x)\nS3 campaigns\nS2→S3" : ""))
    var reduced = Explorer(bounds: bounds, prefix: prefix)
    bounds.distinguishesEncodings = true
    var whole = Explorer(bounds: bounds, prefix: prefix)
    reduced.explore(states: .max)
    whole.explore(states: .max)
    for schedules in [whole.schedules(missedBy: reduced), reduced.schedules(missedBy: whole)] where !schedules.isEmpty {
      Issue.record("only one search meets \(schedules.count) states, such as \(schedules.prefix(5))")
    }
    #expect(whole.report.isExhausted && whole.report.states > reduced.report.states)
  }
}
