import Races
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Many requests get one verdict") struct RaceVerdictTests {
  private func run(seed: UInt64, _ lines: String...) throws -> Run {
    var settings = ClusterSettings(nodeCount: 5, seed: seed)
    settings.dropsWhenDown = true
    var run = Run(settings: settings)
    for line in ["campaign 1", "settle"] + lines { try run.perform(line: line) }
    return run
  }

  private func finishedRace(of run: Run, comparesAllModes: Bool = true) -> RepeatableRace {
    var script = RepeatableRace(replaying: run, comparesAllModes: comparesAllModes)
    script.jumpToEnd()
    while script.backlog > 0 { script.work() }
    return script
  }

  private struct Observation {
    let node: NodeID
    let start: UInt64
    var wait: UInt64?
    var isInterrupted: Bool = false
  }

  /// Each value's wait, read off its proposer's log while the inputs are replayed.
  private func observations(of run: Run) -> [String: Observation] {
    var cluster = Cluster(settings: run.settings)
    var found: [String: Observation] = [:]
    var open: [String] = []
    var indexes: [String: LogIndex] = [:]
    var commitCount = 0
    for input in (1...run.eventCount).compactMap(run.input) {
      let facts = cluster.apply(input).facts
      let isElection = facts.contains { if case .decision(_, .roleChanged(.leader, _, _)) = $0 { true } else { false } }
      if case .propose(let node, let value) = input, found[value] == nil {
        found[value] = Observation(node: node, start: cluster.time)
        open.append(value)
      }
      for commit in cluster.commits.records.dropFirst(commitCount) where indexes[commit.tag] == nil { indexes[commit.tag] = commit.index }
      commitCount = cluster.commits.records.count
      for value in open {
        guard let request = found[value] else { continue }
        let known = cluster.running(request.node)?.knownCommit
        if isElection || known == nil { found[value]?.isInterrupted = true }
        if let known, let index = indexes[value], known >= index { found[value]?.wait = cluster.time - request.start }
      }
      open.removeAll { found[$0]?.wait != nil }
    }
    return found
  }

  /// What the manual says that the comparison of these lanes is.
  private func expectedComparison(of race: Race) -> (verdict: String, table: [[String]]) {
    let lanes = [observations(of: race.fast), observations(of: race.classic)]
    let values = lanes[0].keys.sorted()
    func waits(_ values: [String]) -> [[UInt64]] { lanes.map { lane in values.compactMap { lane[$0]?.wait } } }
    func mean(_ waits: [UInt64]) -> UInt64 { waits.reduce(0, +) / UInt64(waits.count) }
    let apart = values.filter { value in lanes.contains { $0[value]?.isInterrupted == true && $0[value]?.wait != nil } }
    let failed = values.filter { value in !apart.contains(value) && lanes.contains { $0[value]?.wait == nil } }
    let judged = values.filter { !apart.contains($0) && !failed.contains($0) }
    let slower = judged.filter { waits([$0])[0][0] > waits([$0])[1][0] + 4000 }
    let hasFailures = waits(values).contains { $0.count < values.count }
    let troubles = (apart.isEmpty ? [] : ["outage"]) + (failed.isEmpty ? [] : ["failure"])
    let classes = [
      ("fast keeps up", judged.filter { !slower.contains($0) }), ("fast is slower", slower),
      (troubles.joined(separator: " or "), apart + failed),
    ]
    let table = classes.filter { !$0.1.isEmpty }.map { name, members in
      let cells = waits(members).flatMap { own in
        let times = own.max().map { ["\(mean(own) / 1000) ms", "\($0 / 1000) ms"] } ?? ["", ""]
        return times + (hasFailures ? ["\(members.count - own.count)"] : [])
      }
      return [name, "\(members.count)"] + cells
    }
    if judged.isEmpty { return ("Over \(values.count) requests, there is no winner", table) }
    let means = waits(judged).map(mean)
    let figures = means.map { "\($0 / 1000) ms" }
    let range = figures[0] == figures[1] ? figures[0] : means.sorted().map { "\($0 / 1000) ms" }.joined(separator: " to ")
    let label = judged.count > 1 ? "mean " : ""
    let names = means[0] < means[1] ? "Fast Raft and classic Raft" : "classic Raft and Fast Raft"
    var verdict = "\(names) tie: \(label)\(range)"
    if means[0] + 4000 < means[1] { verdict = "Fast Raft wins: \(label)\(figures[0]) against \(figures[1]) in classic Raft" }
    if means[1] + 4000 < means[0] { verdict = "classic Raft wins: \(label)\(figures[1]) against \(figures[0]) in Fast Raft" }
    let omitted = troubles.map { $0 + "s" }
    let scope = omitted.isEmpty ? "Over \(values.count) requests" : "Without " + omitted.joined(separator: " and ")
    return ("\(scope), \(verdict)", table)
  }

  @Test func theRaceAndTheResultsAgreeWithASumOfTheWaits() throws {
    var tones: Set<RaceReport.Tone> = []
    for seed in Seeds.chosen(usual: 200, sample: [1, 2, 6, 10, 14]) {
      let count = seed % 25 == 0 ? 500 : [2, 9, 30, 5, 50, 14, 110][Int(seed % 7)]
      let manner = ["", " at 2-5 every 10", " at 2"][Int(seed % 3)] + (seed % 2 == 0 ? " with crashes" : "")
      var run = try run(seed: seed, "load \(count - 1)" + manner)
      var background = BackgroundRace()
      background.finish(run)
      try run.perform(line: "load 1")
      background.finish(run)
      let script = finishedRace(of: run, comparesAllModes: false)
      let report = RaceReport(script)
      let expected = expectedComparison(of: script.race)
      #expect(report.headline == expected.verdict, "seed \(seed)")
      #expect(report.comparison.map { Array($0.table.dropFirst()) } == expected.table, "seed \(seed)")
      tones.insert(report.tone)
      guard run.hasManyRequests() else { continue }
      let whole = RaceReport(finishedRace(of: run))
      #expect(whole.rows.map(\.fastProgress) == report.rows.map(\.fastProgress), "seed \(seed)")
      #expect(background.comparison(for: run)?.sentence == whole.comparison?.summary, "seed \(seed)")
      #expect(background.comparison(for: run)?.table == whole.comparison?.table, "seed \(seed)")
      let ownWaits = run.cluster.requestHistory.records.map { request in request.answer.map { $0.time - request.time } }
      let repeatsTheRun = report.rows.map(\.fast.microsecondsAtProposer) == ownWaits
      #expect(repeatsTheRun, "seed \(seed)")
    }
    #expect(tones == [.won(.paper), .won(.classic), .neutral])
  }

  @Test func unansweredRequestsAreNotHidden() throws {
    let report = RaceReport(finishedRace(of: try run(seed: 1, "load 10", "propose 3 x", "crash 3", "settle")))
    #expect(report.headline.hasPrefix("Without outages, "))
    #expect(report.detail.contains("1 met an outage. Unanswered: classic Raft 1, Fast Raft 1,"))
  }

  @Test func aLaterElectionDoesNotChangeTheVerdict() throws {
    let one = try run(seed: 1, "propose 2 x", "play until committed 2 x at 2", "crash 1", "settle")
    #expect(finishedRace(of: one).race.rows[0].verdict?.hasPrefix("Fast Raft wins") == true)
    let two = try run(seed: 1, "propose 2 x", "settle", "propose 3 y", "settle", "crash 1", "settle")
    #expect(RaceReport(finishedRace(of: two)).headline.hasPrefix("Over 2 requests, Fast Raft wins"))
  }

  @Test func theOpeningElectionsMessagesAreNotCounted() throws {
    var script = RepeatableRace(replaying: try run(seed: 1))
    try script.perform(.propose(.id(2), "x"))
    // Four proposals, and the proposer's vote.
    #expect(script.race.traffic.fast.messageCount == 5)
    #expect(script.race.traffic.classic.messageCount == 1)
  }

  @Test func aLongJumpComesInSlicesAndCanBeSteppedBack() throws {
    var script = RepeatableRace(replaying: try run(seed: 1, "load 110"))
    script.jumpToEnd()
    #expect(script.backlog == 60)
    #expect(RaceReport(script).headline == "Comparing the tracks: 50 of 110 requests made")
    script.work()
    #expect(script.backlog == 10)
    script.work()
    let end = script.race
    _ = script.playForward()
    script.stepBack()
    #expect(script.race.fast.stateDigest() == end.fast.stateDigest())
    #expect(script.race.rows == end.rows)
  }
}
