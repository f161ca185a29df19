import Presentation
import Simulation
import TerminalUI
import Testing

@Suite("Hints and key handling follow the user's bindings") struct KeyRebindingTests {
  @Test("with drop bound to z, all hints name z, z drops, and d does nothing")
  func messages() throws {
    let driver = try ScreenDriver(keys: [("drop", ["z"])])
    driver.type("p")
    driver.press(.enter, .tab)
    #expect(driver.keyBar.contains("Enter deliver  z drop  D duplicate"))
    let count = driver.application.run.messagesInFlight.count
    driver.type("d")
    #expect(driver.application.run.messagesInFlight.count == count && driver.shows("d does nothing here"))
    driver.type("z")
    #expect(driver.application.run.messagesInFlight.count == count - 1)
    driver.type("c")
    #expect(driver.shows("e deliver   z drop   s hold"))
    driver.type("d")
    #expect(driver.application.run.messagesInFlight.count == count - 1)
    driver.type("lz")
    #expect(driver.shows(":drop all from 1 to 3"))
  }

  @Test("a race uses the user's keys, and its footer and help name them")
  func race() throws {
    let driver = try ScreenDriver(keys: [("propose", ["z"]), ("next-milestone", ["U"]), ("leave", ["Z"])])
    driver.type("Fp")
    #expect(driver.shows("p does nothing in a race"))
    driver.type("z\n")
    #expect(driver.shows(":propose 2 x"))
    driver.type("U")
    #expect(driver.shows("Fast Raft wins"))
    #expect(driver.keyBar.contains("Z back  } next  w when it wins  Space play  z propose next  E view  l step  U finish"))
    driver.type("?")
    #expect(
      driver.shows("Help · a race") && driver.shows("z           Propose a value") && driver.shows("d           Rerun the race"))
    driver.press(.escape)
    #expect(driver.shows("Fast Raft wins"), "closing the help returns to the race")
    driver.type("Z")
    #expect(driver.shows("Tab: Messages"))
  }

  @Test("a candidate in a race is drawn as one")
  func candidate() throws {
    let driver = try ScreenDriver()
    driver.command("crash 1")
    driver.command("crash 3")
    driver.command("crash 4")
    driver.type("F")
    driver.type("t")
    let candidates = driver.picture(120, 36).ranges(of: "▸S2 cand.  ┄").count
    #expect(candidates == 2, "one in each lane")
  }

  @Test("the footer belongs to the topmost overlay, and is restored when that closes")
  func overlays() throws {
    let driver = try ScreenDriver()
    let main = driver.keyBar
    for (key, hint) in [
      ("c", "Enter cut or reconnect  Space one way only"), ("w", "Enter to cause"), ("W", "Tab next subject"),
      ("R", "Enter try other voters"),
      ("B", "= compare"), ("T", "Enter select"), ("M", "Enter run"), ("O", "Enter open"), ("I", "j k select"),
      (":", "Tab complete"), ("p", "Enter propose"), ("/", "Enter search"), ("F", "q back"), ("?", "Enter run"),
    ] {
      driver.type(key)
      #expect(driver.keyBar.contains(hint) && driver.keyBar != main, "\(key): \(driver.keyBar)")
      driver.press(.escape)
      #expect(driver.keyBar == main, "\(key)")
    }
  }

  @Test("? opens the help of the topmost overlay, and closing it returns there")
  func help() throws {
    for key in ["c", "w", "W", "R", "B", "M", "O", "F"] {
      let driver = try ScreenDriver()
      driver.type(key)
      let name = try #require(driver.application.topOverlayName)
      driver.type("?")
      #expect(driver.shows("wWR".contains(key) ? "In \(name)" : "Help · \(name)"), "\(key)")
      driver.press(.escape)
      #expect(driver.application.topOverlayName == name, "\(key)")
    }
  }

  @Test("a key with two actions in one overlay is rejected, naming both and the overlay")
  func conflicts() throws {
    var map = KeyMap.standard
    try map.rebind("heal", to: ["e"])
    try map.rebind("deliver-link", to: ["e"])
    #expect { try map.checked() } throws: { error in
      "\(error)" == "the key e is bound to two actions in the link matrix: heal and deliver-link"
    }
  }

  @Test("notices name the user's keys")
  func messagesNameKeys() throws {
    let driver = try ScreenDriver(keys: [("campaign", ["z"]), ("restart", ["Z"]), ("branches", ["b"])])
    driver.type("KK")
    #expect(driver.shows("There is no leader to crash. Press z to start an election."))
    driver.type("xx")
    #expect(driver.shows("is already down. Press Z to restart it."))
    driver.type("h.")
    #expect(driver.shows("b lists all;"))
  }

  @Test("an action without a key is not described as a nonexistent command")
  func unbound() throws {
    let driver = try ScreenDriver(keys: [("branches", [])])
    driver.type("h.")
    #expect(driver.shows("[branches: no key]"))
  }

  @Test("the help lists each key once, with its action in the focused pane")
  func helpOfPanes() throws {
    func help(after prepare: (ScreenDriver) -> Void) throws -> String {
      let driver = try ScreenDriver()
      prepare(driver)
      driver.type("?")
      return (0..<10).map { _ in
        defer { driver.press(.pageDown) }
        return driver.picture(120, 50)
      }.joined()
    }
    let (nodes, messages, lesson) = try (help { _ in }, help { $0.type("E") }, help { $0.command("lesson what-is-a-log") })
    #expect(nodes.contains("i Enter") && nodes.contains("Scroll the logs to lower indexes") && !nodes.contains("In this pane"))
    #expect(messages.contains("Deliver the selected message now") && !messages.contains("i Enter"))
    #expect(messages.contains("Go back or forward by a page") && !messages.contains("Scroll the logs to lower indexes"))
    #expect(lesson.contains("Go on to the next page") && !lesson.contains("Jump to the next election"))
  }

  @Test("in a lesson the help says what Enter does at the current stop")
  func helpAtLastStop() throws {
    let driver = try ScreenDriver()
    driver.command("lesson what-is-a-log")
    driver.type("G")
    _ = driver.picture(120, 250)
    driver.type("?")
    let help = driver.picture(120, 250)
    #expect(help.contains("Enter       next lesson") && help.contains("select a node"))
    #expect(!help.contains("Go on to the next page"))
  }

  @Test("while a list is being filtered, letters are text, and the footer lists the remaining keys", arguments: ["O", "V"])
  func filter(key: String) throws {
    let driver = try ScreenDriver(keys: [("choose", ["z"])])
    driver.type(key + "/log")
    #expect(driver.keyBar.contains("↑ ↓ select  Enter ") && !driver.keyBar.contains("j k") && !driver.keyBar.contains("? help"))
    driver.press(.enter)
    #expect(driver.application.topOverlayName == nil)
  }

  @Test("the footer prompts for a mark's letter")
  func mark() throws {
    let driver = try ScreenDriver()
    driver.type("m")
    #expect(driver.keyBar.contains("a-z set mark  Esc cancel") && !driver.keyBar.contains("propose"))
  }

  @Test("the wheel and a confirmation work with rebound keys")
  func mouse() throws {
    let driver = try ScreenDriver(keys: [("row-down", ["j"]), ("stay", ["z"])])
    driver.type("?")
    let before = driver.picture(120, 36)
    driver.application.handle(.mouse(MouseEvent(.wheelDown, at: Point(x: 60, y: 10))))
    #expect(driver.picture(120, 36) != before)
    driver.press(.escape)
    driver.application.askToQuit(despite: "the disk is full")
    #expect(driver.shows("z no"))
    driver.type("z")
    #expect(driver.application.topOverlayName == nil && driver.effects().isEmpty)
  }

  @Test("a cluster of one node has an empty link matrix, which says why and closes")
  func oneNode() throws {
    for key in [KeyEvent.character(" "), .enter, .character("j"), .character("l"), .character("d"), .character("i"), .right] {
      let driver = try ScreenDriver(nodes: 1)
      driver.type("c")
      #expect(driver.shows("A single-node cluster has no links"))
      driver.press(key)
      #expect(driver.shows("A single-node cluster has no links"))
      driver.press(.escape)
      #expect(!driver.shows("A single-node cluster has no links"))
    }
  }

  @Test("delivering a held message to a crashed node is refused with the reason")
  func heldToDown() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter, .tab)
    let first = try #require(driver.application.run.messagesInFlight.first)
    driver.type("s")
    driver.command("crash \(first.message.to)")
    let event = driver.application.run.cursor
    driver.press(.enter)
    #expect(driver.shows("\(first.number) cannot arrive: S\(first.message.to) is down"))
    #expect(driver.application.run.cursor == event)
    driver.command("deliver \(first.number)")
    #expect(driver.shows("is down"))
    #expect(driver.application.run.cursor == event)
  }
}
