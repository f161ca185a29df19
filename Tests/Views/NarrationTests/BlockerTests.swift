import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("A blocker is tried before it is named") struct BlockerTests {
  private static let modes: [String] = ["classic", "fast", "recommended"]

  /// A partition that heals before an election, a retry that follows from a message in flight, a loser that is removed,
  /// an election that no timer began, one that a crashed node's vote wins, a wait for a repair that is mostly travel,
  /// a value that the other side of a partition would commit, and a sole voter that elects itself.
  private static let hardSeeds: [UInt64] = [70061, 70133, 71579, 930814, 931590, 2_711_341, 3_511_257, 3_811_104, 4_311_531]

  private var triedKinds: Set<BlockerExperiment.Kind> = []

  @Test mutating func noRequestFinishesWhileItsBlockerStays() throws {
    for seed in Seeds.chosen(usual: 200, sample: [2, 3, 10]) + Self.hardSeeds {
      var user = try EverydayRun(seed: seed, cluster: "nodes=\(seed % 7 == 0 ? 3 : 5) " + Self.modes[Int(seed % 3)])
      var journal = JournalCount()
      var states = [Cluster(settings: user.run.settings)]
      user.proposeAndCrash()
      for _ in 0..<3 + seed % 5 {
        try follow(user.run, &journal, &states)
        checkRows(of: user.run, journal, seed: seed)
        user.pressKey()
      }
      user.perform("wait 2s")
      try follow(user.run, &journal, &states)
      checkRows(of: user.run, journal, seed: seed)
      try checkLives(of: user.run, journal, states, seed: seed)
    }
    #expect(triedKinds.isSuperset(of: [.fault, .leader, .timer]))
  }

  private func follow(_ run: Run, _ journal: inout JournalCount, _ states: inout [Cluster]) throws {
    while var cluster = states.last, cluster.eventCount < run.cursor {
      journal.add(cluster.apply(try #require(run.input(of: cluster.eventCount + 1))), after: cluster)
      states.append(cluster)
    }
  }

  private mutating func check(_ reason: String, _ fate: JournalCount.Fate, in cluster: Cluster, _ place: String) {
    let experiment = BlockerExperiment(reason: reason, fate: fate, cluster: cluster)
    if let kind = experiment.kind { triedKinds.insert(kind) }
    if experiment.isRefuted { Issue.record("\(place), event \(cluster.eventCount), S\(fate.request.node): \(reason)") }
  }

  private mutating func checkRows(of run: Run, _ journal: JournalCount, seed: UInt64) {
    for (position, row) in run.results(0..<run.requestCount).enumerated() where !row.isAnswered && row.outcome != .lost {
      // A committed value's row tells its route first. Ordinary messages in flight are no blocker.
      var finder = StatusFinder(run.cluster)
      guard let blocker = finder.status(ofRequestAt: position).cause?.wordings.first else { continue }
      #expect(row.reasons[0].hasSuffix(blocker), "seed \(seed): \(row.text)")
      check(blocker, journal.fates[position], in: run.cluster, "seed \(seed), row")
    }
  }

  private mutating func checkLives(of run: Run, _ journal: JournalCount, _ states: [Cluster], seed: UInt64) throws {
    for (position, final) in journal.fates.enumerated() where final.answer != nil {
      let life = try #require(run.life(of: final.request.event))
      for wait in life.waits where !wait.isTravel {
        let event = wait.events.upperBound - 1
        var fate = final
        if fate.commit?.event ?? 0 > event { fate.commit = nil }
        check(wait.cause, fate, in: states[event], "seed \(seed), life")
      }
      guard let longest = life.longestWait.map({ life.waits[$0] }) else { continue }
      guard longest.cause.contains(/leader|an election|majority|down|cut off/) else { continue }
      let row = run.results(position..<position + 1)[0]
      // The row may add other waits for the same thing.
      var sums: Set<UInt64> = [longest.microseconds]
      for wait in life.waits where !wait.isTravel && wait != longest { sums.formUnion(sums.map { $0 + wait.microseconds }) }
      #expect(sums.contains { row.reasons[0].hasPrefix("it waited \(durationText($0)) for") }, "seed \(seed): \(row.text)")
      if longest.microseconds >= 1_000_000 { #expect(![.fast, .direct].contains(row.outcome), "seed \(seed): \(row.text)") }
    }
  }

  @Test(arguments: [
    ("recommended", "propose 2 x; deliver all MsgFastProp; crash 1", "waiting ("),
    ("fast", "propose 2 x; deliver all MsgFastProp; crash 1; campaign 2; deliver all MsgVote; crash 3 4", "waiting ("),
    ("fast", "isolate 2; propose 2 x; crash 1; campaign 3; deliver all MsgVote; crash 5", "waiting; S2 has no majority"),
    ("fast", "isolate 2; propose 2 x; propose 3 y", "waiting; it cannot reach the leader: S2 is cut off from S1"),
    ("fast", "contend 2 y 4 x; step 10; crash 1; settle", " s for an election; it lost index 2 to"),
    ("fast", "propose 2 x; play until committed any x; crash 1; drop all; settle", "delayed; it waited"),
    ("fast", "propose 2 x; play until committed any x; crash 2; wait 2s; restart 2; settle", " s for S2 to restart"),
  ])
  func row(mode: String, script: String, phrase: String) throws {
    let run = try Run("nodes=5 seed=1 drop-when-down " + mode, script)
    let texts = run.results(0..<run.requestCount).map(\.text)
    #expect(texts.contains { $0.contains(phrase) }, "\(texts)")
  }

  @Test func aCrashAfterAVoteIsNotBlamed() throws {
    let run = try Run("nodes=3 seed=27011 drop-when-down recommended", "propose 2 x; deliver all MsgFastProp; crash 3; settle")
    let text = run.results(0..<1)[0].text
    #expect(text.contains("counted the acks itself") && !text.contains("S3 was down"), "\(text)")
  }

  @Test func aWaitBehindACutIncludesTheTravelOfARival() throws {
    let script = "partition 1 2 3 4 5 | 6 7; propose 2 x; propose 6 y; wait 60ms; heal; wait 2s"
    let run = try Run("nodes=7 seed=27019 drop-when-down fast", script)
    let life = try #require(run.life(of: run.cluster.requestHistory.records[1].event))
    let wait = try #require(life.waits.first { $0.cause.contains("S6 is cut off from S1") })
    // Only the trip to S7 comes before it.
    #expect((45_000...60_000).contains(wait.microseconds), "\(life.waits)")
  }

  @Test(arguments: 1...10) func aRowGivesAWaitThatTheTravelOfARivalFills(seed: Int) throws {
    let script = "partition 1 2 | 3 4 5; propose 1 x; propose 2 z; step 5; heal; wait 2s"
    let run = try Run("nodes=5 seed=\(seed) drop-when-down classic", script)
    let text = run.results(0..<1)[0].text
    #expect(text.contains(" ms for a majority"), "\(text)")
  }
}
