import Raft
import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

extension ScreenDriver {
  var noticeText: String { application.session.notice?.text ?? "" }
  var downNodes: [NodeID] { application.run.nodeIDs.filter { application.run.cluster.running($0) == nil } }

  /// The commands of the events after `event`, up to the cursor.
  func commands(after event: Int) -> [String] {
    (event..<max(application.cursor, event)).compactMap { application.run.input(of: $0 + 1) }.map { "\(Command(for: $0))" }
  }

  /// Presses keys, and returns the commands of the events that they made.
  func commands(of keys: String) -> [String] {
    let start = application.cursor
    type(keys)
    return commands(after: start)
  }
}

@Suite("A number names a node") struct NodeNumberTests {
  @Test(arguments: [
    ("4x", ["crash 4"]), ("4x5x4X", ["crash 4", "crash 5", "restart 4"]), ("4t", ["campaign 4"]), ("4p\n", ["propose 4 x"]),
    ("4o\n", ["read 4 k"]), ("24P", ["propose 2 x", "propose 4 y"]), ("531P", ["propose 5 x", "propose 3 y", "propose 1 z"]),
    ("1P", ["propose 1 x", "propose 2 y"]), ("4xp\n", ["crash 4", "propose 2 x"]),
  ])
  func keysActOnTheNamedNodes(keys: String, commands: [String]) {
    #expect(ScreenDriver.opening().commands(of: keys) == commands)
  }

  @Test(arguments: [
    ("7x", "There is no S7."), ("0x", "There is no S0."), ("17x", "There is no S17."), ("12p", "There is no S12."),
    ("99999999999t", "There is no S1000000."),
    ("6p", "There is no S6."), ("22P", "22 must name different nodes"), ("27P", "27 must name different nodes"),
    ("4X", "S4 is already running. Press 4x"), ("3x", "S3 is already down. Press 3X"), ("3p", "S3 is down"), ("3o", "S3 is down"),
    ("23P", "S3 is down"),
  ])
  func aBadNodeChangesNothing(keys: String, notice: String) {
    let driver = ScreenDriver.opening()
    driver.command("crash 3")
    #expect(driver.commands(of: keys) == [])
    #expect(driver.noticeText.hasPrefix(notice))
    #expect(driver.application.topOverlayName == nil)
  }

  @Test func countsKeepTheirMeaning() {
    let driver = ScreenDriver.opening()
    #expect(driver.commands(of: "3.") == ["tick", "tick", "tick"])
    #expect(driver.commands(of: "4l").count == 4)
    #expect(driver.commands(of: "2S").count == 2)
    #expect(driver.commands(of: "0l").count == 1)
    driver.type("12g")
    #expect(driver.application.cursor == 12)
    #expect(driver.application.session.notice == nil)
  }

  @Test("The number is shown and marks its nodes, also for an audience and in a race", arguments: ["", "v", "F"])
  func marking(opening: String) {
    let driver = ScreenDriver.opening()
    driver.type(opening)
    func markedText() -> String {
      let frame = driver.application.frame(size: Size(width: 80, height: 24), glyphs: .unicode)
      return String((1..<22).flatMap(frame.row).filter { $0.style == Style(.prompt, [.bold, .reverse]) }.map(\.character))
    }
    driver.type("2")
    #expect(driver.picture(80, 24).contains("2 names S2"))
    driver.type("4")
    #expect(driver.picture(80, 24).contains("24 names S2 and S4"))
    #expect(["S1", "S2", "S3", "S4", "S5"].filter { markedText().contains($0) } == ["S2", "S4"])
    driver.press(.backspace)
    #expect(["S2", "S4"].filter { markedText().contains($0) } == ["S2"])
    let overlay = driver.application.topOverlayName
    driver.press(.escape)
    #expect(markedText() == "")
    #expect(driver.application.topOverlayName == overlay)
  }

  @Test func numbersNameNodesInARace() throws {
    let driver = ScreenDriver.opening()
    driver.type("F5x34P")
    let race = try #require(driver.application.race).race
    #expect(race.classic.cluster.running(5) == nil)
    #expect(race.fast.cluster.requests.map(\.id.client) == [3, 4])
    driver.type("8x")
    #expect(driver.noticeText.hasPrefix("There is no S8."))
  }

  @Test func longIDsAreReadWhole() throws {
    #expect(try NodeNumber(250, among: [3, 10, 250]).nodes(for: .crash) == [250])
    #expect(try NodeNumber(10250, among: [3, 10, 250]).nodes(for: .contend) == [10, 250])
    #expect(try NodeNumber(12, among: [1, 2, 12]).nodes(for: .crash) == [12])
    #expect(throws: CommandFailure.self) { try NodeNumber(12, among: [1, 2, 12]).nodes(for: .contend) }
  }
}

@Suite("Undo takes back one action, however many events it made") struct UndoTests {
  @Test(arguments: ["P", "235P", ":crash all\n", ":drop all\n", "|34\n", ":direct on\n"], ["", "3l"])
  func wholeAction(keys: String, stepping: String) {
    let driver = ScreenDriver.opening()
    driver.type("|\np\n")
    let before = driver.application.cursor
    driver.type(keys)
    let after = driver.application.cursor
    #expect(after > before + 1)
    driver.type(stepping + "u")
    #expect(driver.application.cursor == before)
    driver.press(.control("r"))
    #expect(driver.application.cursor == after)
  }

  @Test func eachBranchHasItsOwnActions() {
    let driver = ScreenDriver.opening()
    let start = driver.application.cursor
    driver.type("Pu")
    #expect(driver.noticeText.hasPrefix("Undid :contend 2 x 3 y."))
    driver.type("4x5xu")
    #expect(driver.commands(after: start) == ["crash 4"])
    driver.type("Bk\nu")
    #expect(driver.application.cursor == start)
  }

  @Test func aNewActionEndsRedo() {
    let driver = ScreenDriver.opening()
    driver.type("4xuP")
    driver.press(.control("r"))
    #expect(driver.noticeText == "Nothing to redo.")
  }
}
