import Explanations
import Presentation
import Runs
import Simulation
import TestSupport
import Testing

/// Regression tests for bugs that the random UI tester, screen-monkey, found.
@Suite("Too many nodes, and too many messages") struct LargeClusterTests {
  @Test("A cluster of nine neither offers nor accepts a tenth node") func tenthNode() throws {
    let driver = try ScreenDriver(nodes: 9)
    driver.type("M")
    #expect(driver.shows("remove S2") && !driver.shows("S10"))
    var run = driver.application.run
    let record = run.apply(.member(MemberChange(kind: .add, node: 10)))
    #expect(record.facts == [.impossible(reason: "a simulated cluster can only have the nodes S1 to S9")])
  }

  @Test("Ticks cannot pile up messages without bound, and W does not search a huge backlog", .fullRunOnly) func pile() throws {
    let driver = try ScreenDriver(nodes: 9)
    driver.command("tick 100000")
    driver.wait(60_000)
    #expect(driver.shows("stopped after 816 events: 10016 messages and writes are waiting"))
    #expect(!driver.application.run.whyNot(.elect(2)).isComplete)
  }
}
