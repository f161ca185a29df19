import Runs
import TerminalUI
import Testing

@testable import Presentation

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

  /// Every key of the table, alone and before Tab, reaches every prompt and mode. `ScreenTests.Moment` has every dialog.
  @Test func aCommandIsTypedOverEveryDialogPromptAndMode() throws {
    var screens = try ScreenTests.Moment.allCases.map { ("\($0)", try ScreenTests().driver(at: $0).application) }
    let rivals = ScreenDriver.opening()
    rivals.type("P")
    for key in Set(KeyBinding.table.flatMap { $0.keys }) {
      let driver = ScreenDriver(rivals.application)
      driver.press(key)
      screens.append((KeyName.text(key), driver.application))
      driver.press(.tab)
      screens.append((KeyName.text(key) + " Tab", driver.application))
    }
    for (name, screen) in screens where screen.stack.last?.isTextField != true && !screen.hasJob {
      let driver = ScreenDriver(screen)
      _ = driver.effects()
      let position = screen.run.position
      driver.type(":save Quit.txt\n")
      driver.finishJob()
      let paths = driver.effects().map { effect in if case .save(let path, _) = effect { path } else { "\(effect)" } }
      #expect(paths == ["Quit.txt"] && driver.application.run.position == position, "over \(name)")
    }
    let textFields = screens.compactMap { $0.1.stack.last }.filter { $0.isTextField }.map { $0.kind.place }
    #expect(Set(textFields).isSubset(of: ["a prompt", "the field for logs", "the help", "the contents"]))
  }

  @Test(arguments: ["", "v", "F", "Fw", ":open fast-raft-in-ten-minutes\n", ":lesson reads\n", ":lesson raft-in-ten-minutes\nG"])
  func aValueIsAskedForInEveryMode(keys: String) {
    let driver = ScreenDriver.opening()
    driver.type(keys)
    _ = driver.effects()
    driver.type("phello\n")
    let run = driver.application.race?.race.fast ?? driver.application.run
    #expect(driver.effects().isEmpty && run.allInputs.contains { if case .propose(_, "hello") = $0 { true } else { false } })
  }

  @Test func aSearchInARaceIsNotRunAsKeys() {
    let driver = ScreenDriver.opening()
    driver.type("F/elected\n")
    #expect(driver.effects().isEmpty && driver.shows("A race has no search"))
  }

  @Test func aLineOutlastsTheJobDuringWhichItWasTyped() throws {
    let driver = try ScreenDriver(nodes: 3)
    driver.command("wait 60s")
    try #require(driver.application.topOverlayName == "a long command")
    driver.type(":propose 2 mi\n")
    #expect(driver.shows("The last command is still running."))
    while !driver.application.isChanged { driver.wait(1) }
    driver.type("ne\n")
    #expect(driver.application.run.input(of: driver.application.cursor) == .propose(node: 2, value: "mine"))
  }

  @Test func aBareTimeInAFileIsExplainedAndStaysAsItWasTyped() throws {
    let driver = ScreenDriver.opening()
    try driver.application.load(scenario: "cluster nodes=3 tick=100 latency=20000 round-trips=70,140,80\n", from: "old")
    #expect(driver.words(120, 36).contains("old:1: a time without a unit is in microseconds, which gives tick=100us latency=20ms"))
    let saved = try Scenario.parse(try driver.save() + "tick\n", file: "new", rules: .ofUnmarkedFiles)
    #expect(saved.warnings.count == 1 && saved.settings == driver.application.run.settings)
  }
}
