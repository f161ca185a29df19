import ClusterView
import ClusterViewBuilder
import Raft
import RandomSchedules
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@Suite("The results of random runs") struct RandomResultTests {
  @Test("Every row agrees with a count from the journal, and a lost request stays lost") func rows() {
    var outcomes: Set<RequestResult.Outcome> = []
    let seeds = Seeds.range(usual: 120, sample: 4)
    for seed in seeds {
      let schedule = RandomSchedule.withAnySettings(seed: seed)
      var run = Run(settings: schedule.cluster.settings)
      var journal = JournalCount()
      var lost: Set<Int> = []
      for input in schedule.inputs {
        let before = run.cluster
        journal.add(run.apply(input), after: run.cluster)
        checkNewCounts(in: run, before: before, journal, seed: seed)
        guard run.cursor % 16 == 0 || run.cursor == schedule.inputs.count else { continue }
        let results = run.results(0..<run.requestCount)
        #expect(results.count == journal.fates.count)
        for (position, (result, fate)) in zip(results, journal.fates).enumerated() {
          if result.outcome == .lost { lost.insert(position) }
          outcomes.insert(result.outcome)
          guard let problem = problem(with: result, fate, journal, run, wasLost: lost.contains(position)) else { continue }
          Issue.record("seed \(seed), event \(run.cursor), \(result.text): \(problem)")
          return
        }
      }
    }
    if seeds.count >= 30 { #expect(outcomes.subtracting([.delayed, .moved]).count == 9, "\(outcomes)") }
  }

  private func checkNewCounts(in run: Run, before: Cluster, _ journal: JournalCount, seed: UInt64) {
    for (row, fate) in journal.fates.enumerated() where fate.request.event < run.cursor {
      guard let moment = fate.answer ?? fate.commit, moment.event == run.cursor else { continue }
      let result = run.results(row..<row + 1)[0]
      let shown = before.requestHistory.wait(ofRequestAt: row, in: before).count
      let allowed = journal.counts(at: moment, of: fate, shown: shown)
      // An answer inherits the delays by which the commit's count exceeds its chain.
      var excess = 0
      if let commit = fate.commit, let count = result.committedAfter, commit.event < run.cursor {
        excess = count - journal.chain(to: commit, since: fate.request.event).delays
      }
      let isLeadersCommit = fate.index.flatMap { run.cluster.commits[$0] }?.isDirect == false
      let least = isLeadersCommit && journal.isToldOfCommit(fate) ? (result.committedAfter ?? 0) + 1 : 0
      let counts = max(allowed.lowerBound, least)...max(allowed.upperBound + excess, least)
      #expect(counts.contains(result.delayCount), "seed \(seed): \(result.text)")
    }
  }

  private func problem(with result: RequestResult, _ fate: JournalCount.Fate, _ journal: JournalCount, _ run: Run, wasLost: Bool) -> String?
  {
    if (result.committedAfter == nil) != (fate.commit == nil) { return "the journal disagrees about the commit" }
    if result.isAnswered != (fate.answer != nil) { return "the journal disagrees about the answer" }
    if wasLost && result.outcome != .lost { return "it was lost earlier" }
    let isUnderWay = run.cluster.network.messages.contains { run.cluster.network.status(of: $0) == .inFlight }
    if result.reasons.isEmpty && !(isUnderWay && result.outcome == .waiting) { return "it has no reason" }
    if let answer = fate.answer, fate.commit == nil, !result.steps.contains(where: \.isTimer) {
      let chain = journal.chain(to: answer, since: fate.request.event)
      if chain.hasTimer && chain.delays == result.delayCount { return "it waited for a timer" }
    }
    guard let commit = fate.index.flatMap({ run.cluster.commits[$0] }) else { return nil }
    if (result.outcome == .retried) != fate.hasLostAnIndex { return "it \(fate.hasLostAnIndex ? "lost an" : "kept its") index" }
    if result.outcome != .recovered && (result.outcome == .moved) != commit.entry.content.isMoved { return "its entry says otherwise" }
    if result.outcome == .delayed && !result.steps.contains(where: \.isTimer) { return "it waited for no timer" }
    if result.outcome == .fast && commit.track != .fast { return "it was committed on the classic track" }
    if [.classic, .fellBack].contains(result.outcome) && commit.track == .fast { return "it was committed on the fast track" }
    if result.outcome == .direct && !fate.isDirect { return "its node did not count" }
    return nil
  }
}
