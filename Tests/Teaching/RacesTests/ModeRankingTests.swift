import Races
import Raft
import Runs
import Simulation
import Testing

@Suite("A race gives credit to the mechanism") struct ModeRankingTests {
  private func report(_ cluster: String, _ commands: String) throws -> RaceReport {
    var run = Run(settings: try ScenarioSettings.parse("cluster " + cluster, rules: .current))
    for line in ["campaign 1"] + commands.split(separator: "; ") { try run.perform(line: String(line)) }
    var script = RepeatableRace(replaying: run)
    script.jumpToEnd()
    return RaceReport(script)
  }

  @Test("On equal links, each mechanism saves one delay, whichever mode the run has", arguments: ["fast", "recommended", "tuned"])
  func equalLinks(mode: String) throws {
    let report = try report("jitter=0 \(mode)", "settle; propose 2 x; settle")
    let winners = ["fast": "Fast Raft wins: 30", "recommended": "The recommended settings win: 20", "tuned": "Your settings win: 30"]
    #expect(report.headline == "\(winners[mode] ?? "") ms against 40 ms in classic Raft")
    #expect(report.detail.hasPrefix("The recommended settings beat both: 20 ms.") == (mode != "recommended"))
    #expect(report.details.last == "Direct commits save 10 ms, and the fast track 10 ms more.")
    #expect(report.ranking?.mean(in: .paper) == 30_000)
    #expect(report.rows[0].modes.contains(.custom) == (mode == "tuned"))
  }

  @Test func onThreeRegionsTheFastTrackAddsNothing() throws {
    let report = try report("nodes=3 recommended jitter=0 tick=1s round-trips=90ms,110ms,210ms", "settle; propose 2 x; settle")
    #expect(report.headline == "The recommended settings win: 90 ms against 180 ms in classic Raft")
    #expect(report.detail == "Direct commits save 90 ms, and the fast track adds nothing.")
  }

  @Test func theRecommendedSettingsWinACollisionThatThePapersRulesLose() throws {
    let report = try report("seed=32 fast", "settle; contend 4 x 3 y; settle")
    #expect(report.headline.hasPrefix("Over 2 requests, classic Raft wins: "))
    #expect(report.details[0].contains("beat both") && report.details[1].hasSuffix(" may be chance."), "\(report.detail)")
    let ranking = try #require(report.ranking)
    #expect(ranking.mean(in: .paper) > ranking.mean(in: .classic))
  }

  @Test func aWriteAtTheLeaderIsATie() throws {
    let report = try report("jitter=0 fast", "settle; propose 1 x; settle")
    #expect(report.headline == "Classic Raft and Fast Raft tie: 20 ms" && report.detail == "The recommended settings take 20 ms.")
  }

  @Test func aLostQuorumIsAnOutageEvenWithoutAnElection() throws {
    let commands = "settle; propose 2 x; settle; propose 2 z; wait 38ms; cut 1-2 1-3; propose 3 u; wait 900ms; heal; settle"
    let report = try report("nodes=3 seed=33 recommended", commands)
    #expect(report.headline.hasPrefix("Without outages, "))
    #expect(try #require(report.ranking).mean(in: .classic) < 60_000)
  }
}
