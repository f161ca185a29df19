import Races
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Race") struct RaceTests {
  private func race(_ lines: String, nodes: Int = 5, lossPermille: Int = 0) throws -> Race {
    var race = Race(settings: ClusterSettings(nodeCount: nodes, seed: 7), lossPermille: lossPermille)
    for line in lines.split(separator: "\n") { try race.perform(line: String(line)) }
    return race
  }

  @Test("A race can be rerun on another network, where the result depends on the proposer") func networks() throws {
    var run = Run(settings: ClusterSettings(nodeCount: 5, seed: 7))
    for line in ["campaign 1", "settle", "propose 3 x", "settle"] { try run.perform(line: line) }
    var script = RepeatableRace(replaying: run)
    script.settle()
    try script.perform(.propose(.id(NodeID(5)), "y"))
    script.settle()
    #expect(script.race.rows.map { $0.marginMicroseconds?.signum() } == [1, 1])
    script.change { $0.network = .regions }
    #expect(script.isFinished)
    #expect(script.race.rows.map { $0.marginMicroseconds?.signum() } == [-1, 1])
    script.change { $0.appendsEagerly = true }
    #expect(script.race.rows.map { $0.marginMicroseconds?.signum() } == [0, 1])
    script.change { $0 = RaceOptions(for: run.settings) }
    #expect(script.race.rows.map { $0.marginMicroseconds?.signum() } == [1, 1])
  }

  @Test("A follower's proposal commits one message delay earlier on the fast track, at the leader and everywhere") func uncontended() throws
  {
    let race = try race(
      """
      campaign 1
      settle
      propose 3 x
      settle
      """)
    let row = try #require(race.rows.first)
    #expect(race.rows.count == 1)
    #expect(row.fast.track == .fast && row.classic.track == .classic)
    #expect(row.fast.delaysToCommit == 2 && row.classic.delaysToCommit == 3)
    #expect(row.fast.delaysEverywhere == 3 && row.classic.delaysEverywhere == 4)
    #expect(row.delaysAhead == 1)
    #expect(row.fast.fallBacks.isEmpty)
    #expect(try #require(row.fast.microseconds) < #require(row.classic.microseconds))
    #expect([row.fast.index, row.classic.index] == [2, 2])
    #expect([row.fast.delaysAtProposer, row.classic.delaysAtProposer] == [3, 4])
    #expect(race.standing.text == "the fast lane committed 1 of 1, the classic lane 1; fast leads by 1 message delay over 1 proposal")
  }

  @Test("Direct commits answer after two delays, even before the leader commits") func direct() throws {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=3 jitter=0 tick=1s round-trips=20ms,200ms,200ms", rules: .current))
    for line in ["campaign 1", "settle", "propose 2 x", "settle"] { try run.perform(line: line) }
    var script = RepeatableRace(replaying: run)
    script.settle()
    script.change { $0.commitsDirectly = true }
    let row = try #require(script.race.rows.first)
    #expect(row.fastProgress.answeredAfter == 2 && row.fastProgress.committedAfter == 2 && row.classicProgress.answeredAfter == 4)
    #expect(row.fastProgress.microseconds == 20_000 && row.fastProgress.microsecondsAtLeader == 30_000)
    #expect(row.verdict == "Your settings win by 20 ms.")
  }

  @Test("An answer by votes is no fallback, even if the leader committed on acknowledgements") func answeredByVotes() throws {
    let trips = "70ms,70ms,120ms,155ms,100ms,200ms,200ms,140ms,260ms,115ms"
    var race = Race(settings: try ScenarioSettings.parse("cluster direct jitter=0 tick=2s round-trips=\(trips)", rules: .current))
    for line in ["campaign 1", "settle", "propose 2 x", "settle"] { try race.perform(line: line) }
    let result = try #require(race.rows.first).fast
    #expect(result.track == .classic && result.microsecondsAtProposer == 120_000 && result.fallBacks.isEmpty)
  }

  @Test("A commit is no answer while the proposer is down") func crashedProposer() throws {
    var race = try race("campaign 1\nsettle\npropose 3 x\ncrash 3\nsettle")
    let row = try #require(race.rows.first)
    #expect(row.fast.isCommitted && !row.fast.isAnswered && row.waitText == "both lanes are waiting for the proposer to restart")
    for line in ["restart 3", "settle"] { try race.perform(line: line) }
    #expect(race.rows.first?.verdict == "No winner: both lanes waited for the proposer to restart.")
  }

  @Test("The leader's own proposal gains nothing, and the row says why") func leaderProposes() throws {
    let race = try race(
      """
      campaign 1
      settle
      propose 1 x
      settle
      """)
    let row = try #require(race.rows.first)
    #expect(row.fast.delaysToCommit == 2 && row.classic.delaysToCommit == 2)
    #expect(row.delaysAhead == 0)
    #expect(row.fast.fallBacks.map(\.kind) == [.leaderProposed])
  }

  @Test("A value that a removed node forwards is not blamed on missing votes") func forwarded() throws {
    var settings = ClusterSettings(nodeCount: 3, seed: 7)
    settings.options = .tuned
    var race = Race(settings: settings)
    for line in ["campaign 1", "settle", "remove 2", "settle", "propose 2 x", "play 200"] { try race.perform(line: line) }
    let result = try #require(race.rows.last).fast
    #expect(result.delaysToCommit == 3)
    #expect(result.fallBacks == [])
  }

  @Test("Competing proposals fall back to the classic track, each with a reason") func contention() throws {
    let race = try race(
      """
      campaign 1
      settle
      contend 2 a 3 b 4 c
      settle
      """)
    #expect(race.rows.map(\.tag) == ["a", "b", "c"])
    #expect(race.rows.allSatisfy { $0.fast.isCommitted && $0.classic.isCommitted })
    let kinds = race.rows.flatMap { $0.fast.fallBacks.map(\.kind) }
    #expect(kinds.contains(.lostIndex))
    #expect(race.rows.allSatisfy { $0.fast.track == .fast || !$0.fast.fallBacks.isEmpty })
    #expect(race.standing.fallBackCount > 0)
  }

  @Test("Without a fast quorum of live voters, the row names the missing ones") func missingVoters() throws {
    let race = try race(
      """
      campaign 1
      settle
      crash 4
      crash 5
      propose 3 x
      settle
      """)
    let row = try #require(race.rows.first)
    #expect(row.fast.track == .classic)
    #expect(row.fast.fallBacks.map(\.kind) == [.tooFewVotes])
    #expect(row.fast.fallBacks[0].cause == .unreachableVoters(down: [4, 5], cutOff: [], needed: 4))
  }

  @Test("Both lanes get the same message loss, everything commits, and every fallback has a reason", arguments: [UInt64(1), 2, 3, 4, 5])
  func loss(seed: UInt64) throws {
    var race = Race(settings: ClusterSettings(nodeCount: 5, seed: seed), lossPermille: 150)
    try race.perform(line: "campaign 1")
    race.settle()
    for (number, node) in [2, 3, 4, 5, 2, 3].enumerated() {
      try race.perform(line: "propose \(node) v\(number)")
      race.play(until: race.time + 200_000)
    }
    race.settle()
    #expect(race.rows.count == 6)
    #expect(race.standing.fastCommitCount == 6 && race.standing.classicCommitCount == 6)
    #expect(race.rows.allSatisfy { $0.fast.track == .fast || !$0.fast.fallBacks.isEmpty })
    #expect(race.fast.cluster.violations.isEmpty && race.classic.cluster.violations.isEmpty)
  }

  @Test("A race replays a session's proposals and faults in both lanes, and the fast lane matches the session") func replays()
    throws
  {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named("first-steps")).scenario(), file: "first-steps")
    runner.runToEnd()
    var race = Race(replaying: runner.run)
    race.settle()
    #expect(race.rows.map(\.tag) == runner.run.cluster.requests.map(\.value.tag))
    #expect(race.standing.fastCommitCount == race.rows.count)
    #expect(race.fast.cluster.commits.records.map(\.tag) == runner.run.cluster.commits.records.map(\.tag))
    #expect(race.omissions.isEmpty)
  }

  @Test("After every event of a random race, the rows match the cores' recorded commits and the message paths")
  func equalsCore() throws {
    var comparedCount = 0
    var fastCount = 0
    var fallBackCount = 0
    for seed in 1...Seeds.count(usual: 40, sample: 5) {
      var random = RandomRace(seed: seed)
      while let race = random.next() {
        for row in race.rows {
          for (result, progress, witness) in [
            (row.fast, row.fastProgress, random.fast), (row.classic, row.classicProgress, random.classic),
          ] {
            if let problem = witness.violation(to: result, isRetried: progress.retryCount > 0) {
              Issue.record("seed \(seed), step \(random.stepCount), \(row.tag): \(problem); shown is \(result)")
              return
            }
          }
        }
        let fastAttempts: Int = race.rows.reduce(0) { $0 + 1 + $1.fastProgress.retryCount }
        let classicAttempts: Int = race.rows.reduce(0) { $0 + 1 + $1.classicProgress.retryCount }
        #expect(fastAttempts == random.fast.fates.count && classicAttempts == random.classic.fates.count)
      }
      let rows = random.race.rows
      comparedCount += rows.count { $0.fast.isCommitted && $0.classic.isCommitted }
      fastCount += rows.count { $0.fast.track == .fast }
      fallBackCount += rows.reduce(0) { $0 + $1.fast.fallBacks.count }
      #expect(rows.allSatisfy { $0.fast.track != .classic || !$0.fast.fallBacks.isEmpty }, "seed \(seed)")
    }
    // Guard against passing vacuously.
    #expect(comparedCount > Sample.size(3, full: 50))
    #expect(fastCount > Sample.size(3, full: 20))
    #expect(fallBackCount > Sample.size(3, full: 20))
  }

  @Test("Once the other side of a partition has a leader, a proposal no longer waits for an election") func partitioned() throws {
    var race = Race(settings: ClusterSettings(nodeCount: 5, seed: 1))
    for line in ["campaign 1", "settle", "partition 1 2 | 3 4 5", "propose 2 x", "campaign 4", "settle"] { try race.perform(line: line) }
    #expect(race.rows.first?.waitText == "both lanes are waiting for a link to the new leader")
  }

  @Test("After a leader crash both lanes commit once, and neither wins", arguments: [UInt64(1), 2, 3, 4, 5])
  func leaderCrash(seed: UInt64) throws {
    var race = Race(settings: ClusterSettings(nodeCount: 5, seed: seed))
    for line in ["campaign 1", "settle", "crash 1", "propose 2 x", "settle", "propose 2 y", "settle"] { try race.perform(line: line) }
    let row = try #require(race.rows.first)
    #expect(row.classicProgress.retryCount > 0)
    #expect(row.marginMicroseconds == nil)
    #expect(row.verdict == "No winner: both lanes waited for an election.")
    #expect(race.rows.map(\.tag) == ["x", "y"])
    #expect(race.rows.last?.marginMicroseconds != nil)
    for run in [race.fast, race.classic] {
      let tags = run.cluster.commits.records.map(\.tag).filter { $0 == "x" || $0 == "y" }
      #expect(tags == ["x", "y"])
    }
  }

  @Test("A difference within the jitter is a tie") func tie() throws {
    var row = try #require(try race("campaign 1\nsettle\npropose 3 x\nsettle").rows.first)
    row.fast.microsecondsAtProposer = 26_000
    row.classic.microsecondsAtProposer = 30_000
    #expect(row.verdict == "It is a tie.")
    row.classic.microsecondsAtProposer = 33_000
    #expect(row.verdict == "Fast Raft wins by 7 ms.")
    // If both tracks take three message delays, each of the three messages can add jitter.
    // A difference of up to three times the jitter is then a tie.
    row.classicProgress.answeredAfter = 3
    #expect(row.verdict == "It is a tie.")
    row.classic.microsecondsAtProposer = 13_000
    #expect(row.verdict == "Classic Raft wins by 13 ms.")
  }

  @Test("Commands that name messages are refused, with what is accepted") func refuses() throws {
    var race = try race("campaign 1\nsettle")
    #expect(throws: CommandFailure.self) { try race.perform(line: "deliver all") }
    #expect(throws: CommandFailure.self) { try race.perform(line: "expect leader 1") }
  }
}

/// A race between the classic and fast tracks with random proposals and faults, and an independent checker for each of the two clusters.
private struct RandomRace {
  private(set) var race: Race
  private(set) var fast: RaceWitness
  private(set) var classic: RaceWitness
  private let randomness: Randomness
  private(set) var stepCount: UInt64 = 0

  init(seed: UInt64) {
    race = Race(settings: ClusterSettings(nodeCount: 3 + Int(seed % 3), seed: seed), lossPermille: seed % 2 == 0 ? 0 : 60)
    (fast, classic) = (RaceWitness(nodeCount: race.fast.settings.nodeCount), RaceWitness(nodeCount: race.fast.settings.nodeCount))
    randomness = Randomness(seed: seed)
  }

  /// Advances the race by one event and returns it, or returns nil if it has ended.
  mutating func next() -> Race? {
    stepCount += 1
    if stepCount > 140 { return nil }
    if let line = line() { _ = try? race.perform(line: line) } else { race.playForward() }
    fast.see(race.fast)
    classic.see(race.classic)
    return race
  }

  private func line() -> String? {
    if stepCount == 1 { return "campaign 1" }
    func draw(_ subject: UInt64, _ bound: Int) -> Int {
      Int(randomness.draw(.action, subject: subject, ordinal: stepCount, below: UInt64(bound)))
    }
    let node = 1 + draw(2, race.fast.settings.nodeCount)
    switch draw(1, 100) {
    case 0..<7 where stepCount > 24: return "propose \(node) v\(stepCount)"
    case 7 where stepCount > 40: return "crash \(node)"
    case 8, 9: return "restart all"
    case 10 where stepCount > 40: return "cut \(node) \(1 + draw(3, race.fast.settings.nodeCount))"
    case 11, 12: return "heal"
    case 13 where stepCount > 40: return "campaign \(node)"
    default: return nil
    }
  }
}

extension Race {
  fileprivate mutating func perform(line: String) throws {
    if let command = try Command.parse(line) { try perform(command) }
  }
}
