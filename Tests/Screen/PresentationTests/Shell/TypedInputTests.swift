import Presentation
import Runs
import TerminalUI
import Testing

@Suite("What is typed means what it says") struct TypedInputTests {
  @Test(arguments: [("Ärger", "äRGER"), ("λόγος", "ΛΌΓΟΣ"), ("Привет", "привет")])
  func searchIgnoresTheCaseOfEveryAlphabet(value: String, pattern: String) throws {
    let driver = try ScreenDriver(nodes: 3)
    driver.command("propose 2 \(value)")
    let proposal = driver.application.cursor
    driver.type("g/\(pattern)\n")
    #expect(driver.application.cursor == proposal)
  }

  @Test func aRivalWithoutNodesCanBePassedOver() throws {
    let driver = try ScreenDriver(nodes: 9)
    driver.command("contend 2 a 3 b 4 c 5 d")
    driver.type("&|67|8")
    let words = driver.words(80, 24)
    for part in ["‘a’ first reaches none", "‘b’ first reaches [S6] [S7]", "‘c’ first reaches [S8]", "‘d’ first reaches S1 S9"] {
      #expect(words.contains(part))
    }
  }

  @Test(arguments: ["not elected", "not not not elected"]) func noScheduleUndoesThePast(condition: String) throws {
    let driver = try ScreenDriver(nodes: 3)
    driver.command("find \(condition)")
    #expect(driver.shows("no schedule can undo that") && driver.application.run.branches.count == 1)
  }
}
