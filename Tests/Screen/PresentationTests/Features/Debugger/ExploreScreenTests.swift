import Presentation
import Simulation
import TerminalUI
import Testing

@Suite("Searching from the state at the cursor") struct ExploreScreenTests {
  /// Opens a scenario with a safety rule disabled, and rewinds to `count` events before the violation.
  private func driver(eventsBefore count: Int) throws -> ScreenDriver {
    let driver = try ScreenDriver()
    driver.command("open break-m2")
    driver.type("G")
    let event = try #require(driver.application.run.cluster.violations.first?.event)
    driver.command("goto \(event - count)")
    return driver
  }

  /// Runs the search to completion, as the program does between key presses.
  private func runSearchToCompletion(_ driver: ScreenDriver) {
    while driver.application.wakeAfterMilliseconds == 1 { _ = driver.application.elapse(milliseconds: 1) }
  }

  @Test("A counterexample is listed step by step, and Enter replays it on a new branch")
  func findsAndFollows() throws {
    let driver = try driver(eventsBefore: 3)
    let end = driver.application.run.eventCount
    driver.command("explore steps=3 crashes=0")
    #expect(driver.shows("Searching for a schedule that violates an invariant"))
    runSearchToCompletion(driver)
    #expect(driver.shows("Violation after"))
    driver.press(.enter)
    #expect(driver.shows("Violated: leader-completeness"))
    #expect(driver.application.run.cluster.violations.count == 1)
    #expect(driver.application.run.branches.count == 2 && driver.application.run.branches[0].eventCount == end)
    driver.command("explore")
    #expect(driver.shows("leader-completeness was already violated at event"))
  }

  @Test("A search reports whether it was exhaustive, or which limit it hit")
  func findsNothing() throws {
    let driver = try ScreenDriver()
    driver.command("explore steps=1")
    runSearchToCompletion(driver)
    #expect(driver.shows("Search complete: no schedule within these bounds violates an invariant"))
    driver.press(.escape)
    driver.command("explore states=40")
    runSearchToCompletion(driver)
    #expect(driver.shows("Search incomplete: no violation in the first 40 states") && driver.shows("Enter try up to 160 states"))
    driver.press(.enter)
    runSearchToCompletion(driver)
    #expect(driver.shows("no violation in the first 160 states"))
    driver.press(.escape)
    #expect(!driver.shows("Search incomplete"))
  }

  @Test("Esc stops a search and leaves the run unchanged")
  func stops() throws {
    let driver = try ScreenDriver()
    let digest = driver.application.run.cluster.digest
    driver.command("explore")
    _ = driver.application.elapse(milliseconds: 1)
    driver.press(.escape)
    #expect(driver.shows("Search stopped after"))
    #expect(driver.application.wakeAfterMilliseconds == nil)
    #expect(driver.application.run.cluster.digest == digest && driver.application.run.isAtHead)
  }

  @Test("An unknown setting is reported, and the palette completes valid ones")
  func invalidSettings() throws {
    let driver = try ScreenDriver()
    driver.command("explore deep")
    #expect(driver.shows("\"deep\": expected steps=N terms=N proposals=N crashes=N restarts=N heartbeats=N reads=N changes=N ticks=N"))
    driver.command("explore steps=none")
    #expect(driver.shows("\"steps=none\": expected steps=N"))
    driver.command("explore steps=0")
    #expect(driver.shows("steps=0: expected a number from 1 to 64"))
    driver.command("explore states=0")
    #expect(driver.shows("states=0: expected a number from 1 to 2000000"))
    driver.type(":explore cr")
    #expect(driver.shows("explore crashes="))
    #expect(driver.shows("maximum times a node crashes and restarts"))
  }
}
