import TestSupport
import Testing

@testable import Presentation

@Suite("The warning about an impossible given state") struct GivenNoticeTests {
  private static let possible = "cluster nodes=3 classic\ngiven log 1 t1 t1\ngiven log 2 t1 t1\n".withCurrentRules
  private static let warning = "Warning: the given state cannot occur: no node can have won term 2."

  @Test("A scenario shows it") func scenario() throws {
    let driver = ScreenDriver.opening()
    try driver.application.load(scenario: Self.possible + "given log 3 t1 t2\n", from: "given")
    #expect(driver.picture(80, 24).contains(Self.warning))
  }

  @Test(":given shows it until the state is possible again") func command() throws {
    let driver = ScreenDriver.opening()
    try driver.application.load(scenario: Self.possible, from: "given")
    #expect(!driver.shows(Self.warning))
    driver.command("given log 3 t1 t2")
    #expect(driver.shows(Self.warning))
    driver.command("given term 1 3")
    #expect(driver.application.session.standingNotice == nil && driver.shows("New run"))
  }
}
