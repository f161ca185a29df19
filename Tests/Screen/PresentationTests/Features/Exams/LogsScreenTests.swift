import Raft
import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

@Suite("Pasting an exam question") struct LogsScreenTests {
  private func answering(_ keys: KeyEvent...) -> ScreenDriver {
    let driver = ScreenDriver.opening()
    driver.command("logs")
    for key in keys { driver.press(key) }
    driver.finishJob()
    return driver
  }

  @Test func aPastedFigureIsAnsweredAndItsHistoryIsATalk() throws {
    let driver = answering(.paste("S1: 5 6 7\nS2: 5 8\nS3: 5 8\n"), .enter)
    #expect(driver.shows("These logs are possible. S2 or S3 can win the next election."))
    driver.press(.enter)
    driver.finishJob()
    #expect(driver.application.shownTalk != nil && driver.shows("This is one possible history"))
    for _ in 0..<2 * driver.captions.count { driver.press(.pageDown) }
    driver.wait(5000)
    #expect(driver.application.run.cluster.nodes.map { $0.logEntries(from: 1).map(\.term) } == [[5, 6, 7], [5, 8], [5, 8]])
  }

  @Test func aFigureCanBePastedWithItsCommand() {
    let driver = ScreenDriver.opening()
    driver.press(.character(":"), .paste("logs S1: 5 6 7\nS2: 5 8\nS3: 5 8"), .enter)
    driver.finishJob()
    #expect(driver.shows("S2 or S3 can win"))
  }

  @Test(arguments: [":logs 567 58 58", "given logs 5 6 7 | 5 8 | 5 8"]) func theFieldTakesAWholeCommand(line: String) {
    #expect(answering(.paste(line), .enter).shows("S2 or S3 can win"))
  }

  @Test func figure7FitsASmallScreenWhole() {
    #expect(answering(.enter).picture(80, 24).contains(/S1 +t1 t1 t1 t4/))
  }

  @Test func anyOtherKeyActsOnTheLogs() {
    let driver = answering(.paste("567 58 58"), .enter)
    driver.type("2x")
    #expect(driver.application.topOverlayName == nil && driver.application.run.cluster.nodes.map(\.isAlive) == [true, false, true])
  }

  @Test func ambiguousTextStaysInTheField() {
    let driver = answering(.paste("567 | 58"), .enter)
    #expect(driver.shows("may be one term or several") && driver.shows("logs: 567 | 58"))
  }

  @Test func impossibleLogsLeaveTheRunAloneAndCanBeChanged() {
    let driver = answering(.paste("1 2 3 | 1 1 3"), .enter)
    #expect(driver.shows("These logs are impossible.") && driver.application.run.settings.nodeCount == 5)
    driver.press(.enter)
    #expect(driver.shows("logs: 1 2 3 | 1 1 3"))
  }

  @Test func aFilesOwnLogsKeepItsLearner() throws {
    let driver = try ScreenDriver.opening(file: "cluster nodes=3 learners=1 classic\ngiven logs 1 | 1 | 1 | 1 1\n")
    driver.command("logs")
    driver.press(.enter)
    driver.finishJob()
    #expect(driver.shows("S1, S2 or S3 can win the next election."))
  }

  @Test func aStoppedSearchReturnsTheText() {
    let driver = ScreenDriver.opening()
    driver.command("logs 1 (no-op) | 1")
    driver.press(.escape)
    #expect(driver.shows("logs: 1 (no-op) | 1"))
  }

  @Test func theLessonOnFigure7OffersItsLogs() {
    let driver = ScreenDriver.opening()
    driver.command("lesson figure-7")
    let logs = driver.application.run.settings.givenLogs
    driver.command("logs")
    driver.press(.enter)
    driver.finishJob()
    #expect(driver.shows("These logs are possible.") && driver.application.run.settings.givenLogs == logs)
  }
}
