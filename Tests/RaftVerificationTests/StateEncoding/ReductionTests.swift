import Foundation
import RaftVerification
import Testing

/// Macro steps take many states for one: other names, other flow control, what can have no effect any more. If any of that mattered, a search
/// that tells nodes apart by their whole encoding would reach something that the usual one does not.
@Suite("What a search leaves out of a node's encoding has no effect") struct ReductionTests {
  enum Mode: CaseIterable {
    case fast, classic, slowDisks, swap, laterLeader
  }

  private static let stepsMax = ProcessInfo.processInfo.environment["FASTRAFT_STEPS"].flatMap(Int.init) ?? 4

  @Test(arguments: Mode.allCases) func sameStates(mode: Mode) throws {
    var bounds = ExplorationBounds(
      userIndexMax: mode == .laterLeader ? 3 : 2, indexMax: 4, stepsMax: Self.stepsMax, change: mode == .swap ? .swap : nil)
    (bounds.isClassic, bounds.hasSlowDisks, bounds.keepsFingerprints) = (mode == .classic, mode == .slowDisks, true)
    let prefix = try #require(ScheduleStep.schedule(mode == .laterLeader ? "P(S1,2y)\nP(S2,2x)\nS3 campaigns\nS2→S3" : ""))
    var reduced = Explorer(bounds: bounds, prefix: prefix)
    bounds.tellsEncodingsApart = true
    var whole = Explorer(bounds: bounds, prefix: prefix)
    reduced.explore(states: .max)
    whole.explore(states: .max)
    for schedules in [whole.schedules(missedBy: reduced), reduced.schedules(missedBy: whole)] where !schedules.isEmpty {
      Issue.record("only one search meets \(schedules.count) states, such as \(schedules.prefix(5))")
    }
    #expect(whole.report.isExhausted && whole.report.states > reduced.report.states)
  }
}
