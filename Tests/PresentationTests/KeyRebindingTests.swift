import Presentation
import RaftSimulation
import TerminalUI
import Testing

@Suite("Hints and key handling follow the user's bindings") struct KeyRebindingTests {
  @Test("with drop bound to z, all hints name z, z drops, and d does nothing")
  func messages() throws {
    let stage = try Stage(keys: [("drop", ["z"])])
    stage.type("p")
    stage.press(.enter, .tab)
    #expect(stage.keyBar.contains("Enter deliver  z drop  D duplicate"))
    let count = stage.application.run.view().flow.count
    stage.type("d")
    #expect(stage.application.run.view().flow.count == count && stage.shows("d does nothing here"))
    stage.type("z")
    #expect(stage.application.run.view().flow.count == count - 1)
    stage.type("c")
    #expect(stage.shows("e deliver   z drop   s hold"))
    stage.type("d")
    #expect(stage.application.run.view().flow.count == count - 1)
    stage.type("lz")
    #expect(stage.shows(":drop all from 1 to 3"))
  }

  @Test("a race uses the user's keys, and its footer and help name them")
  func race() throws {
    let stage = try Stage(keys: [("propose", ["z"]), ("next-milestone", ["U"]), ("leave", ["Z"])])
    stage.type("Fp")
    #expect(stage.shows("p does nothing in a race"))
    stage.type("z")
    #expect(stage.shows(":propose 2 x"))
    stage.type("U")
    #expect(stage.shows("FAST by 11 ms"))
    #expect(stage.keyBar.contains("Z back  l step  Space play  U finish  z propose"))
    stage.type("?")
    #expect(stage.shows("Help · a race") && stage.shows("z           Propose a value") && stage.shows("d           Rerun the race"))
    stage.press(.escape)
    #expect(stage.shows("until the leader commits"), "closing the help returns to the race")
    stage.type("Z")
    #expect(stage.shows("─ Messages"))
  }

  @Test("a candidate in a race is drawn as one")
  func candidate() throws {
    let stage = try Stage()
    stage.command("crash 1")
    stage.command("crash 3")
    stage.command("crash 4")
    stage.type("F")
    stage.type("t")
    stage.type("E")
    let candidates = stage.picture(120, 36).ranges(of: "▸S2 candidate").count
    #expect(candidates == 2, "one in each lane")
  }

  @Test("the footer belongs to the topmost overlay, and is restored when that closes")
  func overlays() throws {
    let stage = try Stage()
    let main = stage.keyBar
    for (key, hint) in [
      ("c", "Enter cut or heal  Space one way only"), ("w", "j k lines  Space scroll"), ("W", "Tab subjects"), ("R", "h l elections"),
      ("B", "= compare"), ("T", "Enter select"), ("M", "Enter run"), ("O", "Enter open"), ("I", "j k scroll"),
      (":", "Tab complete"), ("p", "Enter propose"), ("/", "Enter search"), ("F", "q back"), ("?", "j k scroll"),
    ] {
      stage.type(key)
      #expect(stage.keyBar.contains(hint) && stage.keyBar != main, "\(key): \(stage.keyBar)")
      stage.press(.escape)
      #expect(stage.keyBar == main, "\(key)")
    }
  }

  @Test("? opens the help of the topmost overlay, and closing it returns there")
  func help() throws {
    for key in ["c", "w", "W", "R", "B", "M", "O", "I", "F"] {
      let stage = try Stage()
      stage.type(key + "?")
      #expect(stage.shows("Help · "), "\(key)")
      stage.press(.escape)
      #expect(!stage.shows("Help · ") && stage.application.nameOnTop != nil, "\(key)")
    }
  }

  @Test("a key with two actions in one overlay is rejected, naming both and the overlay")
  func conflicts() throws {
    var map = KeyMap.standard
    try map.rebind("heal", to: ["e"])
    try map.rebind("deliver-link", to: ["e"])
    #expect { try map.checked() } throws: { error in
      "\(error)" == "the key e does two things in the link matrix: heal and deliver-link"
    }
  }

  @Test("notices name the user's keys")
  func messagesNameKeys() throws {
    let stage = try Stage(keys: [("campaign", ["z"]), ("restart", ["Z"]), ("branches", ["b"])])
    stage.type("KK")
    #expect(stage.shows("There is no leader to crash. Press z to start an election."))
    stage.type("xx")
    #expect(stage.shows("is already down. Press Z to restart it."))
    stage.type("h.")
    #expect(stage.shows("press b to list them"))
  }

  @Test("an action without a key is not described as a nonexistent command")
  func unbound() throws {
    let stage = try Stage(keys: [("branches", [])])
    stage.type("h.")
    #expect(stage.shows("[branches: no key]"))
  }

  @Test("the help lists each key once, with its action in the focused pane")
  func helpOfPanes() throws {
    func help(after prepare: (Stage) -> Void) throws -> String {
      let stage = try Stage()
      prepare(stage)
      stage.type("?")
      return stage.picture(120, 250)
    }
    let (nodes, messages, lesson) = try (help { _ in }, help { $0.press(.tab) }, help { $0.command("lesson what-is-a-log") })
    #expect(nodes.contains("i Enter") && nodes.contains("Scroll the logs to lower indexes") && !nodes.contains("In this pane"))
    #expect(messages.contains("Deliver the selected message now") && !messages.contains("i Enter"))
    #expect(messages.contains("Go back or forward by a page") && !messages.contains("Scroll the logs to lower indexes"))
    #expect(lesson.contains("Play the events up to the next page") && !lesson.contains("Jump to the next election"))
  }

  @Test("in a lesson the help says what Enter does at the current stop")
  func helpAtLastStop() throws {
    let stage = try Stage()
    stage.command("lesson what-is-a-log")
    stage.type("G")
    _ = stage.picture(120, 250)
    stage.type("?")
    let help = stage.picture(120, 250)
    #expect(help.contains("Enter       next lesson") && help.contains("select a node"))
    #expect(!help.contains("Play the events up to the next page"))
  }

  @Test("while a list is being filtered, letters are text, and the footer lists the remaining keys", arguments: ["O", "V"])
  func filter(key: String) throws {
    let stage = try Stage(keys: [("choose", ["z"])])
    stage.type(key + "/log")
    #expect(stage.keyBar.contains("↑ ↓ select  Enter ") && !stage.keyBar.contains("j k") && !stage.keyBar.contains("? help"))
    stage.press(.enter)
    #expect(stage.application.nameOnTop == nil)
  }

  @Test("the footer prompts for a mark's letter")
  func mark() throws {
    let stage = try Stage()
    stage.type("m")
    #expect(stage.keyBar.contains("a-z set mark  Esc cancel") && !stage.keyBar.contains("propose"))
  }

  @Test("the wheel and clicks outside a confirmation work with rebound keys")
  func mouse() throws {
    let stage = try Stage(keys: [("row-down", ["j"]), ("stay", ["z"])])
    stage.type("?")
    let before = stage.picture(120, 36)
    stage.application.handle(.mouse(MouseEvent(.wheelDown, at: Point(x: 60, y: 10))))
    #expect(stage.picture(120, 36) != before)
    stage.press(.escape)
    stage.type("xq")
    #expect(stage.shows("unsaved") && stage.application.nameOnTop == "LeavingOverlay")
    stage.application.handle(.mouse(MouseEvent(.press(.left), at: Point(x: 0, y: 2))))
    #expect(stage.application.nameOnTop == nil && stage.effects().isEmpty)
  }

  @Test("a cluster of one node has an empty link matrix, which says why and closes")
  func oneNode() throws {
    for key in [KeyEvent.character(" "), .enter, .character("j"), .character("l"), .character("d"), .character("i"), .right] {
      let stage = try Stage(nodes: 1)
      stage.type("c")
      #expect(stage.shows("A single-node cluster has no links"))
      stage.press(key)
      #expect(stage.shows("A single-node cluster has no links"))
      stage.press(.escape)
      #expect(!stage.shows("A single-node cluster has no links"))
    }
  }

  @Test("delivering a held message to a crashed node is refused with the reason")
  func heldToDown() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter, .tab)
    let first = try #require(stage.application.run.view().flow.first)
    stage.type("s")
    stage.command("crash \(first.to)")
    let event = stage.application.run.cursor
    stage.press(.enter)
    #expect(stage.shows("\(first.number) cannot arrive: S\(first.to) is down"))
    #expect(stage.application.run.cursor == event)
    stage.command("deliver \(first.number)")
    #expect(stage.shows("is down"))
    #expect(stage.application.run.cursor == event)
  }
}
