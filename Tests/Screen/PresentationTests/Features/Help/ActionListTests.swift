import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("The list of actions") struct ActionListTests {
  private func selectedLine(_ driver: ScreenDriver) throws -> String {
    let frame = driver.application.frame(size: Size(width: 80, height: 24), glyphs: .unicode)
    return String(frame.row(try #require(frame.selection).y).map(\.character))
  }

  @Test func everyKeyAndCommandIsListed() {
    let rows = ActionList(ScreenDriver.opening().application).rows
    let names = Set(rows.map(\.name))
    let actions = KeyBinding.table.filter { $0.group != .overlays }.map(\.action.name)
    let commands = Verbs.all.map(\.name) + ScreenVerb.all.map(\.name)
    let onlyInOtherSources = ["recorded", "fail", "line", "pause", "resume", "run"]
    #expect((actions + commands).filter { !names.contains($0) } == onlyInOtherSources)
  }

  @Test(
    arguments: Sample.take(
      2,
      of: Sample.take(
        4,
        of: [
          ("crash", "Crash any node"), ("kill", "Crash"), ("take a server down", "Crash any node"), ("kill the leader", "Crash the leader"),
          ("collide", "24P"), ("conflict", "24P"), ("colliding", "24P"), ("make S2 and S5 collide", "25P"), ("new", ":new"),
          ("start over", ":new"), ("start a classic cluster of three", ":new"), ("restart", "Restart any node"), ("direct", ":direct"),
          ("show a direct commit", ":direct"), ("classic", "the classic track"), ("fast and classic together", "Race the fast track"),
          ("split brain", "Partition"), ("snapshot", ":snapshot"), ("X", "Restart S2"), ("classic quorum", "classic quorum"),
        ])))
  func everydayWordsFindTheAction(words: String, first: String) throws {
    let driver = ScreenDriver.opening()
    driver.type("?/" + words)
    #expect(try selectedLine(driver).contains(first))
  }

  @Test(
    arguments: Sample.take(
      4,
      of: [
        ("?\n\n", ["propose 2 x"]), ("?/crash S4 and S5\n", ["crash 4", "crash 5"]), ("?/crash\n3\n", ["crash 3"]), ("?4x", ["crash 4"]),
        ("?/collide\n3 5\n", ["propose 3 x", "propose 5 y"]), ("?/collide\n\n", ["propose 2 x", "propose 4 y"]),
        ("?/snapshot\n3\n", ["snapshot 3"]), ("?/crash 4 7\n", []), ("?/crash\nnobody\n", []), ("?/zzzz\n", []),
      ]))
  func enterRunsTheSelection(keys: String, commands: [String]) {
    #expect(ScreenDriver.opening().commands(of: keys) == commands)
  }

  @Test func aCommandWithArgumentsShowsItsUsage() {
    let driver = ScreenDriver.opening()
    driver.type("?/clock\n")
    #expect(driver.picture(80, 24).contains("Usage: clock NODE PERCENT"))
  }

  @Test func anActionWithoutAKeyCanBeRun() throws {
    let driver = try ScreenDriver(keys: [("kill-leader", [])])
    #expect(driver.commands(of: "?/kill leader\n") == ["crash 1"])
  }

  @Test func anActionOnAMessageShowsTheMessageFirst() {
    let driver = ScreenDriver.opening()
    driver.type("p\n")
    #expect(driver.commands(of: "?/duplicate\n") == [])
    #expect(driver.application.panes.focus.pane == .messages)
  }

  @Test func aDialogsKeysCanBeRunFromItsHelp() {
    #expect(ScreenDriver.opening().commands(of: "c?/one way\n") == ["cut 1>2"])
  }

  @Test func theLegendAndTheGlossaryAreItsParts() throws {
    let driver = ScreenDriver.opening()
    driver.type("I")
    #expect(driver.picture(80, 24).contains("─ Legend"))
    driver.type("k")
    #expect(driver.picture(80, 24).contains("─ Actions"))
    driver.type("V/leader")
    #expect(driver.picture(80, 24).contains("─ Glossary"), "a search starts with the part that it was typed in")
    driver.press(.escape, .escape)
    driver.command("explain fast track")
    #expect(try selectedLine(driver).contains(" fast track"))
    driver.type("1")
    #expect(try !selectedLine(driver).contains(" fast track"))
    #expect(driver.picture(80, 24).contains("─ Glossary"))
    driver.type("V")
    #expect(driver.application.topOverlayName == nil)
  }
}
