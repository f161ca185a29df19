import Raft
import Runs
import Simulation
import TestSupport
import Testing

@testable import Presentation

@Suite("Long commands run between frames") struct LongCommandTests {
  private let driver = ScreenDriver.opening()

  @Test(arguments: Sample.take(1, of: ["play 8001", "step 8500", "wait 45s"])) func theResultIsThatOfOneCommand(line: String) throws {
    var expected = driver.application.run
    driver.command(line)
    #expect(driver.words().contains("Esc cancel"))
    driver.press(.escape)
    #expect(driver.application.eventCount == expected.eventCount)
    driver.command(line)
    driver.wait(100)
    try expected.perform(line: line)
    #expect(driver.application.run.stateDigest() == expected.stateDigest())
  }

  @Test(arguments: Sample.take(2, of: ["tick 3000", "play 9000 until leader 3", "step 1500 at 2", "play 4500 until elected", "tick 150"]))
  func piecesAddUpToTheCommandAndItsOutcome(line: String) throws {
    var whole = driver.application.run
    let command = try #require(try Command.parse(line))
    var work = try #require(try LongCommand(command, in: whole))
    while work.outcome == nil { work.advance() }
    let outcome = Result { () throws(CommandFailure) in try whole.perform(command) }
    #expect(work.outcome == outcome)
    #expect(work.run.stateDigest() == whole.stateDigest())
  }

  @Test func aTokenThatIsMadeInPiecesIsTheSame() throws {
    driver.type("p\n:play 300\nx40h")
    let run = driver.application.run
    var writer = ShareTokenWriter(run)
    var token: ShareToken?
    while token == nil { token = try writer.advance(eventCount: 7) }
    #expect(try token == ShareToken(run))
  }

  @Test func aRunBeyondAFilesLimitsIsNotSaved() {
    let line = "propose 2 \(String(repeating: "v", count: 65_536))\n"
    #expect(throws: CommandFailure.self) { try Scenario.checkSaved(String(repeating: line, count: 65), file: "a") }
  }

  @Test func aLoadInAnOpenedScenarioShowsProgress() throws {
    let text = "campaign 1\nsettle\nload 300\n".withCurrentRules
    try driver.application.open(scenario: text, from: "a.fastraft")
    #expect(driver.words().contains("Opening a.fastraft"))
    driver.wait(30)
    driver.type("G")
    var expected = ScenarioRunner(scenario: try Scenario.parse(text, file: "a", rules: .current), file: "a")
    expected.runToEnd()
    #expect(driver.application.run.stateDigest() == expected.run.stateDigest())
  }

  @Test(.fullRunOnly) func aLongRunIsSavedAndOpened() throws {
    driver.command("load 500")
    driver.wait(30)
    let run = driver.application.run
    driver.command("save a.fastraft")
    #expect(driver.words().contains("Saving a.fastraft"))
    driver.wait(30)
    #expect(driver.effects() == [.save(path: "a.fastraft", text: run.sessionText())])
    let later = ScreenDriver.opening()
    try later.application.open(scenario: run.sessionText(), from: "a.fastraft")
    #expect(later.words().contains("Opening a.fastraft"))
    later.wait(30)
    #expect(later.application.run.stateDigest() == run.stateDigest())
  }
}
