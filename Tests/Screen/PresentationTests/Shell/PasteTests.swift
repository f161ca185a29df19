import Presentation
import TerminalUI
import TestSupport
import Testing

@Suite("Pasted text never acts as keys, and runs only after confirmation") struct PasteTests {
  @Test("outside a prompt, a paste only shows a notice")
  func noKeys() throws {
    for openingKey in ["", "c", "W", "F", "m", "5"] {
      let driver = try ScreenDriver()
      driver.type(openingKey)
      let event = driver.application.run.cursor
      driver.press(.paste("The Quick brown fox\nKills Q"))
      #expect(driver.effects().isEmpty && driver.application.run.cursor == event, "\(openingKey)")
      if openingKey.isEmpty { #expect(driver.shows("Pasted text was ignored. Press : first to paste a command.")) }
    }
  }

  @Test("one line is typed but not run, and several run after confirmation until one fails")
  func palette() throws {
    let driver = try ScreenDriver()
    driver.type(":cr")
    driver.press(.paste("ash 4\n"))
    #expect(driver.shows(":crash 4") && driver.application.topOverlayName == "a prompt")
    driver.press(.enter)
    #expect(driver.shows(":crash 4"))
    driver.type(":")
    driver.press(.paste("restart 4\r\n\ncrash 9\ncrash 5\n"))
    #expect(driver.shows("Run 3 pasted lines?"))
    driver.press(.escape)
    #expect(driver.application.run.cluster.nodes[3].isAlive == false)
    driver.type(":")
    driver.press(.paste("restart 4\ncrash 9\ncrash 5"))
    driver.type("y")
    let rows = driver.application.run.cluster.nodes
    #expect(rows[3].isAlive && rows[4].isAlive)
    #expect(driver.shows("Stopped at line 2 of 3, skipping the rest"))
  }

  /// `fastraft-bench loading` measures how long this takes.
  @Test("100 KB of text can be pasted or typed", .fullRunOnly)
  func long() throws {
    let text = String(repeating: "The quick brown fox. ", count: 5000)
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.paste(text))
    _ = driver.picture(80, 24)
    driver.press(.escape)
    driver.type(":" + text)
    #expect(driver.shows("fox."))
  }
}
