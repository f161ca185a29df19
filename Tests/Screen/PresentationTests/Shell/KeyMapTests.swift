import Presentation
import Testing

@Suite("Custom key bindings") struct KeyMapTests {
  private func problem(_ changes: [(String, [String])]) -> String {
    var map = KeyMap.standard
    do {
      for (action, keys) in changes { try map.rebind(action, to: keys) }
      _ = try map.checked()
      return "none"
    } catch { return error.description }
  }

  @Test("the built-in table binds no key twice in one pane")
  func standard() { #expect(problem([]) == "none") }

  @Test("a freed key can be bound to another action")
  func rebinding() { #expect(problem([("search-next", []), ("forward", ["n", "Ctrl-f", "F5", "Right"])]) == "none") }

  @Test("a key that the user binds twice is refused, naming both actions")
  func conflict() { #expect(problem([("forward", ["n"]), ("back", ["n"])]) == "the key n is bound to two actions: forward and back") }

  @Test("a user's binding wins over every default key") func userWins() throws {
    for key in Set(KeyMap.catalogue.flatMap(\.keys)).sorted() where key.count == 1 && key.first?.isNumber == false {
      for action in ["undo", "deliver", "close"] { #expect(problem([(action, [key])]) == "none", "\(action) = \(key)") }
    }
    var map = KeyMap.standard
    try map.rebind("undo", to: ["J"])
    #expect(try map.checked().bindings.filter { $0.keyText.split(separator: " ").contains("J") }.count == 1)
    let driver = try ScreenDriver(keys: [("undo", ["J"])])
    let before = driver.application.run.cursor
    driver.command("crash 3")
    driver.type("J")
    #expect(driver.application.run.cursor == before)
  }

  @Test("unknown actions and keys are refused with a hint")
  func unknown() {
    #expect(problem([("foward", ["n"])]) == "unknown action \"foward\"; did you mean \"forward\"?")
    #expect(problem([("forward", ["Hyper-x"])]).hasPrefix("unknown key \"Hyper-x\" for forward; expected a character, Ctrl-x"))
    #expect(problem([("quit", [])]) == "the quit action must have at least one key")
  }
}
