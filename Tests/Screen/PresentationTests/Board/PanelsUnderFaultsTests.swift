import Presentation
import Runs
import Simulation
import TerminalUI
import Testing
import UserFiles

@Suite("The panels under faults and with little room") struct PanelsUnderFaultsTests {
  private func screen(_ cluster: String, _ commands: String) throws -> ScreenDriver {
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster " + cluster, rules: .current)).run))
    for line in commands.split(separator: "; ") { driver.command(String(line)) }
    return driver
  }

  /// Opens a scenario and jumps to its end, so that all of its events are one step.
  private func end(of scenario: String) throws -> ScreenDriver {
    let text = scenario.replacing("; ", with: "\n")
    let start = Start(scenario: try Scenario.parse(text, file: "test", rules: .current), file: "test")
    var screen = ClusterScreen(run: start.run)
    screen.adopt(start.script)
    let driver = ScreenDriver(screen)
    driver.type("G")
    return driver
  }

  private func lane(of node: String, in driver: ScreenDriver) throws -> Substring {
    try #require(driver.picture(120, 36).firstMatch(of: try Regex("\(node) (?:follower|LEADER|CRASHED).*?\(node)(.*)"))?[1].substring)
  }

  @Test(arguments: ["l", "}"]) func aStepThatForksAScenarioIsAnimated(key: String) throws {
    let driver = try end(of: "cluster nodes=3; campaign 1")
    driver.application.isAnimationEnabled = true
    driver.type("xu")
    _ = driver.picture(120, 36)
    driver.type(key)
    #expect(driver.application.wakeAfterMilliseconds != nil)
    #expect(driver.shows("event 1/"), "\(driver.picture(120, 36))")
  }

  @Test(arguments: ["loss 3>1 100; propose 2 x; deliver all MsgFastProp", "propose 2 x; deliver all MsgFastProp; block 3>1 MsgFastVote"])
  func aVoteThatCannotArriveIsNotInFlight(commands: String) throws {
    let picture = try screen("fast", commands).picture(120, 36)
    #expect(picture.contains("S4▷") && !picture.contains("S3▷"), "\(picture)")
  }

  @Test func aReportThatCannotArriveIsNotInFlight() throws {
    let commands = "propose 2 x; deliver all MsgFastProp; crash 1; campaign 5; deliver all MsgVote; block 3>5 MsgVoteResp"
    let picture = try screen("fast", commands).picture(120, 36)
    #expect(picture.contains(/index 2 +x .*S4▷/) && !picture.contains("S3▷"), "\(picture)")
  }

  @Test func aHealingIsNotDrawnBeforeItsSplit() throws {
    let driver = try screen("fast", "propose 2 x; partition 1 2 | 3 4 5; heal")
    #expect(try lane(of: "S1", in: driver).count { $0 == "┆" } == 1 && driver.shows("split, healed"), "\(driver.picture(120, 36))")
  }

  @Test func aCrashIsNotDrawnAfterWhatTheRestartedNodeReceived() throws {
    let driver = try screen("fast", "propose 2 x; crash 3; restart 3")
    driver.type("}}")
    #expect(try lane(of: "S3", in: driver).contains(/^[^▶]*✗[^✗]*▶[^✗]*$/), "\(driver.picture(120, 36))")
  }

  @Test func votesFromSlowDisksAreNotTheFirstDelay() throws {
    let driver = try screen("fast slow-disks", "propose 2 x")
    driver.type("}")
    #expect(driver.shows("S5▷") && !driver.shows("delay 1 in flight"), "\(driver.picture(120, 36))")
  }

  @Test func theWallCountsByTheRulesThatRun() throws {
    let split = "partition 1 2 | 3 4"
    #expect(try screen("nodes=4 fast", split).shows("↑↓ no quorum"))
    #expect(try screen("nodes=4 fast break=M1", split).shows("↑↓ quorum"))
  }

  @Test func finishedTalliesGiveWayToAnOpenOne() throws {
    let commits = "abcdefghij".map { "propose 1 \($0); settle; " }.joined()
    let words = try end(of: "cluster nodes=5 fast; campaign 1; settle; \(commits)propose 2 z").words()
    #expect(words.contains("index 11 j") && words.contains("index 12 z") && !words.contains("not drawn"), "\(words)")
  }

  @Test func wideLogsCountTheTalliesThatAreLeftOut() throws {
    let logs = (1...3).map { "given log \($0) a t1 ✓ (p) (q) (r) (s)" }.joined(separator: "; ")
    let driver = try end(of: "cluster nodes=3 fast; " + logs)
    let shaded = GlyphSet.unicode.painted(in: try ThemeLibrary { _ in nil }.theme(named: "dark"))
    let picture = driver.picture(80, 24, glyphs: shaded)
    #expect(picture.contains("not drawn: 2 tallies"), "\(picture)")
  }

  @Test func aCardDoesNotNameOneOfSeveralClientsAlone() throws {
    let driver = try screen("fast", "propose 2 alpha; propose 2 beta; propose 2 gamma")
    #expect(driver.shows("…, gamma wait"), "\(driver.picture(120, 36))")
  }

  @Test func eachHalfOfAJointQuorumIsNamed() throws {
    let commands = "joint remove 1 remove 2 add 6 add 7 explicit; settle; crash 1; campaign 3; deliver all MsgVote"
    let driver = try screen("fast", commands)
    #expect(driver.shows("from old voters") && driver.shows("from new voters"), "\(driver.picture(120, 36))")
  }
}
