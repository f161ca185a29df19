import ClusterView
import RandomSchedules
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@testable import ClusterViewBuilder

@Suite("The shortcuts that keep a long run's frames fast") struct LongRunViewTests {
  /// Visits a random run at its end, in its past, and on a branch from there.
  private func visit(seed: UInt64, _ check: (Run) -> Void) {
    let schedule = RandomSchedule.withAnySettings(seed: seed)
    var run = Run(settings: schedule.cluster.settings)
    for input in schedule.inputs {
      _ = run.apply(input)
      if run.cursor % 40 == 0 { check(run) }
    }
    run.seek(to: run.eventCount / 2)
    check(run)
    for input in schedule.inputs.suffix(80) { _ = run.apply(input) }
    #expect(run.branch == 1)
    check(run)
    run.checkout(0)
    check(run)
  }

  @Test("The timeline has the marks that a scan of all milestones finds", arguments: [1, 2, 37, 1000]) func timeline(resolution: Int) {
    for seed in Seeds.range(usual: 3, sample: 1) {
      visit(seed: seed) { run in
        for hidesFuture in [false, true] {
          let all = run.milestones.filter { !hidesFuture || $0.event <= run.cursor }
          let markers = all.map { TimelineView.Marker(event: $0.event, kind: $0.kind.mark) }
          let scanned = TimelineView(eventCount: run.eventCount, cursor: run.cursor, milestones: markers, resolution: resolution) { _ in ""
          }
          let marks = run.timeline(resolution: resolution, hidesFuture: hidesFuture).marks
          #expect(marks.map(\.event) == scanned.marks.map(\.event))
          #expect(marks.map(\.kind) == scanned.marks.map(\.kind))
        }
      }
    }
  }

  @Test("A summary from remembered answers agrees with the requests' records") func summary() {
    var answerCount = 0
    for seed: UInt64 in 1...6 {
      var answered = AnsweredResults()
      visit(seed: seed) { run in
        answered.update(for: run)
        let summary = run.resultSummary(reusing: answered)
        let outcomes = run.results(0..<run.requestCount).map(\.outcome)
        let records = run.cluster.requestHistory.records
        let waits = records.map { request in request.answer.map { $0.time - request.time } }
        #expect(summary.requestCount == outcomes.count)
        func isAtLeader(_ position: Int) -> Bool {
          outcomes[position] == .classic && run.cluster.commits[records[position].index]?.committedBy == records[position].node
        }
        for group in summary.groups {
          let positions = outcomes.indices.filter { outcomes[$0] == group.outcome && isAtLeader($0) == group.isAtLeader }
          #expect(group.count == positions.count)
          #expect(group.waits == positions.compactMap { waits[$0] }.sorted())
        }
        let sorted = waits.compactMap { $0 }.sorted()
        #expect(summary.medianWait == ResultSummary.median(ofSorted: sorted))
        #expect(summary.slowest?.position == sorted.last.flatMap { waits.firstIndex(of: $0) })
        answerCount += sorted.count
      }
    }
    #expect(answerCount > 0)
  }
}
