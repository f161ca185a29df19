import ClusterView
import ClusterViewBuilder
import Narration
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@testable import Explanations

@Suite("The views give one account of a request") struct ViewAgreementTests {
  /// These have a node that will follow no new leader, requests that share a rehearsal, and an index that is filled after a loss.
  private static let hardSeeds: [UInt64] = [223, 10402, 10646, 10773, 11593, 11881, 20052, 41465, 41505, 41612, 42038]

  private var checkedClaims: Set<String> = []
  private var place: String = ""

  private mutating func check(_ claim: String, _ holds: Bool?, _ text: @autoclosure () -> String) {
    guard let holds else { return }
    checkedClaims.insert(claim)
    if !holds { Issue.record("\(place), \(claim): \(text())") }
  }

  @Test mutating func onRunsOfEverydayKeys() throws {
    for seed in Array(Seeds.range(usual: 200, sample: 2)) + Sample.take(4, of: Self.hardSeeds) {
      try checkRun(seed: seed)
    }
    let expected: Set<String> = ["life", "headline", "waiting", "why not", "recovery", "fault", "majority", "successor", "rival"]
    #expect(expected.subtracting(checkedClaims) == [])
  }

  /// In these, a request that is still open has waited behind two faults, for two indexes, or under an outdated leader.
  @Test(arguments: [UInt64(22), 87, 131, 197, 426, 452, 757, 1064])
  mutating func onOpenRequests(seed: UInt64) throws { try checkRun(seed: seed) }

  @Test(arguments: [
    ("timer", "nodes=5 fast", "propose 1 x; drop all"),
    ("disk", "nodes=3 classic slow-disks", "propose 1 x; deliver all"),
    ("no-op", "nodes=3 classic", "propose 1 x; deliver all; crash 1; campaign 2; play until elected"),
  ])
  mutating func onRarerCauses(claim: String, cluster: String, script: String) throws {
    try checkViews(of: try Run(cluster, script), since: 0)
    #expect(checkedClaims.contains(claim))
  }

  private mutating func checkRun(seed: UInt64) throws {
    var user = try EverydayRun(seed: seed)
    let start = user.run.cursor
    for _ in 0..<3 + seed % 13 { user.pressKey() }
    place = "seed \(seed)"
    try checkViews(of: user.run, since: start)
  }

  private mutating func checkViews(of run: Run, since start: Int) throws {
    var journal = JournalCount()
    var states = [Cluster(settings: run.settings)]
    for event in 1...run.cursor {
      var cluster = states[event - 1]
      journal.add(cluster.apply(try #require(run.input(of: event))), after: cluster)
      states.append(cluster)
    }
    let rows = run.results(0..<run.requestCount)
    for (row, fate) in zip(rows, journal.fates) {
      let life = try #require(run.life(of: fate.request.event))
      checkEnd(of: life, against: row)
      checkWaits(of: life, fate, states)
      if !row.isAnswered && row.outcome != .lost, let reason = row.reasons.first { checkCause(reason, fate, in: run.cluster) }
    }
    checkHeadline(of: run, since: start, rows)
    checkWhyNot(in: run, rows)
    checkRecovery(in: run, rows)
  }

  /// Whether a view's words end with the row's fate and its blocker.
  private func agrees(_ text: String, with row: RequestResult) -> Bool {
    guard row.committedAfter != nil else { return text.hasSuffix(([row.word] + row.reasons.prefix(1)).joined(separator: ": ")) }
    guard let end = text.firstMatch(of: /committed, but not answered(?:: (.*))?/) else { return false }
    return end.1.map { row.reasons[0].contains($0) } ?? true
  }

  private mutating func checkEnd(of life: RequestLife, against row: RequestResult) {
    let end = life.lines.last?.text ?? ""
    check("life", life.steps.contains { $0.kind == .answer } == row.isAnswered, row.text)
    check("life", life.steps.contains { $0.kind == .commit } == (row.committedAfter != nil), row.text)
    if !row.isAnswered { check("life", agrees(end, with: row), "\(end) | \(row.text)") }
  }

  private mutating func checkHeadline(of run: Run, since start: Int, _ rows: [RequestResult]) {
    for item in run.news(since: start)?.items ?? [] {
      for row in item.requests.map({ rows[$0] }) {
        if item.kind == .commit { check("headline", row.committedAfter != nil, item.sentence) }
        if item.kind == .answer { check("headline", row.isAnswered, item.sentence) }
        guard item.kind == .loss else { continue }
        check("headline", row.outcome == .lost, item.sentence)
        if item.requests.count == 1 { check("headline", agrees(String(item.sentence.dropLast()), with: row), item.sentence) }
      }
    }
  }

  private mutating func checkWhyNot(in run: Run, _ rows: [RequestResult]) {
    for (row, record) in zip(rows, run.cluster.requestHistory.records) where !record.isRead && record.commit == nil {
      let conclusion = Account(of: .request(record.event), in: run).conclusion
      check("waiting", agrees(String(conclusion.dropLast()), with: row), "\(conclusion) | \(row.text)")
    }
    if rows.allSatisfy(\.isAnswered) { return }
    let statements = run.whyNot(.commit(index: run.cluster.commits.lastIndex + 1, content: nil)).statements
    for row in rows {
      for statement in statements where statement.text.hasPrefix("‘\(row.label)’") || statement.text.contains("keeps ‘\(row.label)’") {
        let namesFate = statement.text.contains(/is (lost|waiting|stranded):/)
        check("why not", namesFate ? agrees(statement.text, with: row) : nil, "\(statement.text) | \(row.text)")
        let isOpen = statement.text.contains(/can still be lost|keeps|is waiting/)
        check("why not", isOpen ? row.outcome != .lost : nil, "\(statement.text) | \(row.text)")
      }
    }
  }

  private mutating func checkRecovery(in run: Run, _ rows: [RequestResult]) {
    guard let election = run.cluster.elections.elections.last(where: \.isWon) else { return }
    guard let verdict = RecoveryVerdict(of: RecoveryReporter(cluster: run.cluster).report(of: election), in: run) else { return }
    for position in verdict.indexes.indices {
      for value in verdict.valuesLeft(at: position) {
        let tag = EntryValue(verdict.indexes[position].values[value].entry).tag
        guard let row = rows.first(where: { $0.label == tag }), let text = verdict.fate(of: value, at: position) else { continue }
        let both = "\(text) | \(row.text)"
        check("recovery", (text == "It is lost.") == (row.outcome == .lost), both)
        check("recovery", text.contains("has since been committed") == (row.committedAfter != nil), both)
        if text.contains(/will send it again\.|can still commit/) { check("recovery", row.word == "waiting", both) }
        if text.hasPrefix("It is ") && !text.hasPrefix("It is lost") { check("recovery", agrees(String(text.dropLast()), with: row), both) }
      }
    }
  }

  // MARK: Causes

  private mutating func checkWaits(of life: RequestLife, _ final: JournalCount.Fate, _ states: [Cluster]) {
    for wait in life.waits where !wait.isTravel {
      let event = wait.events.lowerBound
      let first = experiment(on: wait.cause, final, in: states[event])
      let last = experiment(on: wait.cause, final, in: states[wait.events.upperBound - 1])
      checkFacts(first)
      // Early in a wait, the rest of the cluster may need just as long as a repair would.
      check("fault", first.doesRepairHelp.map { $0 || last.doesRepairHelp == true }, first.text)
      if wait.cause.contains("waits for a new leader") { check("hindsight", comesNewLeader(after: event, final, states), wait.cause) }
      guard let end = wait.cause.firstMatch(of: /after S(\d) (crashed|stepped down)/), let number = UInt64(end.1) else { continue }
      let lastLed = states[...event].lastIndex { $0.running(NodeID(number))?.role == .leader } ?? event
      check("leader's end", lastLed < event && (states[lastLed + 1].running(NodeID(number)) == nil) == (end.2 == "crashed"), wait.cause)
    }
  }

  private func experiment(on reason: String, _ final: JournalCount.Fate, in cluster: Cluster) -> ReasonExperiment {
    var fate = final
    if fate.commit?.event ?? 0 > cluster.eventCount { fate.commit = nil }
    return ReasonExperiment(reason: reason, fate: fate, cluster: cluster)
  }

  /// Whether the run has a later leader or, for a request that is still open, would have had one without interventions.
  private func comesNewLeader(after event: Int, _ fate: JournalCount.Fate, _ states: [Cluster]) -> Bool {
    let start = states[event]
    func leadersTerm(in state: Cluster) -> Term { state.leader.flatMap(state.running)?.term ?? 0 }
    func hasNewLeader(_ state: Cluster) -> Bool { leadersTerm(in: state) > leadersTerm(in: start) }
    if states[event...].contains(where: hasNewLeader) { return true }
    var future = Future(start)
    return fate.answer == nil && future.run(ticks: 12 * start.settings.electionTicks) { hasNewLeader($0.cluster) } != .max
  }

  private mutating func checkCause(_ reason: String, _ fate: JournalCount.Fate, in cluster: Cluster) {
    let experiment = ReasonExperiment(reason: reason, fate: fate, cluster: cluster)
    checkFacts(experiment)
    check("fault", experiment.doesRepairHelp, experiment.text)
  }

  private mutating func checkFacts(_ experiment: ReasonExperiment) {
    let text = experiment.text
    check("timer", experiment.isTimerNeeded, text)
    check("disk", experiment.areDisksNeeded, text)
    check("no-op", experiment.isNoOpOpen, text)
    check("majority", experiment.isMajorityMissing, text)
    check("successor", experiment.isSuccessorElected, text)
    check("rival", experiment.hasRivalWon, text)
    let deniesLeader = experiment.reason.contains(/there is no leader|waits for an election/)
    check("no leader", deniesLeader ? !experiment.cluster.nodes.contains { $0.raft?.role == .leader } : nil, text)
  }
}
