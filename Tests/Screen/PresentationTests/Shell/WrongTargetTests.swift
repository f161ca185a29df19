import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

@Suite("No key acts on the wrong thing") struct WrongTargetTests {
  @Test("A message key with nothing to act on leaves j with the nodes", arguments: ["Kd", "Kdd", "d", "D", "s", "p\n5xd"])
  func nothingToDrop(keys: String) {
    let driver = ScreenDriver.opening()
    driver.type(keys + "j")
    #expect(driver.application.session.selection.node == 3)
  }

  /// Proposes a value, and returns its messages in the order of their rows. The first is selected.
  private func propose(on driver: ScreenDriver, view: String = "") -> [Int] {
    driver.type("p\n")
    driver.application.panes.focus.pane = .messages
    driver.type(view)
    if view != "aa" { driver.application.panes.select(message: driver.application.run.messagesInFlight.map(\.number).min() ?? 0) }
    let other = ScreenDriver(driver.application)
    return driver.application.run.messagesInFlight.compactMap { _ in
      defer { other.type("j") }
      return other.application.panes.contents.messages.selectedMessage
    }
  }

  @Test("Each d drops a neighbour of the last, first downwards", arguments: ["", "a", "aa"])
  func dropping(view: String) {
    let driver = ScreenDriver.opening()
    let rows = propose(on: driver, view: view)
    #expect(driver.commands(of: "jdd") == rows[1...2].map { "drop \($0)" })
    #expect(Set(driver.commands(of: "ddddd")) == Set([0, 3, 4].map { "drop \(rows[$0])" }))
  }

  @Test("Enter goes on from the chosen row") func delivering() {
    let driver = ScreenDriver.opening()
    let rows = propose(on: driver)
    #expect(driver.commands(of: "j\n\n") == rows[1...2].map { "deliver \($0)" })
  }

  @Test("Alt-Backspace deletes a word in a prompt and in a search", arguments: [":", "?/", "O/"])
  func deletingAWord(opening: String) {
    let driver = ScreenDriver.opening()
    driver.type(opening + "crash zebra")
    driver.press(.modified(.alt, .backspace))
    driver.type("yak")
    #expect(driver.picture(80, 24).contains("crash yak"))
  }
}
