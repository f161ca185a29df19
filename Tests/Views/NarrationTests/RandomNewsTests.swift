import ClusterView
import ClusterViewBuilder
import Narration
import Raft
import RandomSchedules
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@Suite("The news of random runs") struct RandomNewsTests {
  /// The steps are single events, waves and jumps in turn.
  private static let stepLengths = [1, 1, 4, 1, 9, 2, 1, 40, 3]
  /// A value's only copy moves from a log to a self-approved entry, and is replaced there.
  private static let seedWithDemotedLastCopy: UInt64 = 1272

  @Test("Each item is true, and each change of an outcome, a leader or a log is told in its step and no other") func steps() {
    var kinds: Set<NewsItem.Kind> = []
    let seeds = Seeds.range(usual: 30, sample: 1)
    for seed in Array(seeds) + (Sample.isFull ? [Self.seedWithDemotedLastCopy] : []) {
      let schedule = RandomSchedule.withAnySettings(seed: seed)
      var run = Run(settings: schedule.cluster.settings)
      var inputs = schedule.inputs[...]
      var turn = Int(seed)
      // A saved copy of a disk can hold a value, and a test cannot look into it.
      let hasSavedDisk = schedule.inputs.contains { input in
        switch input {
        case .copyDisk, .lyingDisk: true
        default: false
        }
      }
      while !inputs.isEmpty {
        turn += 1
        let step = inputs.prefix(Self.stepLengths[turn % Self.stepLengths.count])
        inputs = inputs.dropFirst(step.count)
        let start = run.cursor
        let resultsBefore = run.results(0..<run.requestCount)
        var states = [run.cluster]
        for input in step {
          run.apply(input)
          states.append(run.cluster)
        }
        let results = run.results(0..<run.requestCount)
        guard let news = run.news(since: start) else {
          Issue.record("seed \(seed): no news after event \(start)")
          return
        }
        kinds.formUnion(news.items.map(\.kind))
        let witness = StepWitness(states: states, resultsBefore: resultsBefore, resultsAfter: results, news: news)
        let problems = witness.problems + disagreements(in: run, results) + (hasSavedDisk ? [] : unnoticedLosses(in: run, results))
        guard !problems.isEmpty else { continue }
        Issue.record("seed \(seed), events \(start + 1) to \(run.cursor): \(problems)")
        break
      }
    }
    let textbook: Set<NewsItem.Kind> = [.loss, .secondCommit, .splitVote, .stepDown, .failedCandidacy, .membership, .truncation, .catchUp]
    if seeds.count >= 30 { #expect(textbook.subtracting(kinds) == []) }
  }

  @Test("The summary of a load is checked like any other step") func loads() throws {
    for seed in Seeds.range(usual: 30, sample: 1) {
      var run = try Run("nodes=5 fast drop-when-down seed=\(seed)", "propose 2 x")
      let start = run
      try run.perform(line: "load 20 with crashes")
      var states = [start.cluster]
      for event in start.cursor + 1...run.cursor {
        var next = states[states.count - 1]
        next.apply(try #require(run.input(of: event)))
        states.append(next)
      }
      let news = try #require(run.news(since: start.cursor))
      let witness = StepWitness(states: states, resultsBefore: start.results(0..<1), resultsAfter: run.results(0..<21), news: news)
      #expect(witness.problems == [], "seed \(seed)")
    }
  }

  /// The counts of the title and of the logs' header that no row of the results has.
  private func disagreements(in run: Run, _ results: [RequestResult]) -> [String] {
    let view = run.clusterView(history: MessageHistory(), tallyCount: 0)
    var problems: [String] = []
    let waiting = results.filter { !$0.isAnswered && $0.outcome != .lost }
    if let delay = view.delayInFlight, !waiting.isEmpty, !waiting.contains(where: { $0.delayCount + 1 == delay }) {
      problems.append("the title says delay \(delay), beside \(waiting.map(\.text))")
    }
    for column in view.columns {
      let write = run.cluster.commits[column.index]?.request
      guard let delays = column.delays, delays != write.flatMap(run.result)?.committedAfter else { continue }
      problems.append("the header says \(delays) at index \(column.index)")
    }
    return problems
  }

  /// The waiting writes whose bytes are nowhere in the cluster.
  private func unnoticedLosses(in run: Run, _ results: [RequestResult]) -> [String] {
    let cluster = run.cluster
    guard results.contains(where: { $0.outcome == .waiting }) else { return [] }
    var entries = cluster.network.messages.flatMap(\.message.entries)
    for node in cluster.nodes {
      let onDisk = stride(from: node.disk.firstIndex(), through: node.disk.lastIndex(), by: 1).compactMap(node.disk.entry)
      entries += node.logEntries(from: 1) + node.slotEntries + node.proposedEntries + node.heldEntries + onDisk + node.disk.slots
      entries += node.waitingWrites.flatMap(\.entries) + node.resentForwards
    }
    let present = Set(entries.compactMap { ApplicationCommand(decoding: $0.data)?.request })
    return zip(cluster.requestHistory.records, results).compactMap { request, result in
      guard case .write(let id) = request.subject, result.outcome == .waiting, !present.contains(id) else { return nil }
      return "no copy is left of \(result.text)"
    }
  }
}
