import Explanations
import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("A talk loses no text in silence") struct TalkTextTests {
  private func open(caption: [String]) throws -> ScreenDriver {
    let driver = ScreenDriver.opening()
    let comments = caption.map { "# \($0)\n" }.joined()
    try driver.application.load(scenario: "# Title\ncampaign 1\nsettle\n\n\(comments)propose 2 x\n".withCurrentRules, from: "talk")
    return driver
  }

  @Test(arguments: [4, 30], [Size(width: 80, height: 24), Size(width: 120, height: 36), Size(width: 160, height: 48)])
  func anExportedSlideHasEveryItem(count: Int, size: Size) throws {
    let items = (1...count).map { "- item \($0)." }
    let driver = try open(caption: ["Agenda"] + items)
    driver.type("vG")
    let text = try #require(driver.application.picture(.text, of: nil, size: size, glyphs: .unicode, theme: Theme(name: "dark")))
    #expect((items + ["S5"]).filter { !text.contains($0) } == [])
  }

  @Test func autoplayScrollsALongCaption() throws {
    let driver = try open(caption: ["Agenda", "- one", "- two", "- three", "- four"])
    driver.type("vA")
    var hasShownLastItem = false
    driver.wait(60_000) { _ in hasShownLastItem = hasShownLastItem || driver.picture(80, 24).contains("- four") }
    #expect(hasShownLastItem)
  }

  @Test(arguments: [["step 1", "S2 sends it."], ["Faults", "crash 4 5"]]) func aCommentLikeACommandCausesAWarning(caption: [String]) throws
  {
    let driver = try open(caption: caption)
    driver.type("v")
    #expect(driver.words().contains("which reads as a command; to keep it, begin with a capital"))
  }

  @Test func aPageWithoutItsCaptionsSaysSo() throws {
    let driver = try open(caption: ["The fast track"])
    driver.command("export html a")
    driver.application.report("Saved a")
    #expect(driver.noticeText == "saved, but without the captions; to export the talk, press v first")
  }
}
