import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("Staging a recovery on the screen") struct RecoveryScreenTests {
  private func small(_ driver: ScreenDriver) -> String { driver.picture(80, 24) }

  /// S2 and S3 hold x, S4 holds y, and the leader is down.
  private func contest(nodes: Int = 5) throws -> ScreenDriver {
    let driver = try ScreenDriver(nodes: nodes)
    for line in ["propose 2 x to 3", "propose 4 y to none", "crash 1"] { driver.command(line) }
    return driver
  }

  private func click(_ text: String, in driver: ScreenDriver) throws {
    let rows = driver.picture(120, 36).split(separator: "\n", omittingEmptySubsequences: false)
    let y = try #require(rows.lastIndex { $0.contains(text) })
    let x = rows[y].distance(from: rows[y].startIndex, to: try #require(rows[y].firstRange(of: text)).lowerBound)
    driver.press(.mouse(MouseEvent(.press(.left), at: Point(x: x, y: y))))
  }

  @Test(arguments: [("435", "S4 kept ‘x’ at index 2."), ("415", "S4 left ‘x’ at index 2 behind.")])
  func tenKeysStageARecovery(voters: String, verdict: String) throws {
    let driver = ScreenDriver.opening()
    driver.type("p")
    #expect(small(driver).contains("Tab send to chosen nodes only"))
    driver.press(.tab)
    driver.type("3\nKR\(voters)\n")
    #expect(small(driver).contains(verdict))
    #expect(driver.application.run.cluster.leader == 4)
  }

  @Test func theVerdictOfAContestFitsASmallScreen() throws {
    let driver = try contest()
    driver.type("R415\n")
    for text in ["S4 kept ‘y’ at index 2, and left ‘x’ behind.", "the only value reported", "With S2 or S3", "No committed entry is lost"] {
      #expect(small(driver).contains(text), "\(small(driver))")
    }
  }

  @Test(arguments: [false, true]) func theVerdictNamesAValueInTheWinnersOwnLog(isFast: Bool) {
    let driver = ScreenDriver.opening(isFast: isFast)
    for line in ["propose 1 a to 2 3", "crash 1", "campaign 2 with 4 5"] { driver.command(line) }
    #expect(small(driver).contains("‘a’ was in S2's own log"), "\(small(driver))")
    #expect(!small(driver).contains("To stage a recovery"))
  }

  @Test func theRunPlaysOnUnderTheVerdict() throws {
    let driver = try contest()
    driver.command("restart 1")
    driver.command("campaign 4 with 1 5")
    #expect(small(driver).contains("S2 will send it again."), "\(small(driver))")
    let cursor = driver.application.run.cursor
    driver.type("}")
    #expect(driver.application.run.cursor > cursor)
    for _ in 0..<8 where !driver.words(120, 36).contains("has since been committed") { driver.type("L") }
    #expect(driver.application.topOverlayName == RecoveryOverlay.place)
    #expect(driver.words(120, 36).contains("It has since been committed"))
  }

  @Test func aScenarioThatHasJustOpenedGoesToItsRecovery() throws {
    let driver = try ScreenDriver()
    driver.application.openScenario("leader-dies-after-fast-commit")
    driver.type("gR")
    #expect(small(driver).contains("S5 kept ‘x’ at index 2."), "\(small(driver))")
    #expect(driver.application.run.cluster.leader == 5)
  }

  @Test func bothCasesStandSideBySideAndEitherCanBeHeld() throws {
    let driver = try ScreenDriver()
    for line in ["propose 2 x to 3 4 5", "drop all", "propose 1 y", "crash 1"] { driver.command(line) }
    driver.type("R")
    #expect(small(driver).contains("It depends on an undelivered message: S1's append of ‘y’"), "\(small(driver))")
    #expect(small(driver).contains(/if it is lost +if it arrives/), "\(small(driver))")
    #expect(small(driver).contains(/2 3 4 .* x +3 of 3.* y +in/), "\(small(driver))")
    driver.type("a\n")
    #expect(driver.application.run.cluster.leader == 2)
    #expect(driver.application.run.cluster.node(2)?.logEntry(at: 2).map(EntryValue.init) == .text("y"))
  }

  @Test(.fullRunOnly) func aGroupOfQuorumsIsAlikeAtOneIndexOnly() throws {
    let driver = try ScreenDriver(nodes: 9)
    for line in ["propose 2 a to 3 4 5", "propose 6 b to 7 8", "propose 3 c to 4 9", "crash 1"] { driver.command(line) }
    driver.type("R")
    while driver.application.wakeAfterMilliseconds == 1 { _ = driver.application.elapse(milliseconds: 1) }
    #expect(small(driver).contains("more quorums end alike at index "), "\(small(driver))")
  }

  private func forecast(nodes: Int, isFast: Bool = true, _ lines: [String]) throws -> ScreenDriver {
    let driver = try ScreenDriver(nodes: nodes, isFast: isFast)
    for line in lines { driver.command(line) }
    driver.type("R")
    while driver.application.wakeAfterMilliseconds == 1 { _ = driver.application.elapse(milliseconds: 1) }
    return driver
  }

  @Test(arguments: [(5, "2 of 3"), (7, "3 of 4"), (9, "3 of 5")]) func itOpensOnTheClosestQuorum(nodes: Int, share: String) throws {
    let fastQuorum = (3 * nodes + 3) / 4
    let receivers = ([1] + (3...fastQuorum)).map(String.init).joined(separator: " ")
    let driver = try forecast(nodes: nodes, ["propose 2 x to \(receivers)", "deliver all MsgFastVote", "drop all", "crash 1"])
    let selected = driver.picture(79, 22).split(separator: "\n").filter { $0.hasPrefix("│ ▸") }
    #expect(selected.count == 1 && selected[0].contains(share), "\(driver.picture(79, 22))")
    // The election that Enter holds is such a quorum too.
    let holders = Set((1...fastQuorum).map { NodeID($0) })
    driver.type("\n")
    let voters = try #require(driver.application.run.cluster.elections.elections.last?.grants)
    #expect("\(voters.count(where: holders.contains)) of \(voters.count)" == share)
  }

  @Test(arguments: [false, true]) func itOpensOnAnElectionThatLosesTheValue(isFast: Bool) throws {
    let driver = try forecast(nodes: 5, isFast: isFast, ["propose 1 x to 2", "crash 1"])
    driver.type("\n")
    #expect(driver.application.run.cluster.elections.elections.last?.grants.sorted() == [3, 4, 5])
  }

  @Test func itOpensOnAValueAndNotOnANoOp() throws {
    let lines = ["crash 1", "campaign 2", "deliver all MsgVote", "deliver all MsgVoteResp", "propose 2 x", "drop all", "crash 2"]
    let driver = try forecast(nodes: 5, lines)
    #expect(small(driver).contains("keep at index 3? (2 of 2)"), "\(small(driver))")
  }

  @Test func itOpensOnTheFollowedValue() throws {
    let driver = try forecast(nodes: 5, ["propose 2 x to 3", "propose 2 y to 3", "crash 1", "follow y"])
    #expect(small(driver).contains("keep at index 3?"), "\(small(driver))")
  }

  @Test(arguments: [("x", "y"), ("y", "x")]) func ofTwoRivalsTheFollowedOneCounts(followed: String, rival: String) throws {
    let driver = try forecast(nodes: 5, ["propose 2 x to 3", "propose 4 y to 5", "crash 1", "follow " + followed])
    #expect(driver.words().contains("would keep ‘\(rival)’ at index 2"), "\(small(driver))")
  }

  @Test func otherVotersAreTriedOnANewBranch() throws {
    let driver = try contest()
    driver.type("R415\n\n")
    #expect(driver.application.topOverlayName == ForecastOverlay.place)
    driver.type("523\n")
    #expect(small(driver).contains("S5 kept ‘x’"))
    #expect(driver.application.run.branches.count == 2)
  }

  @Test(arguments: ["R415\nq", "4&35\nq", ":propose 4 z to 5\n"]) func oneUndoTakesItBack(keys: String) throws {
    let driver = try contest()
    let cursor = driver.application.run.cursor
    driver.type(keys)
    #expect(driver.application.run.cursor > cursor + 1)
    driver.type("u")
    #expect(driver.application.run.cursor == cursor)
  }

  @Test func aLeaderIsAssumedToCrash() throws {
    let driver = try ScreenDriver()
    driver.command("propose 2 x to 3")
    driver.type("R")
    driver.press(.tab)
    #expect(small(driver).contains("If S1 crashed now"))
    #expect(driver.application.run.cluster.leader == 1)
    driver.type("234\n")
    #expect(driver.application.run.cluster.node(1)?.isAlive == false)
  }

  @Test func aCrashedNodeCanWinOnlyIfItRestarts() throws {
    let driver = try ScreenDriver()
    driver.type("KR")
    #expect(small(driver).contains("S2, S3, S4 and S5 can win, and S1 too if S1 restarts."))
  }

  @Test func nineNodesShowProgressAndFitASmallScreen() throws {
    let driver = try contest(nodes: 9)
    driver.type("R")
    #expect(small(driver).contains("Holding every possible election: "))
    let cancelled = ScreenDriver(driver.application)
    cancelled.press(.escape)
    #expect(cancelled.application.topOverlayName == nil)
    driver.wait(100)
    for text in ["It depends on the voters.", "if S1 restarts", "S9", ":campaign"] {
      #expect(small(driver).contains(text), "\(small(driver))")
    }
  }

  @Test func aCandidateThatWouldBeRefusedIsToldWhy() throws {
    let driver = try ScreenDriver(isFast: false)
    for line in ["propose 1 x to 2", "crash 1"] { driver.command(line) }
    driver.type("R")
    #expect(small(driver).contains("x at index 2 on S1 and S2"))
    driver.type("32")
    #expect(small(driver).contains("S2 would refuse S3"))
  }

  @Test func theMouseChoosesVotersAndRows() throws {
    let driver = try contest()
    driver.type("&")
    try click("S4", in: driver)
    try click("S5", in: driver)
    driver.type("\n")
    #expect(driver.application.run.cluster.elections.elections.last?.grants == [2, 4, 5])
    driver.type("\n")
    try click("3 4 5", in: driver)
    try click("3 4 5", in: driver)
    #expect(driver.application.run.cluster.elections.elections.last?.grants.sorted() == [3, 4, 5])
  }

  @Test func anExerciseCannotBeStaged() throws {
    let driver = try ScreenDriver()
    driver.command("lesson recover-a-value")
    let eventCount = driver.application.run.eventCount
    driver.command("campaign 2 with 4 5")
    #expect(driver.shows("In an exercise"))
    #expect(driver.application.run.eventCount == eventCount)
    for key in ["R", "&"] {
      driver.type(key)
      #expect(driver.application.topOverlayName == nil)
    }
  }
}
