import Races
import Raft
import RaftSession
import RaftSimulation
import TestSupport
import Testing

@Suite("Many requests get one verdict") struct RaceVerdictTests {
  private func run(seed: UInt64, _ lines: String...) throws -> Run {
    var run = Run(settings: ClusterSettings(nodeCount: 5, seed: seed))
    for line in ["campaign 1", "settle"] + lines { try run.perform(line: line) }
    return run
  }

  private func finishedRace(of run: Run) -> RepeatableRace {
    var script = RepeatableRace(replaying: run)
    script.jumpToEnd()
    while script.backlog > 0 { script.work() }
    return script
  }

  /// Each value's wait, read off its proposer's log while the inputs are replayed.
  private func observedWaits(in run: Run) -> [String: UInt64] {
    var cluster = Cluster(settings: run.settings)
    var open: [String: (node: NodeID, time: UInt64)] = [:]
    var waits: [String: UInt64] = [:]
    for event in 1...run.eventCount {
      guard let input = run.input(of: event) else { continue }
      cluster.apply(input)
      if case .propose(let node, let value) = input, open[value] == nil { open[value] = (node, cluster.time) }
      for (value, request) in open {
        guard let index = cluster.commits.records.last(where: { $0.tag == value })?.index else { continue }
        guard let known = cluster.running(request.node)?.replica.log.knownCommit, known >= index else { continue }
        waits[value] = cluster.time - request.time
        open[value] = nil
      }
    }
    return waits
  }

  private func sentence(fast: UInt64, classic: UInt64, adverb: String = "") -> String {
    let jitter: UInt64 = 4000
    if fast + jitter < classic { return "the fast track \(adverb)wins: \(fast / 1000) ms against \(classic / 1000) ms" }
    if classic + jitter < fast { return "classic Raft \(adverb)wins: \(classic / 1000) ms against \(fast / 1000) ms" }
    return "the tracks \(adverb)tie: fast \(fast / 1000) ms, classic \(classic / 1000) ms"
  }

  @Test func onManySeedsTheVerdictAgreesWithTheRows() throws {
    var tones: Set<RaceReport.Tone> = []
    for seed in 1...Seeds.count(usual: 50, sample: 10) {
      let load = ["load 50", "load 50 at 2-5 every 5", "load 50", "load 50 at 1", "load 50"][Int(seed % 5)]
      let script = finishedRace(of: try run(seed: seed, load))
      let report = RaceReport(script)
      let fast = observedWaits(in: script.race.fast)
      let classic = observedWaits(in: script.race.classic)
      try #require(fast.count == 50, "seed \(seed)")
      try #require(classic.count == 50, "seed \(seed)")
      #expect(report.rows.map(\.fast.microsecondsAtProposer) == report.rows.map { fast[$0.tag] }, "seed \(seed)")
      #expect(report.rows.map(\.classic.microsecondsAtProposer) == report.rows.map { classic[$0.tag] }, "seed \(seed)")
      let typical = sentence(fast: fast.values.sorted()[24], classic: classic.values.sorted()[24], adverb: "typically ")
      let worst = sentence(fast: fast.values.sorted()[49], classic: classic.values.sorted()[49])
      #expect(report.headline == "Over 50 requests, " + typical, "seed \(seed)")
      #expect(report.detail.hasPrefix("At worst, " + worst), "seed \(seed)")
      if load == "load 50" { #expect(report.tone == .won(.fast), "seed \(seed)") }
      tones.insert(report.tone)
    }
    #expect(tones == [.won(.fast), .won(.classic), .neutral])
  }

  @Test(arguments: [UInt64(1), 2, 8]) func theRaceAndTheResultsShowTheSameWaits(seed: UInt64) throws {
    var run = try run(seed: seed, "load 20")
    var replay = ClassicReplay()
    replay.update(for: run)
    try run.perform(line: "load 30")
    replay.update(for: run)
    let rows = finishedRace(of: run).race.rows
    let own = observedWaits(in: run)
    #expect(rows.map(\.fast.microsecondsAtProposer) == rows.map { own[$0.tag] })
    #expect(rows.map(\.classic.microsecondsAtProposer) == replay.waits)
  }

  @Test func unansweredRequestsAreNotHidden() throws {
    let report = RaceReport(finishedRace(of: try run(seed: 1, "load 10", "propose 3 x", "crash 3", "settle")))
    #expect(report.headline.hasPrefix("Over 10 of 11 requests"))
    #expect(report.detail == "The fast track leaves 1 unanswered, and classic Raft 1.")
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
