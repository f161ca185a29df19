import Raft
import RaftSession
import Testing

@testable import Presentation

@Suite("A key does what the screen offers") struct OfferedKeyTests {
  private let driver = ScreenDriver.opening()

  @Test func restartTakesTheCrashedNodesInTurn() {
    driver.type("3x4xX")
    #expect(driver.application.run.cluster.nodes.filter { !$0.isAlive }.map(\.id) == [4])
  }

  @Test func anElectionSkipsASelectedNodeThatIsDown() {
    driver.type("2xKt")
    #expect(driver.application.run.cluster.running(3)?.role == .candidate)
  }

  @Test func inspectingAMessageKeepsTheProposer() {
    driver.type("p\n")
    driver.press(.tab)
    driver.type("i")
    #expect(driver.shows("Inspector: S1"))
    driver.press(.escape)
    driver.type("p")
    #expect(driver.shows("propose at S2"))
  }

  @Test func theWelcomeOutlastsALookAtTheHelp() {
    driver.application.welcome()
    driver.type("?")
    driver.press(.escape)
    #expect(driver.shows("Learn Raft in ten minutes"))
  }

  @Test(arguments: [
    ("?/slow S3", "Enter fill in"), (" ", "Space stop"), (":add \t", ":add 6"), ("p\n\t", "its vote goes separately"),
    (":load\n\n", "Esc close"), (":slow\n3\n", "slow +100 ms"),
  ])
  func theHintFitsTheMoment(keys: String, hint: String) {
    for key in keys { if key == "\t" { driver.press(.tab) } else { driver.type(String(key)) } }
    #expect(driver.picture(100, 30).contains(hint))
  }

  @Test(arguments: ["90k", "91k"]) func aLargeCountWrapsAroundTheTopics(keys: String) {
    driver.type("p\nW" + keys)
    #expect(driver.shows("Tab next topic"))
  }

  @Test func anEmptyChoiceOfNodesSaysSo() {
    driver.type("&")
    #expect(driver.shows("[none]"))
  }
}
