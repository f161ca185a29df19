import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

@Suite("Finding a schedule on the screen") struct FindScreenTests {
  private let driver: ScreenDriver = .opening()
  private var run: Run { driver.application.run }

  @Test func theScheduleOpensAsABranchAndIsUndone() {
    let place = run.bookmark
    driver.command("find overwritten")
    driver.wait(1000)
    #expect(run.branch == 1)
    #expect(driver.words().contains("is overwritten at"))
    #expect(driver.words().contains("It took"))
    driver.type("u")
    #expect(run.bookmark == place)
  }

  @Test func aBrokenRuleIsShownToFail() {
    driver.command("new break=M2")
    driver.command("find violation")
    driver.wait(1000)
    #expect(driver.words().contains("safety is violated (a committed entry is lost)"))
    #expect(run.cluster.violations.first?.event == run.cursor)
  }

  @Test func escCancelsTheSearch() {
    let position = run.position
    driver.command("find violation one-leader")
    #expect(driver.words().contains("Searching for a schedule"))
    driver.press(.escape)
    #expect(driver.noticeText == "Cancelled the search. The run is unchanged.")
    #expect(run.position == position)
  }
}
