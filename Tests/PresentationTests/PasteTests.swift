import Presentation
import TerminalUI
import Testing

@Suite("Pasted text never acts as keys, and runs only after confirmation") struct PasteTests {
  @Test("outside a prompt, a paste only shows a notice")
  func noKeys() throws {
    for opener in ["", "c", "W", "F", "m", "5"] {
      let stage = try Stage()
      stage.type(opener)
      let event = stage.application.run.cursor
      stage.press(.paste("The Quick brown fox\nKills Q"))
      #expect(stage.effects().isEmpty && stage.application.run.cursor == event, "\(opener)")
      if opener.isEmpty { #expect(stage.shows("Pasted text was ignored. Press : first to paste a command.")) }
    }
  }

  @Test("one line is typed but not run, and several run after confirmation until one fails")
  func palette() throws {
    let stage = try Stage()
    stage.type(":cr")
    stage.press(.paste("ash 4\n"))
    #expect(stage.shows(":crash 4") && stage.application.nameOnTop == "PromptOverlay")
    stage.press(.enter)
    #expect(stage.shows(":crash 4"))
    stage.type(":")
    stage.press(.paste("restart 4\r\n\ncrash 9\ncrash 5\n"))
    #expect(stage.shows("Run 3 pasted lines?"))
    stage.press(.escape)
    #expect(stage.application.run.view().rows[3].isAlive == false)
    stage.type(":")
    stage.press(.paste("restart 4\ncrash 9\ncrash 5"))
    stage.type("y")
    let rows = stage.application.run.view().rows
    #expect(rows[3].isAlive && rows[4].isAlive)
    #expect(stage.shows("Stopped at line 2 of 3, skipping the rest"))
  }

  @Test("100 KB of typed or pasted text takes linear time")
  func long() throws {
    let text = String(repeating: "The quick brown fox. ", count: 5000)
    let stage = try Stage()
    let clock = ContinuousClock()
    let time = clock.measure {
      stage.type("p")
      stage.press(.paste(text))
      _ = stage.picture(80, 24)
      stage.press(.escape)
      stage.type(":" + text)
      _ = stage.picture(80, 24)
    }
    // Quadratic behaviour would take minutes here.
    #expect(time < .seconds(60))
    #expect(stage.shows("fox."))
  }
}
