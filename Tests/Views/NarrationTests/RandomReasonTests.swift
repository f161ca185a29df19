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

@Suite("The reasons and lives of random runs") struct RandomReasonTests {
  private static let eventsBetweenChecks: Int = 97
  /// With more messages and writes pending, the screen plays no copy of the cluster, so a stranded value still reads as waiting.
  private static let rehearsedWaitingCountMax: Int = 100

  private var checkCounts: [String: Int] = [:]
  private var seed: UInt64 = 0

  /// These have a forward that waits for a write, stranded values, repairs that do not help, proposers that are removed or let go, and a
  /// vote that outlasts its entry.
  private static let hardSeeds: [UInt64] = [355, 61, 321, 877, 971, 101_288, 101_941, 200_444]

  @Test("Each reason holds in an experiment, no count decreases, and the waits add up") mutating func reasons() {
    for seed in Array(Seeds.range(usual: 200, sample: 6)) + Sample.take(2, of: Self.hardSeeds) {
      self.seed = seed
      let schedule = RandomSchedule.withAnySettings(seed: seed)
      var settings = schedule.cluster.settings
      settings.dropsWhenDown = seed % 3 == 0
      var run = Run(settings: settings)
      var journal = JournalCount()
      var delays: [Int] = []
      for input in schedule.inputs {
        journal.add(run.apply(input), after: run.cluster)
        checkDelays(in: run, against: &delays)
        if run.cursor % Self.eventsBetweenChecks == 0 { checkRows(of: run, journal) }
      }
      checkLives(of: run, journal)
    }
    #expect(Set(checkCounts.keys).isSuperset(of: ["fault", "lost", "stranded", "waiting", "waits"]))
  }

  private mutating func check(_ claim: String, _ holds: Bool?, _ text: String, in run: Run) {
    guard let holds else { return }
    checkCounts[claim, default: 0] += 1
    if !holds { Issue.record("seed \(seed), event \(run.cursor), \(claim): \(text)") }
  }

  private mutating func checkDelays(in run: Run, against earlier: inout [Int]) {
    let history = run.cluster.requestHistory
    earlier += Array(repeating: 0, count: run.requestCount - earlier.count)
    for row in earlier.indices where history.records[row].loss == nil {
      let count = history.wait(ofRequestAt: row, in: run.cluster).count
      if count != earlier[row] { check("delays", count > earlier[row], "row \(row)", in: run) }
      earlier[row] = count
    }
  }

  private mutating func checkRows(of run: Run, _ journal: JournalCount) {
    let rows = Array(zip(run.results(0..<run.requestCount), journal.fates)).filter { !$0.0.isAnswered }
    for (result, fate) in rows where result.outcome != .lost {
      guard let reason = result.reasons.first else { continue }
      let experiment = ReasonExperiment(reason: reason, fate: fate, cluster: run.cluster)
      check("fault", experiment.doesRepairHelp, result.text, in: run)
    }
    let waiting = rows.filter { $0.0.word == "waiting" }.compactMap(\.1.write)
    let committable = committableWrites(in: run.cluster, lookingFor: waiting)
    for (result, fate) in rows {
      guard let write = fate.write else { continue }
      if result.outcome == .lost { check("lost", !committable.contains(write), result.text, in: run) }
      guard result.outcome == .waiting else { continue }
      check("copy", Future(run.cluster).hasCopy(of: write), result.text, in: run)
      guard result.isStranded else {
        let isRehearsed = run.cluster.waitingCount <= Self.rehearsedWaitingCountMax
        if isRehearsed { check("waiting", committable.contains(write), result.text, in: run) }
        continue
      }
      var untouched = Future(run.cluster)
      untouched.run(ticks: 6 * run.settings.electionTicks)
      check("stranded", untouched.index(of: write) == nil, result.text, in: run)
    }
  }

  /// Tries waiting, and electing each node. While a write is missing, it also tries each set of voters.
  private func committableWrites(in cluster: Cluster, lookingFor wanted: [RequestID]) -> Set<RequestID> {
    var found: Set<RequestID> = []
    func finish(_ start: Future) {
      var future = start
      future.run(ticks: 6 * cluster.settings.electionTicks) { $0.cluster.isSettled }
      found.formUnion(future.cluster.commits.records.compactMap { ApplicationCommand(decoding: $0.entry.data)?.request })
    }
    let ids = cluster.nodes.map(\.id)
    func tryElections(from start: Future, afterTicks ticks: Int, while isNeeded: (_ isEveryoneVoting: Bool, Set<RequestID>) -> Bool) {
      for absent in 0..<1 << ids.count {
        let voters = ids.indices.filter { absent >> $0 & 1 == 0 }.map { ids[$0] }
        for candidate in voters where 2 * voters.count + 1 >= ids.count && isNeeded(absent == 0, found) {
          var future = start
          future.elect(candidate, by: voters.filter { $0 != candidate }, afterTicks: ticks)
          finish(future)
        }
      }
    }
    let repaired = Future(cluster, after: Future(cluster).repairs)
    let lease = cluster.settings.electionTicks + 2
    finish(Future(cluster))
    finish(repaired)
    tryElections(from: repaired, afterTicks: lease) { $0 || !$1.isSuperset(of: wanted) }
    tryElections(from: repaired, afterTicks: 0) { !$1.isSuperset(of: wanted) }
    // A node that is to crash at its next write can still pass on what it has.
    let stalls = cluster.nodes.filter { $0.crashPoint != nil }.map { Input.stallDisk($0.id, true) }
    if !stalls.isEmpty { finish(Future(repaired.cluster, after: stalls)) }
    for id in ids where !found.isSuperset(of: wanted) { finish(Future(repaired.cluster, after: [.campaign(id)])) }
    for write in wanted where !found.contains(write) {
      var late = repaired
      late.deliverLast(write)
      finish(late)
      var filled = repaired
      filled.fillGap(before: write)
      finish(filled)
      if filled.hasCopy(of: write) { tryElections(from: filled, afterTicks: lease) { !$1.contains(write) } }
    }
    return found
  }

  private mutating func checkLives(of run: Run, _ journal: JournalCount) {
    for row in stride(from: Int(seed % 4), to: run.requestCount, by: 4) {
      let fate = journal.fates[row]
      let result = run.results(row..<row + 1)[0]
      guard let life = run.life(of: fate.request.event) else { return check("life", false, result.text, in: run) }
      let events = life.steps.map(\.event)
      check("order", events == events.sorted(), result.text, in: run)
      check("commit", life.steps.first { $0.kind == .commit }?.event == fate.commit?.event, result.text, in: run)
      guard result.outcome != .lost else { continue }
      let times = [fate.request.event, fate.answer?.event ?? run.cursor].compactMap { run.record(of: $0)?.time }
      let total = life.waits.reduce(UInt64(0)) { $0 + $1.microseconds }
      check("waits", total == times[1] - times[0], result.text, in: run)
      check("time", durationText(total) == result.timeText, result.text, in: run)
    }
  }
}
