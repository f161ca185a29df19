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

  private func finishedRace(of run: Run) -> RepeatableRace {
    var script = RepeatableRace(replaying: run)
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
  private func expectedSentences(of race: Race) -> [String] {
    let lanes = [observations(of: race.fast), observations(of: race.classic)]
    let values = lanes[0].keys.sorted()
    let answered = values.filter { value in lanes.allSatisfy { $0[value]?.wait != nil } }
    let apart = answered.filter { value in lanes.contains { $0[value]?.isInterrupted == true } }
    let judged = answered.filter { !apart.contains($0) }
    func waits(_ values: [String]) -> [[UInt64]] { lanes.map { lane in values.compactMap { lane[$0]?.wait } } }
    func means(_ values: [String]) -> [UInt64] { waits(values).map { $0.reduce(0, +) / UInt64(values.count) } }
    func both(_ times: [UInt64]) -> String { "fast \(times[0] / 1000) ms, classic \(times[1] / 1000) ms." }
    var rest: [String] = []
    let lostCounts = lanes.map { lane in lane.values.count { $0.wait == nil } }
    if lostCounts != [0, 0] {
      rest.append("Requests lost: fast \(lostCounts[0]), classic \(lostCounts[1]).")
    }
    if !apart.isEmpty { rest.append("\(apart.count) met an outage: mean " + both(means(apart))) }
    if judged.isEmpty { return ["Over \(values.count) requests, there is no winner."] + rest }
    let mean = means(judged)
    var verdict = "the means tie: " + both(mean)
    if mean[0] + 4000 < mean[1] { verdict = "the fast track wins: mean \(mean[0] / 1000) ms against \(mean[1] / 1000) ms." }
    if mean[1] + 4000 < mean[0] { verdict = "classic Raft wins: mean \(mean[1] / 1000) ms against \(mean[0] / 1000) ms." }
    if judged.count == 1 { return ["Over 1 of \(values.count) requests, \(verdict)"] + rest }
    let slowerCount = zip(waits(judged)[0], waits(judged)[1]).count { $0 > $1 + 4000 }
    let among = rest.isEmpty ? "" : " of the other \(judged.count)"
    func subject(_ count: Int) -> String { "\(count)\(among) " + (count == 1 ? "was" : "were") }
    // Where none is slower, the sentence sums up the verdicts that stand under the bars.
    let tieCount = race.rows.count { judged.contains($0.tag) && $0.verdict == "It is a tie." }
    if slowerCount > 0 {
      rest.append(subject(slowerCount) + " over 4 ms slower on the fast track.")
    } else {
      let unanimous = [0: "Each\(among) was faster on the fast track.", judged.count: "Each\(among) was a tie."]
      rest.append(unanimous[tieCount] ?? subject(judged.count - tieCount) + " faster on the fast track, and \(tieCount) tied.")
    }
    rest.append((among.isEmpty ? "Worst: " : "Their worst: ") + both(waits(judged).compactMap { $0.max() }))
    let scope = judged.count == values.count ? "" : "\(judged.count) of "
    return ["Over \(scope)\(values.count) requests, \(verdict)"] + rest
  }

  @Test func theRaceAndTheResultsAgreeWithASumOfTheWaits() throws {
    var tones: Set<RaceReport.Tone> = []
    for seed in Seeds.chosen(usual: 200, sample: [1, 2, 6]) {
      let count = seed % 25 == 0 ? 500 : [2, 9, 30, 5, 50, 14, 110][Int(seed % 7)]
      let manner = ["", " at 2-5 every 10", " at 2"][Int(seed % 3)] + (seed % 2 == 0 ? " with crashes" : "")
      var run = try run(seed: seed, "load \(count - 1)" + manner)
      var background = BackgroundRace()
      background.finish(run)
      try run.perform(line: "load 1")
      background.finish(run)
      let script = finishedRace(of: run)
      let report = RaceReport(script)
      let expected = expectedSentences(of: script.race)
      #expect(report.headline + ". " + report.detail == expected.joined(separator: " "), "seed \(seed)")
      tones.insert(report.tone)
      guard run.hasManyRequests() else { continue }
      #expect(background.sentences(for: run) == expected, "seed \(seed)")
      let ownWaits = run.cluster.requestHistory.records.map { request in request.answer.map { $0.time - request.time } }
      let repeatsTheRun = report.rows.map(\.fast.microsecondsAtProposer) == ownWaits
      #expect(repeatsTheRun, "seed \(seed)")
    }
    #expect(tones == [.won(.fast), .won(.classic), .neutral])
  }

  @Test func unansweredRequestsAreNotHidden() throws {
    let report = RaceReport(finishedRace(of: try run(seed: 1, "load 10", "propose 3 x", "crash 3", "settle")))
    #expect(report.headline.hasPrefix("Over 10 of 11 requests"))
    #expect(report.detail.hasPrefix("Unanswered: fast 1, classic 1."))
  }

  @Test func aLaterElectionDoesNotChangeTheVerdict() throws {
    let one = try run(seed: 1, "propose 2 x", "play until committed 2 x at 2", "crash 1", "settle")
    #expect(finishedRace(of: one).race.rows[0].verdict?.hasPrefix("The fast track wins") == true)
    let two = try run(seed: 1, "propose 2 x", "settle", "propose 3 y", "settle", "crash 1", "settle")
    #expect(RaceReport(finishedRace(of: two)).headline.hasPrefix("Over 2 requests, the fast track wins"))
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
