import ClusterView
import ClusterViewBuilder
import Raft
import RaftSession
import RaftSimulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("The board on the smallest screen") struct BoardTests {
  private static let size = Size(width: 80, height: 24)

  private func driver(after keys: String, nodes: Int = 5) -> ScreenDriver {
    let driver = ScreenDriver.opening(nodes: nodes)
    driver.type(keys)
    return driver
  }

  private func fans(_ driver: ScreenDriver) throws -> [BoardReader.DrawnFan] {
    try BoardReader(driver.application.frame(size: Self.size, glyphs: .unicode)).fans()
  }

  @Test func theFirstScreenShowsTheElection() throws {
    let driver = driver(after: "")
    driver.application.welcome()
    let fans = try fans(driver)
    #expect(fans.prefix(2).map(\.label) == ["request vote t1", "vote reply"])
    #expect(fans.dropFirst().first?.remarks[1] == "wins")
  }

  @Test func oneStillShowsAWholeFastCommit() throws {
    let fans = try fans(driver(after: "p\n}}}"))
    #expect(fans.prefix(3).map(\.label) == ["propose x +vote", "vote index 2", "append x +commit"])
    #expect(fans.flatMap(\.remarks.values).filter { !$0.isEmpty } == ["commits", "answers"])
  }

  @Test func eachVoterOfACollisionVotesForWhatCameFirst() throws {
    let fans = try fans(driver(after: "p\n}}}}24P}"))
    let votes = try #require(fans.first { $0.label == "vote index 3" })
    #expect(votes.answers.count == 2)
    for (voter, value) in votes.answers {
      #expect(fans.first { $0.remarks[voter] == "1st" }?.label == "propose \(value) +vote")
    }
  }

  @Test func theWavesOfACollisionAreNumberedForOneValue() {
    #expect(driver(after: "p\n}}}}24P}").picture(80, 24).contains(/delay 1 of y ─+ +delay 2 of y, in flight/))
  }

  @Test func allRepliesToTwoCandidatesAreDrawn() throws {
    let replies = try fans(driver(after: "K2t5t}")).filter { $0.label == "vote reply" }
    #expect(replies.flatMap(\.answers.values).sorted() == ["no", "no", "no", "no", "yes", "yes"])
  }

  @Test func aRefusalGivesItsReason() throws {
    let driver = driver(after: ":isolate 5\n:propose 1 x\n:deliver all\n:deliver all\n:drop all\n:crash 1\n:heal\n5t}")
    let request = try #require(try fans(driver).last { $0.label.hasPrefix("request") })
    #expect(request.remarks[3] == "newer log")
  }

  @Test(arguments: [5, 9]) func everyCandidateHasATally(nodes: Int) {
    let picture = driver(after: "2345t", nodes: nodes).picture(80, 24)
    #expect(picture.ranges(of: "1 of \(nodes / 2 + 1)").count == 4, "\(picture)")
  }

  @Test func everyOpenIndexHasATally() {
    let picture = driver(after: "p\np\n}").picture(80, 24)
    #expect(picture.ranges(of: "●●○○│○").count == 2, "\(picture)")
  }

  @Test func aProposalBehindAGapSaysSo() {
    let picture = driver(after: "p\n:drop all\np\n}").picture(80, 24)
    #expect(picture.contains("waits for 2"), "\(picture)")
    #expect(picture.contains(" gap "), "\(picture)")
  }

  @Test func aSlowMessageIsLate() throws {
    #expect(try fans(driver(after: ":slow 4\np\n}}")).contains { $0.label == "propose x" && $0.remarks == [4: "late"] })
  }

  @Test(arguments: [("|\n", "S1,S2: no quorum"), ("|24\n", "side B: no quorum"), (":slow 4\n", "slow +100 ms"), (":cut 1>3\n", "cut →S3")])
  func aFaultStaysVisible(keys: String, text: String) {
    let picture = driver(after: keys).picture(80, 24)
    #expect(picture.contains(text), "\(picture)")
  }

  @Test(arguments: 3...9) func theFastCommitStandsOneDelayLeftOfTheClassicOne(nodes: Int) throws {
    let lines = driver(after: "p\n}}}}F", nodes: nodes).picture(80, 24).split(separator: "\n").map { Array($0) }
    let axis = try #require(lines.first { $0.starts(with: " time →") })
    let commits = lines.compactMap { $0.firstRange(of: Array("▶commits"))?.lowerBound }
    #expect(commits.map { axis.prefix($0 + 4).last(where: \.isNumber) } == ["2", "3"])
  }

  @Test func noEffectIsLeftOfItsCause() throws {
    var pairCount = 0
    for seed in Seeds.range(usual: 200, sample: 20) {
      var run = Run(settings: RandomInputs.settings(seed: seed))
      for line in ["campaign 1", "settle"] { _ = try run.perform(line: line) }
      var inputs = RandomInputs(seed: seed)
      for _ in 0..<100 { run.apply(inputs.next(run.cluster)) }
      let waves = run.clusterView().waves.map { $0.fans.flatMap(\.messages) }
      for (position, wave) in waves.enumerated() {
        for cause in wave where cause.status == .received {
          let arrival = try #require(cause.endedIn)
          let misplaced = waves[...position].joined().filter { $0.from == cause.to && $0.sentIn >= arrival }
          #expect(misplaced.isEmpty, "seed \(seed)")
          pairCount += waves[position...].joined().count { $0.sentIn == arrival }
        }
      }
    }
    #expect(pairCount > 100)
  }
}
