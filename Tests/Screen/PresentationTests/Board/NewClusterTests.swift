import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

@Suite("Starting over, and switching direct commits") struct NewClusterTests {
  @Test(arguments: [":new nodes=3 classic\n", ":new cluster classic nodes=3\n", ":new\n3jl\n", ":new\nhhjjlkl\n", "?/new\n3jh\n"])
  func aClassicClusterOfThree(keys: String) {
    let driver = ScreenDriver.opening()
    driver.type(keys)
    #expect(driver.application.run.stateDigest() == ScreenDriver.opening(nodes: 3, isFast: false).application.run.stateDigest())
    #expect(
      driver.application.run.settings.line
        == "cluster nodes=3 seed=1 classic share-commit avoid-membership-stalls keep-timer drop-when-down rules=0.14")
    #expect(driver.noticeText == "Started a new cluster nodes=3 seed=1 classic.")
  }

  @Test func aRepairCanBeSwitchedOff() {
    let driver = ScreenDriver.opening()
    driver.type(":new keep-timer off\n")
    #expect(driver.application.run.settings.options == [.shareCommit, .avoidMembershipStalls])
  }

  @Test(arguments: [("nodes=12", "nodes=1 to nodes=9"), ("clasic", "did you mean \"classic\"?"), ("recorded", "a simulation cannot be")])
  func badWordsKeepTheRun(words: String, problem: String) {
    let driver = ScreenDriver.opening()
    driver.type("4x:new \(words)\n")
    #expect(driver.noticeText.contains(problem))
    #expect(driver.downNodes == [4])
  }

  @Test func presenterModeStaysOn() {
    let driver = ScreenDriver.opening()
    driver.type("v:new nodes=7\n")
    #expect(driver.application.session.presenter.isOn)
    #expect(driver.application.run.nodeIDs.count == 7)
  }

  /// Commits a value, and returns whether its proposer did so on its own count.
  private func commitsDirectly(_ driver: ScreenDriver) -> Bool {
    driver.type("p\n:settle\n")
    return driver.application.run.cluster.commits.records.last?.directCommits.isEmpty == false
  }

  @Test(arguments: ["", "prevote checkquorum", "slow-disks", "tuned timed-leases", "nodes=3"])
  func directCommitsAreSwitchedAtEveryNode(settings: String) throws {
    let driver = ScreenDriver.opening()
    driver.command("new seed=1 " + settings)
    driver.command("direct on")
    #expect(commitsDirectly(driver))
    driver.command("direct off")
    #expect(!commitsDirectly(driver))
    driver.command("direct")
    #expect(commitsDirectly(driver))
    let run = driver.application.run
    #expect(run.cluster.commits.records.map(\.tag).filter { $0 != "·" } == ["x", "y", "z"])
    #expect(run.leaderID == 1)
    var runner = ScenarioRunner(scenario: try Scenario.parse(run.sessionText(), file: "saved", rules: .current), file: "saved")
    _ = runner.runToEnd()
    #expect(runner.run.stateDigest() == run.stateDigest())
  }

  @Test func aCrashedNodeStaysDownAndGetsTheSettingLater() {
    let driver = ScreenDriver.opening()
    driver.type("4x:direct on\n")
    #expect(driver.downNodes == [4])
    #expect(driver.commands(of: "4X:direct on\n") == ["restart 4"])
    #expect(driver.noticeText == "Direct commits are already on.")
  }

  @Test func aClassicClusterHasNoDirectCommits() {
    let driver = ScreenDriver.opening(isFast: false)
    #expect(driver.commands(of: ":direct on\n") == [])
    #expect(driver.words().contains("Replay with fast direct?"))
  }
}
