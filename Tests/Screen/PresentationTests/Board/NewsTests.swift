import ClusterView
import Explanations
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("The headline tells the story of each step") struct NewsTests {
  private func presenter(_ cluster: String = "fast") throws -> ScreenDriver {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=1 " + cluster, rules: .current)).run))
    driver.type("v")
    return driver
  }

  /// The banner and the line under the panes.
  private func news(_ driver: ScreenDriver) -> String {
    let lines = driver.picture(80, 24).split(separator: "\n", omittingEmptySubsequences: false)
    return [lines[1], lines[22]].map { $0.split(separator: " ").joined(separator: " ") }.joined(separator: " ")
  }

  /// The news after each press of a key, until the key no longer moves the cursor.
  private func story(_ driver: ScreenDriver, key: String, count: Int) -> [String] {
    (0..<count).compactMap { _ in
      let cursor = driver.application.cursor
      driver.type(key)
      return driver.application.cursor == cursor ? nil : news(driver)
    }
  }

  @Test(arguments: [
    ("fast", "p\n}", "All 5 nodes now hold ‘x’."),
    ("fast", "P", "Clients propose ‘x’ at S2 and ‘y’ at S3."),
    ("fast", "45x", "S4 and S5 crash."),
    ("fast", "p\n3}", "on the fast track after 2 delays."),
    ("fast", "p\n}}}}", "S2, S3, S4 and S5 acknowledge what is already committed."),
    ("fast", "p\n}}Kd}}}}}", "S4 commits the recovered ‘x’ again, with its no-op."),
    ("fast", "p\n}Kd2t}}}}}", "S3, S4 and S5 now know that ‘x’ is committed."),
    ("fast", "p\n}}:deliver 1>3\nKd2t}}}", "S3 rewrites ‘x’ with the term in S2's log."),
    ("fast nodes=3", "3x2p\n}}}}}3X}}}", "S1 learns that S3 is behind."),
    ("classic", "2t2p\n", "‘x’ is lost: S2 dropped it: it knew no leader."),
    ("classic", "K2t3t:contend 2 x 3 y\n", "‘x’ and ‘y’ are lost: S2 and S3 knew no leader."),
    ("classic", "123x4t4t", "S4 starts an election in term 3."),
  ])
  func headline(cluster: String, keys: String, expected: String) throws {
    let driver = try presenter(cluster)
    driver.type(keys)
    #expect(news(driver).contains(expected))
  }

  @Test(arguments: [
    ("recommended move-losers off", "p\n}}}}", "a node's first proposal goes through the leader"),
    ("recommended", "p\n}}", "S2 counted the votes itself"), ("recommended", "P}}}}", "so the leader moved it"),
    ("fast nodes=4", "34x2p\n}}}}3X}}}}}", "it waited 175 ms for a majority"),
    ("fast", ":isolate 1\n:campaign 2\n}}:read 1 k\n", "S1 is a stale leader, without a majority"),
    ("fast", "|\n1p\n}}}}", "S1 has no majority"),
    ("classic", ":isolate 1\n3t}}}}:read 1 k\n:wait 800\n:heal\n:wait 3000\n", "for a majority"),
  ])
  func reason(cluster: String, keys: String, expected: String) throws {
    let driver = try presenter(cluster)
    driver.type(keys + "v")
    #expect(driver.picture(180, 50).contains(expected), "\(driver.picture(180, 50))")
  }

  @Test func rejectionsAreNotCalledVotes() throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=18017 fast", rules: .current)).run))
    driver.type(":partition 1 2 3 | 4 5\n:contend 2 x 4 y\n}}}}}C}}v")
    #expect(news(driver).contains("the replies of S1"))
  }

  @Test func aLostRejectionIsNotAnnouncedAsAVote() throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=31044 recommended", rules: .current)).run))
    driver.type("24P}:drop 1>4 MsgFastVote\n")
    #expect(driver.picture(180, 50).contains("S1's reply to S4 is dropped"))
  }

  @Test func aReadDoesNotWaitForTheVotesOfALoser() throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=21718 classic", rules: .current)).run))
    driver.type("5x1p\n}}}5X5t}}}}:read 3 k\n")
    #expect(driver.picture(180, 50).contains("there is no leader"))
  }

  @Test func theOldCopyOfAMovedValueIsNotItsFate() throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=20100 recommended", rules: .current)).run))
    driver.type(":remove 5\n}2p\n}K}}")
    let fates = driver.application.run.whyNot(.commit(index: 3, content: nil)).fates
    #expect(fates.count == 1 && !fates[0].contains("‘x’"), "\(fates)")
    driver.type(":drop all\n:restart 1\n:campaign 2 with 3 4\n")
    #expect(driver.picture(180, 50).contains("It can still commit, at index 4"))
  }

  @Test(arguments: [
    ("seed=18916 fast", ":cut 1-2\np\n}}:wait 8000\n", "it waited 2.6 s for an election"),
    ("seed=22404 recommended", "45x2p\n}}}}3x:propose 2 y\n}}:wait 3000\n3X:wait 3000\n", "it waited 2.9 s for a majority"),
    ("seed=32144 fast", ":partition 1 2 | 3 4 5\n2p\n}}3t:settle\n4p\n:settle\nC:settle\n", "it waited 299 ms for a majority"),
  ])
  func aRowAddsUpTheWaitsForOneThing(cluster: String, keys: String, expected: String) throws {
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster " + cluster, rules: .current)).run))
    driver.type(keys)
    #expect(driver.picture(180, 50).contains(expected), "\(driver.picture(180, 50))")
  }

  @Test func aRivalBehindAPartitionIsNoCollision() throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=34066 recommended", rules: .current)).run))
    driver.type(":partition 1 2 | 3 4 5\n2p\n}}}K4p\n:reconnect 1 3\n:reconnect 2 3\nL")
    #expect(driver.picture(180, 50).contains("S4 and S5 were cut off"), "\(driver.picture(180, 50))")
  }

  @Test(arguments: [
    ("seed=1 classic", ":remove 1\n:settle\n"), ("seed=35055 recommended", "1p\nK}t}"), ("seed=1 fast", "P}}}K:wait 4000\ngG"),
    ("seed=1 recommended", ":isolate 1\n:propose 1 a\n:propose 3 b\n}}:wait 4000\n"),
  ])
  func aLongStepIsToldByOneMoment(cluster: String, keys: String) throws {
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster " + cluster, rules: .current)).run))
    driver.type(keys)
    let picture = driver.picture(180, 50)
    let news = try #require(driver.application.context().news)
    #expect(news.items.count > 1)
    #expect(news.items.filter { picture.contains($0.sentence) } == [news.lead], "\(picture)")
  }

  @Test func anElectionMattersMoreThanTheRetryThatItCauses() throws {
    let retry = NewsItem(.retry, event: 9, .fastTrack, "A retry.")
    #expect(News([retry, NewsItem(.election, event: 5, .election, "An election.")]).lead.kind == .election)
  }

  @Test func aSlowLinkIsNotBlamedForAnElection() throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=38122 recommended", rules: .current)).run))
    driver.type(":slow 5 200\n:crash 4\n:propose 3 x\n}}}:transfer 3\n:propose 2 y\n}}")
    #expect(driver.picture(150, 45).contains(/y S2 .*waiting\n/), "\(driver.picture(150, 45))")
  }

  @Test func theNoticeOfACommitTakesADelay() throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=40067 recommended", rules: .current)).run))
    driver.type(":isolate 1\n:propose 1 old\n:propose 2 new\n}:reconnect 1>2 1>3\n:step 170\n:heal\n}}}")
    #expect(driver.picture(150, 45).contains(/9▲~10 11 12✓/), "\(driver.picture(150, 45))")
  }

  /// For the cases that depend on an exact schedule, in which the proposer votes too.
  private func driverWithFormerRules(_ words: String) throws -> ScreenDriver {
    var settings = try ScenarioSettings.parse("cluster recommended " + words, rules: .current).forNewCluster()
    settings.rules = .release11
    return ScreenDriver(ClusterScreen(run: Start(clusterWithExactly: settings).run))
  }

  @Test func aLifeOmitsTheAckOfARival() throws {
    let driver = try driverWithFormerRules("nodes=7 seed=41398")
    driver.type(":crash 7\n:contend 2 a 3 b 4 c\n}K:drop all from 1\n:follow b\n")
    #expect(driver.picture(150, 45).contains(/118 .*the ack from S1 is dropped/), "\(driver.picture(150, 45))")
  }

  @Test func aRefusalToVoteNamesItsIndex() throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=41052 recommended", rules: .current)).run))
    driver.type(":contend 2 a 3 b\n}")
    let picture = driver.picture(150, 45)
    #expect(picture.contains("abstain") && !picture.contains(" for  "), "\(picture)")
  }

  @Test func aWaitThatIsShorterThanAnElectionIsNotTheCause() throws {
    let driver = try driverWithFormerRules("seed=42607")
    driver.type(":partition 1 2 | 3 4 5\n:propose 2 x\n:propose 4 y\n}}:crash 1\n:restart 1\n:heal\n:drop all\n")
    driver.command("campaign 1 with 2 3")
    driver.press(.escape)
    driver.type(":partition 1 2 3 | 4 5\n:step 6\n:follow x\n")
    let picture = driver.picture(150, 45)
    #expect(picture.contains("S1 commits it after 125 ms") && !picture.contains("13 ms"), "\(picture)")
  }

  @Test func aVoteThatARestartForgetsIsNotCalledLate() throws {
    let driver = try driverWithFormerRules("seed=43810")
    driver.type(":crash 5\n:propose 3 y\n}K:crash 3\n:restart 3\n}}")
    #expect(driver.picture(150, 45).contains(/(too few votes|only 3) came before the acks/), "\(driver.picture(150, 45))")
  }

  @Test func aRefusedVoteIsNotBlamedOnThePreVote() throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=29003 recommended", rules: .current)).run))
    driver.type(":contend 2 y 4 x\n}}K}}W")
    let picture = driver.picture(180, 70)
    #expect(picture.contains("would grant S2 its pre-vote") && !picture.contains("would refuse"), "\(picture)")
  }

  @Test func noClientWaitsAtANodeThatGaveUp() throws {
    let driver = try presenter("recommended")
    driver.type(":partition 1 2 | 3 4 5\n2p\n:wait 5s\nv")
    let picture = driver.picture(180, 50)
    #expect(picture.contains("x lost") && !picture.contains("waits"), "\(picture)")
    #expect(picture.contains("no-op; S2 gave up"), "\(picture)")
  }

  @Test func aLostValueIsAnnouncedOnce() throws {
    let driver = try presenter("classic")
    driver.type(":partition 1 2 | 3 4 5\n2p\n")
    let story = story(driver, key: "}", count: 14)
    #expect(story.count { $0.contains(/‘x’ is lost: index 2 went to S\d's no-op/) } == 1, "\(story)")
  }

  @Test func theTitleCountsFromTheRequest() throws {
    let driver = try presenter()
    driver.type("p\n}}}fp\n")
    for delay in 1...4 {
      #expect(driver.picture(80, 24).matches(of: /delay (\d)/).map { Int($0.1) } == Array(1...min(delay, 3)))
      driver.type("}")
    }
    #expect(news(driver).contains("S2 answers its client for ‘y’ after 4 delays."))
  }

  @Test func aTimerAfterTheCommitIsDrawnAfterIt() throws {
    let driver = try presenter()
    driver.type("p\n}}Kd7}v")
    #expect(driver.picture(180, 50).contains(/1 +2 ?▲~(timer~ +)?3/))
  }

  @Test func aLeaderThatHasSteppedDownIsNotCalledStale() throws {
    let driver = try presenter()
    driver.type(":isolate 1\n:campaign 2\n}}v")
    #expect(driver.shows("S1 is stale: it still acts as leader of term 1."))
    driver.type("vC")
    let story = story(driver, key: "}", count: 8)
    let steppedDown = try #require(story.firstIndex { $0.contains("S1 steps down") }, "\(story)")
    #expect(!story[steppedDown...].contains { $0.contains("is stale") })
  }

  @Test func aScriptsCrashGetsItsClick() throws {
    let script = """
      cluster nodes=5 fast
      campaign 1
      settle
      propose 2 x
      deliver all MsgFastProp
      deliver all MsgFastVote
      crash 1
      drop all
      campaign 4 with 3 5
      settle
      """
    let driver = try presenter()
    try driver.application.load(scenario: script.withCurrentRules, from: "talk")
    #expect(story(driver, key: "}", count: 20).count { $0.hasPrefix("S1 crashes.") } == 1)
  }

  @Test(
    "L stops at each textbook moment, and H comes back to it",
    arguments: [
      ("classic nodes=4", "cut 1 3; cut 2 4; campaign 2; campaign 3", "The vote in term 2 is split."),
      ("classic", "isolate 4; campaign 4", "S4 did not win term 2: it had 1 of the 3 votes needed."),
      ("classic", "campaign 2", "S1 steps down: it has heard of term 2."),
      ("classic nodes=3", "isolate 1; propose 1 x; campaign 2; settle; heal", "S1 drops ‘x’, which conflicts with S2's log."),
      (
        "classic", "crash 5; propose 1 a; propose 1 b; propose 1 c; propose 1 d; propose 1 e; settle; restart 5",
        "S5 catches up on 5 entries."
      ),
      ("classic nodes=3", "isolate 1; propose 1 x; campaign 2", "‘x’ is lost: index 2 went to S2's no-op."),
      (
        "classic", "propose 2 x; duplicate 2>1; hold MsgProp; settle; crash 1; restart 1; campaign 3; settle; release all",
        "‘x’ is committed a second time, at index 4."
      ),
      ("fast", "add 6", "S6 is now a voter."),
    ])
  func milestones(cluster: String, commands: String, expected: String) throws {
    let driver = try presenter(cluster)
    for line in commands.split(separator: "; ") { driver.command(String(line)) }
    var told: [String] = []
    while told.count < 10 && told.last?.contains(expected) != true {
      driver.type("L")
      told.append(news(driver))
    }
    try #require(told.last?.contains(expected) == true, "\(told)")
    let event = driver.application.cursor
    driver.type("lH")
    #expect(driver.application.cursor == event)
    #expect(news(driver).contains(expected))
  }

  @Test func whyNotStartsWithAFollowerThatIsBehind() throws {
    let driver = try presenter("classic")
    for line in ["crash 5", "propose 1 a", "settle", "restart 5"] { driver.command(line) }
    #expect(driver.application.run.openQuestions(about: 2).first == .lag(5))
  }

  @Test func whyExplainsTheHeadlineRatherThanTheLastEvent() throws {
    let driver = try presenter("classic")
    driver.type("p\n}}}w")
    let commit = try #require(driver.application.run.cluster.commits[2])
    #expect(commit.event < driver.application.cursor)
    #expect(driver.shows("Why, event \(commit.event)"))
  }

  @Test func goingToAnEventTellsThatEventAlone() throws {
    let driver = try presenter()
    driver.type("p\n6}")
    let commit = try #require(driver.application.run.cluster.commits[2])
    driver.type("g\(commit.event)g")
    #expect(news(driver).hasPrefix("S1 commits ‘x’"))
    #expect(!news(driver).contains("elected"))
  }

  @Test func aWaveThatPlaysAddsUpToOneSentence() throws {
    let driver = try presenter()
    driver.type("p\n ")
    var told: Set<String> = []
    driver.wait(2500) { _ in told.insert(news(driver)) }
    #expect(told.contains { $0.contains("All 5 nodes now hold ‘x’.") }, "\(told)")
  }
}
