import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@Suite("Replaying with other settings") struct ReplayTests {
  private func replayed(_ run: Run, with words: String) throws -> Run {
    var work = try WhatIf(replaying: run, with: words, through: run.eventCount)
    while true {
      if let result = work.advance() { return result }
    }
  }

  private func committedTags(_ run: Run) -> [String] { run.cluster.commits.records.filter { $0.request != nil }.map { $0.tag } }

  @Test func unchangedSettingsGiveTheSameEvents() throws {
    for seed in Seeds.range(usual: 200, sample: 6) {
      var run = try Run.opened(seed: seed, isFast: seed % 2 == 0, seed % 3 == 0 ? "load 20 with crashes" : "")
      var inputs = RandomInputs(seed: seed)
      for _ in 0..<150 { _ = try? run.perform(Command(for: inputs.next(run.cluster))) }
      let again = try replayed(run, with: "seed=\(seed)")
      #expect(again.branch == 1)
      #expect(committedTags(again) == committedTags(run), "seed \(seed)")
      #expect(again.results(0..<again.requestCount).map { $0.outcome } == run.results(0..<run.requestCount).map { $0.outcome })
    }
  }

  @Test func preVoteSparesARejoinItsElection() throws {
    let run = try Run.opened("isolate 3; wait 5s; heal; wait 5s")
    let again = try replayed(run, with: "prevote")
    #expect(run.cluster.leaderTermLast > 1)
    #expect(again.cluster.leaderTermLast == 1)
    #expect(again.revision?.summary.contains("run ends in term 1 instead of \(run.cluster.leaderTermLast)") == true)
    #expect(try replayed(again, with: "prevote=off").cluster.leaderTermLast > 1)
  }

  @Test("A setting that only lengthens the first election does not cut a later request short") func gapsStay() throws {
    let commands = ["campaign 1", "wait 125ms", "propose 3 x", "wait 39ms", "partition 1 2 3 | 4 5 6 7", "wait 1361ms", "heal", "settle"]
    let run = try Run.passing((["cluster nodes=7 seed=99 classic drop-when-down"] + commands).joined(separator: "\n"))
    let again = try replayed(run, with: "prevote")
    #expect(again.results(0..<1).map(\.outcome) == [.classic])
    #expect(again.revision?.summary.hasPrefix("With prevote, every request ends as before.") == true)
  }

  @Test func theRecommendedModeHasTheFastTrack() throws {
    let run = try Run.opened(isFast: false, "propose 2 x; settle")
    #expect(try replayed(run, with: "recommended").settings.fastPath)
    #expect(try !replayed(run, with: "classic recommended").settings.fastPath)
  }

  @Test func aValueThatDisplacesACommittedOneIsNotLost() throws {
    let talk = try #require(BuiltInScenario.named("break-m8b")).scenario()
    var runner = ScenarioRunner(scenario: talk, file: "break-m8b")
    runner.runToEnd()
    var run = runner.run
    for _ in 0..<60 { run.apply(run.nextStepInput()) }
    let winner = try #require(run.results(0..<run.requestCount).first { $0.label == "y" })
    #expect(winner.outcome == .recovered && winner.reasons.first == "it took index 2, where ‘x’ was committed")
  }

  @Test func aValueThatDisplacesACommittedOneIsAnsweredOnceItsNodeCommitsIt() throws {
    let lines = "propose 2 a to 1 3; deliver all FastVote; crash 1; propose 5 b to 4; campaign 5 with 4 3; settle"
    let run = try Run("nodes=5 fast break=M2", lines)
    #expect(run.cluster.node(5)?.knownCommit ?? 0 >= 2)
    let winner = try #require(run.results(0..<run.requestCount).first { $0.label == "b" })
    #expect(winner.isAnswered && winner.timeText.isEmpty)
  }

  @Test func aMovedValueEndsDifferentlyFromOneThatWonItsIndex() throws {
    let again = try replayed(try Run.opened("contend 2 a 4 b; settle"), with: "recommended")
    #expect(again.compare(branch: 0)?.conclusion == "S1 leads in both, and 2 of 2 requests end differently.")
  }

  @Test(arguments: ["classic", "recommended", "slow-disks", "latency=80ms", "nodes=3"])
  func theBranchHasItsOwnSettingsWhereverItGoes(words: String) throws {
    let run = try Run.opened("propose 2 x; settle; propose 3 y; settle")
    var again = try replayed(run, with: words)
    let settings = try ScenarioSettings.parse("cluster \(words)", rules: .current).forNewCluster()
    #expect(again.settings == settings)
    #expect(committedTags(again) == ["x", "y"])
    var log = WorkLog(settings: run.settings, known: 0)
    let restored = try #require(WorkLog.run(from: log.firstLine + log.newLines(of: again), lesson: nil))
    for copy in [try Run.passing(again.sessionText()), try ShareToken.open(ShareToken(again).text).run, restored] {
      #expect(copy.stateDigest() == again.stateDigest())
    }
    again.seek(to: 0)
    again.apply(.campaign(2))
    again.seek(to: 0)
    #expect(again.settings == settings)
    again.checkout(0)
    #expect(again.stateDigest() == run.stateDigest())
  }

  @Test(arguments: ["", "prevot", "recorded", "lease-reads", "nodes=2"]) func impossibleSettingsAreRefused(words: String) throws {
    let run = try Run.passing("given log 3 a t1\ncampaign 3\nsettle\n")
    #expect(throws: CommandFailure.self) { try WhatIf(replaying: run, with: words, through: run.eventCount) }
  }
}
