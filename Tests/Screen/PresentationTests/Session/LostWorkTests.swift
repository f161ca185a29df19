import Presentation
import Runs
import TerminalUI
import Testing

@Suite("Nothing unsaved goes without a question") struct LostWorkTests {
  private let driver: ScreenDriver

  init() throws { driver = try ScreenDriver(nodes: 3) }

  private func finishJob() {
    while driver.application.topOverlayName == "a long command" { driver.wait(1) }
  }

  /// Returns the text of the file.
  private func finishSaving() throws -> String {
    finishJob()
    guard case .save(let path, let text)? = driver.effects().last else { throw CancellationError() }
    driver.application.report("Saved \(path)")
    return text
  }

  @Test(arguments: ["shrink committed any first", "replay classic", "find committed any second at 3", "goto 5\n:propose 1 third"])
  func savingOneBranchKeepsTheOthers(branching: String) throws {
    driver.type(":propose 2 first\n:settle\n:propose 2 second\n")
    // A search goes on from the cursor, so only what follows that is left behind.
    if branching.hasPrefix("find") { driver.type(":propose 3 precious\nh") } else { driver.type(":propose 3 precious\n") }
    driver.command(branching)
    finishJob()
    driver.press(.escape)
    try #require(driver.application.run.branch != 0)
    driver.command("save branch.fastraft")
    _ = try finishSaving()
    let update = driver.application.takeAutosaveUpdate()
    #expect(update.branches == [0] && update.writes.contains { $0.text.contains("precious") })
    driver.type("q")
    #expect(driver.effects().isEmpty && driver.shows("on main."))
    driver.type("s\n")
    #expect(try finishSaving().contains("precious"))
    #expect(driver.effects() == [.quit] && driver.application.takeAutosaveUpdate().branches.isEmpty)
  }

  @Test func saveFirstAsksAgainForEachBranch() throws {
    driver.type(":propose 2 first\nh:propose 2 second\nq")
    #expect(driver.shows("You have 2 unsaved changes on main and branch 1."))
    driver.type("s\n")
    #expect(try finishSaving().contains("second"))
    #expect(driver.effects().isEmpty && driver.shows("You have 1 unsaved change on main."))
  }

  @Test func aBranchSavesTheChangesThatItShares() throws {
    driver.type(":propose 2 first\nllh:propose 2 second\n:save both\n")
    _ = try finishSaving()
    driver.type("q")
    #expect(driver.effects() == [.quit])
  }

  @Test(arguments: [":q\n", ":quit\n", "F:q\n", "w:q\n"]) func theQuitCommandAsks(keys: String) {
    driver.type("x" + keys)
    #expect(driver.effects().isEmpty && driver.shows("You have 1 unsaved change."))
    driver.type("q")
    #expect(driver.effects() == [.quit] && driver.application.takeAutosaveUpdate().branches.isEmpty)
  }

  @Test func quittingWithoutAQuestionLeavesTheAutosave() {
    driver.type("xQ")
    #expect(driver.effects() == [.quit] && driver.application.takeAutosaveUpdate().branches == [0])
  }

  @Test func aSaveThatWasCalledOffSavesNothing() {
    driver.type("x:save old\n")
    driver.application.askToReplace(file: "old", with: "")
    driver.type("n")
    driver.application.report("Opened a theme")
    #expect(driver.application.unsavedCount == 1)
  }

  @Test func aCommandThatFailsAfterActingIsAChange() {
    driver.command("play 5 until leader 3")
    #expect(driver.shows("did not hold") && driver.application.unsavedCount == 1)
  }

  @Test func aFailedAutosaveStaysOnTheScreen() {
    driver.application.report(autosaveProblem: "the disk is full")
    driver.press(.escape)
    #expect(driver.shows("Autosave failed: the disk is full."))
    driver.application.report(autosaveProblem: nil)
    #expect(!driver.shows("Autosave failed"))
  }

  @Test("Typed text is never run as keys", arguments: ["F", "Fw", "w", "W", "B", "i", "I", "T", "q", "R"])
  func aCommandIsTypedOverAnything(opener: String) {
    driver.type("x" + opener + ":save mine.fastraft\n")
    guard case .save(let path, _)? = driver.effects().first else {
      Issue.record("nothing was saved")
      return
    }
    #expect(path == "mine.fastraft" && driver.application.isSavingRun)
  }

  @Test func aSearchInARaceIsNotRunAsKeys() {
    driver.type("F/elected\n")
    #expect(driver.effects().isEmpty && driver.shows("A race has no search"))
  }

  @Test func aLineOutlastsTheJobDuringWhichItWasTyped() throws {
    driver.command("wait 60s")
    try #require(driver.application.topOverlayName == "a long command")
    driver.type(":propose 2 mi\n")
    #expect(driver.shows("The last command is still running."))
    while driver.application.unsavedCount == 0 { driver.wait(1) }
    driver.type("ne\n")
    #expect(driver.application.run.input(of: driver.application.cursor) == .propose(node: 2, value: "mine"))
  }
}
