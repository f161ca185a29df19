import Explanations
import Exports
import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("Long searches and exports") struct JobTests {
  private let driver: ScreenDriver = .opening()
  private let size: Size = Size(width: 80, height: 24)

  /// Answers the screen as a front end does, and returns the file that it asks to save.
  private func savedText() -> String? {
    for effect in driver.effects() {
      if case .save(_, let text) = effect { return text }
      guard case .film(let request) = effect else { continue }
      driver.application.export(request, size: size, glyphs: .unicode, theme: Theme(name: "dark"))
      return savedText()
    }
    return nil
  }

  @Test(arguments: Sample.take(2, of: ["/zebra", "ehtml a", "ejsonl a", "eshiviz a", "etrace a", "easciicast a", "eanimation a"]))
  func progressIsShownAndEscCancels(keys: String) {
    driver.type(":play 2600\n" + keys + "\n")
    let place = driver.application.run.bookmark
    #expect(savedText() == nil)
    #expect(driver.shows(keys == "/zebra" ? "Searching: 400 of" : "Exporting a: "))
    driver.press(.escape)
    driver.wait(1000)
    #expect(driver.noticeText.hasPrefix("Cancelled"))
    #expect(savedText() == nil)
    #expect(driver.application.run.bookmark == place)
  }

  @Test(.fullRunOnly) func aSearchGoesOnIntoTheNextSection() {
    driver.type(":play 4100\npzebra\n")
    let proposal = driver.application.cursor
    driver.type("g/zebra\n")
    driver.wait(1000)
    #expect(driver.application.cursor == proposal)
  }

  @Test func theClientHistoryOpensOnceItIsRead() {
    driver.type("p\n:play 4100\nU")
    #expect(driver.shows("Finding the clients' operations: 4000 of"))
    driver.wait(1000)
    #expect(driver.application.topOverlayName == ClientHistoryOverlay.place)
  }

  @Test func anExportInPiecesIsComplete() {
    driver.type(":play 2600\nejsonl a\n")
    driver.wait(1000)
    #expect(savedText()?.utf8.count { $0 == UInt8(ascii: "\n") } == driver.application.eventCount + 1)
  }

  @Test(arguments: Sample.take(1, of: [("request", false), ("run", true)])) func anAnimationPlaysItsSpan(span: String, hasElection: Bool)
    throws
  {
    driver.type("pmilk\n:settle\neanimation \(span)\n\n")
    #expect(savedText() == nil)
    driver.wait(1000)
    let svg = try #require(savedText())
    #expect(svg.contains("<animate "))
    #expect(svg.contains("commits ‘milk’"))
    #expect(svg.lowercased().contains("candidate") == hasElection)
  }

  @Test func anAsciicastHasALimit() {
    let film = ScreenFilm(driver.application, size: size, glyphs: .unicode, theme: Theme(name: "dark"))
    #expect(AsciicastExport(film, of: 500...3500).finish().truncation == nil)
    #expect(AsciicastExport(film, of: 500...3501).finish().truncation?.lastWritten == 3500)
  }

  private struct TruncatedExport: StepwiseExport {
    static let stepsPerPiece: Int = 1
    let stepCount: Int = 9
    func writeStep() {}
    func finish() -> ExportedText {
      ExportedText("", truncation: ExportedText.Truncation(lastWritten: 9, lastWanted: 20, limit: "9 events"))
    }
  }

  @Test func savingSaysWhereAnExportStopped() {
    driver.application.perform(TruncatedExport().start(savingTo: "a"))
    driver.wait(1000)
    driver.application.report("Saved a")
    #expect(driver.shows("saved, but stopped after event 9 of 20"))
  }
}
