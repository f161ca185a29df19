import Presentation
import Runs
import Simulation
import Testing

@Suite("The advice that W shows") struct AdviceScreenTests {
  @Test func aSpareNodeIsNotBlamedForAClosedFastTrack() throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=35110 recommended", rules: .current)).run))
    driver.type("K2p\n3p\n}}")
    let answer = driver.application.run.whyNot(.fastTrack).lines.joined(separator: "\n")
    #expect(answer.contains("without a current leader") && answer.contains("Waiting is enough"), "\(answer)")
  }

  @Test(arguments: ["", ":restart 2\n"]) func aNodeKnowsWhatItHasApplied(ending: String) throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster seed=38100 recommended", rules: .current)).run))
    driver.type(":put 2 k 1\n}}:crash 2\n:settle\n" + ending)
    let answer = driver.application.run.whyNot(.lag(2)).lines.joined(separator: "\n")
    #expect(answer.contains("has applied index 2, but") && !answer.contains("does not know"), "\(answer)")
  }

  @Test func aRepairIsAdvisedBesideWaitingOnlyWithAReason() {
    let driver = ScreenDriver.opening()
    driver.type("1p\n|\n4p\nW")
    #expect(driver.words().contains("Waiting is enough, but ‘x’ may then be overwritten.") && driver.shows(":reconnect"))
  }

  @Test func aRepairThatWasUndoneIsNamedAgain() {
    let driver = ScreenDriver.opening()
    driver.type("345x2p\n}W\nu")
    #expect(driver.shows("Run  :restart 3"))
  }

  @Test(arguments: [("2p\n}}}}:why x\nh4x", "‘x’ is answered"), (":read 4 k\n}:read 3 k\nuW\n", "is answered")])
  func aRequestStaysTheSubjectOnANewBranch(keys: String, sentence: String) {
    let driver = ScreenDriver.opening()
    driver.type(keys)
    #expect(driver.application.run.branch != 0 && driver.shows(sentence))
  }

  @Test func aSlowLinkIsNotBlamedForAnOutdatedLog() throws {
    let driver = ScreenDriver(
      ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster nodes=4 seed=31988 fast", rules: .current)).run))
    driver.type(":slow 4 150\n:propose 2 x\n}}}:read 3 k\n}}}:settle\n:cut 1>2\n:propose 2 y\n}}}}:wait 3000\n")
    let answer = driver.application.run.whyNot(.elect(2)).lines.joined(separator: "\n")
    #expect(answer.contains("a more up-to-date log") && !answer.contains("could win"), "\(answer)")
  }

  @Test func anIndexThatNobodyHasProposedIsNoTopic() throws {
    let driver = try ScreenDriver()
    for line in ["fast off", "cut 2>1", "propose 2 x", "tick"] { driver.command(line) }
    driver.type("W")
    #expect(driver.picture(120, 50).contains(/─ ‘x’ +elect S2 +fast track/))
  }

  @Test(
    "can be typed into the palette as it is printed",
    arguments: [
      ["propose 2 x"], ["propose 1 x", "drop all"], ["propose 2 x", "deliver all", "crash 1"], ["propose 1 x", "isolate 1"],
      ["crash 3", "crash 4", "crash 5", "propose 1 x"],
    ])
  func typed(lines: [String]) throws {
    let driver = try ScreenDriver()
    for line in lines { driver.command(line) }
    driver.type("W")
    let picture = driver.picture(120, 50)
    let advice = try #require(picture.firstMatch(of: /(?s) Run (.*?)│ +Then ‘x’ commits at index 2/), "\(picture)").1
    #expect(!picture.contains("`"), "\(picture)")
    driver.press(.escape)
    for command in advice.matches(of: /\s(:[a-z]+(?: [^ │]+)*)/) { driver.type(command.1 + "\n") }
    #expect(driver.application.run.cluster.commits[2]?.tag == "x", "\(picture)")
  }

  @Test("leaves the backticks in a user's value alone") func backticks() throws {
    let driver = try ScreenDriver()
    driver.command("propose 1 `tick`")
    driver.type("W")
    #expect(driver.shows("Then ‘`tick`’ commits"))
  }
}
