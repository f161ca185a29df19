import ClusterView
import ClusterViewBuilder
import Presentation
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@Suite("Stepping by message delay") struct WaveTests {
  private func presenter(_ cluster: String = "fast") throws -> ScreenDriver {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=1 " + cluster, rules: .current)).run))
    driver.type("v")
    return driver
  }

  private func banner(_ driver: ScreenDriver) -> String { String(driver.picture(80, 24).split(separator: "\n")[1]) }

  @Test(arguments: [("fast", 2), ("classic", 3), ("fast slow-disks", 2), ("fast nodes=9", 2), ("classic nodes=3 slow-disks", 3)])
  func pressesUntilTheCommit(cluster: String, pressCount: Int) throws {
    let driver = try presenter(cluster)
    driver.type("p\n" + String(repeating: "}", count: pressCount - 1))
    #expect(driver.application.run.cluster.commits.lastIndex == 1)
    driver.type("}")
    #expect(banner(driver).contains("commits ‘x’"))
    #expect(banner(driver).contains("after \(pressCount) delays"))
    driver.type("}")
    #expect(banner(driver).contains("S2 answers its client for ‘x’ after \(pressCount + 1) delays."))
  }

  @Test("A wave's title never counts a waiting value's delays differently from its result", arguments: ["fast", "fast nodes=7"])
  func titleOfRetry(cluster: String) throws {
    let driver = try presenter(cluster)
    driver.type("24P")
    var retryCount = 0
    for _ in 0..<12 {
      let picture = driver.picture(120, 36)
      // The title of a wave in flight is bold.
      let buffer = driver.application.frame(size: Size(width: 120, height: 36), glyphs: .unicode)
      let bold = String(buffer.row(5).map { $0.style.attributes.contains(.bold) ? $0.character : " " })
      let rows = driver.application.run.results(0..<2).filter { $0.outcome == .waiting }
      if let title = bold.firstMatch(of: /delay (\d+)/) {
        #expect(rows.contains { $0.delayCount + 1 == Int(title.1) }, "\(picture)")
        if rows.count == 1 && driver.application.run.cluster.commits.lastIndex == 2 { retryCount += 1 }
      }
      driver.type("}")
    }
    #expect(retryCount >= 2)
  }

  @Test func eachWaveOfAReadCountsAndHasItsOwnHeadline() throws {
    let driver = try presenter("fast nodes=3")
    driver.type("3o\n}}")
    #expect(banner(driver).contains("S1's heartbeats for the read arrive."))
    #expect(driver.application.run.results(0..<1)[0].delayCount == 2)
  }

  @Test func aRestartIsNotAnnouncedAgainWhileHeartbeatsTravel() throws {
    let driver = try presenter()
    driver.type("4x3p\n}}}}}}4X}}")
    #expect(banner(driver).contains("S1's heartbeats arrive."))
  }

  @Test(arguments: ["fast", "fast slow-disks"]) func aWaveAfterUndoLeavesTheActionUndone(cluster: String) throws {
    let driver = try presenter(cluster)
    driver.type("p\n}4xu}")
    #expect(driver.downNodes == [])
    #expect(banner(driver).contains("commits ‘x’"))
    driver.press(.control("r"))
    #expect(driver.downNodes == [4])
  }

  @Test func aRecoveredValueIsAnnouncedRatherThanTheNoOp() throws {
    let driver = try presenter()
    driver.type("p\n}K}}}}}")
    #expect(banner(driver).contains("commits ‘x’: it waited 1.0 s for an election"))
  }

  @Test func anEarlierHeadlineDoesNotReturn() throws {
    let driver = try presenter()
    driver.type("2p\n}2x")
    var banners: [String] = []
    for _ in 0..<4 {
      driver.type("}")
      if banner(driver) != banners.last { banners.append(banner(driver)) }
    }
    #expect(banners.count { $0.contains("commits ‘x’") } == 1, "\(banners)")
  }

  @Test(arguments: [("|\n1p\n}}}", "S1 has no majority"), (":remove 1\n:settle\n:tick 40\n1o\n}}", "S1 is not a member")])
  func aWaitingRequestHasItsCause(keys: String, cause: String) throws {
    let driver = try presenter()
    driver.type(keys + "v")
    #expect(driver.picture(80, 24).contains(cause))
  }

  @Test func redoClearsTheNoticeOfTheUndo() throws {
    let driver = try presenter()
    driver.type("p\nu")
    #expect(driver.noticeText.hasPrefix("Undid"))
    driver.press(.control("r"))
    #expect(driver.noticeText == "")
  }

  @Test func aDirectCommitSaysWhyItWasNotFast() throws {
    let driver = try presenter("recommended move-losers off")
    driver.type("3p\n}}}v")
    #expect(driver.picture(80, 24).contains("first proposal"))
  }

  @Test(
    "Going back and forth visits the same events", arguments: Sample.take(2, of: ["p\n", "P", "p\nK", ":crash 4\n:crash 5\no\n"]),
    ["fast", "fast direct"])
  func backAndForth(opening: String, cluster: String) throws {
    let driver = try presenter(cluster)
    driver.type(opening)
    var visited = [driver.application.cursor]
    for _ in 0..<12 {
      driver.type("}")
      if driver.application.cursor != visited.last { visited.append(driver.application.cursor) }
    }
    #expect(visited.count > 3)
    for event in visited.dropLast().reversed() {
      driver.press(.pageUp)
      #expect(driver.application.cursor == event)
    }
    for event in visited.dropFirst() {
      driver.press(.pageDown)
      #expect(driver.application.cursor == event)
    }
  }

  @Test("With nothing in flight, one press waits for the timer that matters") func timers() throws {
    let driver = try presenter()
    driver.type("K}")
    #expect(banner(driver).contains("starts an election"))
    driver.type("}}")
    #expect(banner(driver).contains("is elected leader"))
    driver.type("20}")
    #expect(driver.shows("The cluster is idle."))
  }

  @Test("A collision's headlines, and the loser's row") func collision() throws {
    let driver = try presenter()
    driver.type("P")
    var banners = ""
    for _ in 0..<14 {
      driver.type("}")
      banners += banner(driver)
    }
    for news in ["replace ‘y’ with ‘x’", "not fast: a collision split", "retries", "it lost index 2"] {
      #expect(banners.contains(news))
    }
    driver.type("v")
    #expect(driver.picture(80, 24).contains(/~\d +\d ?▲ ?\d ?✓ +\d+ ms +retried +it lost index 2/))
  }

  @Test("The milestone key stops where an entry is replaced, and at a direct commit") func milestones() throws {
    for (cluster, opening, news) in [("fast", "P", "replaces ‘y’ with ‘x’"), ("fast direct", "p\n", "irect")] {
      let driver = try presenter(cluster)
      driver.type(opening)
      let banners = (0..<4).map { _ in
        driver.type("L")
        return banner(driver)
      }
      #expect(banners.contains { $0.contains(news) })
    }
  }

  @Test("An audience sees no message numbers, type names or commands", arguments: Sample.take(1, of: ["l", "L", "}"]))
  func audience(key: String) throws {
    let driver = try presenter()
    driver.type("P")
    for step in 0..<40 {
      driver.type(step == 20 ? "K" : key)
      #expect(!driver.picture(80, 24).contains(/#\d|Msg[A-Z]|AppendEntries|\n :[a-z]/))
    }
  }

  @Test("At rest, the picture keeps the last wave and its tally") func rest() throws {
    let driver = try presenter()
    driver.type("p\nLLL")
    let picture = driver.picture(80, 24)
    for text in ["▶ answers", "S2 answers its client", "S1 committed it fast with 4 votes"] {
      #expect(picture.contains(text))
    }
  }

  @Test("A small screen opens on the board, and the results come with the first request") func overview() {
    let driver = ScreenDriver.opening()
    #expect(!driver.picture(80, 24).contains("x S2"))
    driver.type("p\n}}")
    #expect(driver.picture(80, 24).contains("x S2"))
    #expect(driver.picture(80, 24).contains("F vs classic Raft"))
    driver.press(.tab)
    #expect(driver.picture(80, 24).contains("Enter deliver"))
  }

  @Test("A configuration that binds the new keys keeps them") func rebound() throws {
    let driver = try ScreenDriver(keys: [("kill-leader", ["}"])])
    driver.type("}")
    #expect(driver.application.run.cluster.leader == nil)
  }
}
