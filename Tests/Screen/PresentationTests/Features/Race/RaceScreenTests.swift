import Presentation
import Runs
import Testing

@Suite("The race's bars") struct RaceScreenTests {
  @Test("A bar ends at the answer and marks the commit, with and without direct commits") func direct() {
    let driver = ScreenDriver.opening()
    driver.type("FLE")
    #expect(driver.picture(120, 36).contains(/fast +1 +2 +▲ *3 *✓/) && driver.picture(120, 36).contains(/3 +▲ *4 *✓/))
    #expect(driver.shows("committed 2, answered 3") && driver.shows("committed 3, answered 4"))
    driver.type("D")
    #expect(driver.picture(120, 36).contains(/fast +1 +2 *▲✓.*direct/) && driver.shows("committed 2, answered 2"))
    #expect(driver.picture(80, 24).contains("D direct: on"))
  }

  @Test("One key switches between the paper's rules and the recommended settings", arguments: [false, true])
  func modes(startsRecommended: Bool) throws {
    let settings = try ScenarioSettings.parse(startsRecommended ? "cluster recommended" : "cluster fast", rules: .current)
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: settings).run))
    driver.type("FPLE")
    for isRecommended in [startsRecommended, !startsRecommended, startsRecommended] {
      #expect(driver.shows(isRecommended ? "lane: recommended" : "lane: Fast Raft"))
      #expect(driver.picture(200, 60).contains(isRecommended ? " moved " : " retried "))
      driver.type("r")
    }
  }

  @Test("A command typed over the export's name acts in the race", arguments: ["isolate 2", "crash 3", "propose 4 late", "drop 1"])
  func typedCommand(line: String) throws {
    let driver = try raceWithEmptyPrompt()
    let before = driver.application.run.bookmark
    driver.type(line + "\n")
    #expect(driver.application.run.bookmark == before)
    #expect(driver.shows(line == "drop 1" ? "is not available in a race" : ":" + line), "\(driver.picture(120, 36))")
  }

  @Test("A command about the run itself leaves the race", arguments: ["goto 3", "direct on", "replay prevote", "follow x"])
  func commandAboutTheRun(line: String) throws {
    let driver = try raceWithEmptyPrompt()
    driver.type(line + "\n")
    #expect(driver.application.raceLinkEnding.isEmpty)
  }

  private func raceWithEmptyPrompt() throws -> ScreenDriver {
    let driver = ScreenDriver.opening()
    driver.type("p\n}}}Fe")
    try #require(driver.shows("export html race.html") && !driver.application.raceLinkEnding.isEmpty)
    driver.press(.control("u"))
    return driver
  }

  @Test("Sites are named, and short times have decimals") func sites() throws {
    let settings = try ScenarioSettings.parse(
      #"cluster nodes=3 direct jitter=0 sites="Ash","Bay 2","Cay" round-trips=600,900,900"#, rules: .current)
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: settings).run))
    #expect(["Ash", "Bay 2", "Cay"].allSatisfy(driver.shows))
    driver.type("FLE")
    #expect(driver.picture(80, 24).contains(/classic.*1\.20 ms/) && driver.shows("from Bay 2: your settings win by 0.60 ms"))
  }
}
