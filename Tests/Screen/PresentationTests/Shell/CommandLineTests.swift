import Explanations
import Raft
import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

@Suite("The command line") struct CommandLineTests {
  private let driver: ScreenDriver = .opening()

  private var line: String {
    driver.picture(80, 24).split(separator: "\n").dropLast().last?.split(separator: " ").joined(separator: " ") ?? ""
  }

  @Test func theArrowsAndEnterAloneExportAPart() {
    driver.type("e")
    for _ in 0..<7 { driver.press(.down) }
    driver.press(.enter, .down, .enter, .enter, .enter)
    #expect(driver.effects() == [.picture(path: "logs.svg", .svg, of: .logs)])
  }

  @Test func theMenuScrollsToItsEndAndBack() {
    driver.type(":")
    for _ in 0..<20 { driver.press(.pageDown) }
    #expect(driver.shows("Watch a 60-second tour."))
    for _ in 0..<20 { driver.press(.pageUp) }
    #expect(line == ":")
  }

  @Test func tabCyclesAndEnterRuns() {
    driver.type(":fas")
    var lines: [String] = []
    for key in [KeyEvent.tab, .tab, .tab, .tab, .backTab] {
      driver.press(key)
      lines.append(line)
    }
    #expect(lines == [":fast", ":fast on", ":fast off", ":fast on", ":fast off"])
    #expect(driver.commands(of: "\n") == ["fast off"])
  }

  @Test(arguments: [
    "", "expect ", "fast ", "stall 2 ", "crash 2 ", "joint ", "configure 2 ", "export ", "names ", "mouse ", "explain fast",
  ])
  func eachSuggestionHasItsOwnDescription(text: String) {
    let helps = Palette().completions(of: text, in: driver.application.session.source).map(\.help)
    #expect(helps.count > 1)
    #expect(Set(helps).subtracting([""]).count == helps.count)
  }

  @Test(arguments: [":open ", ":save ", ":save\n", "ehtml ", "esvg logs "]) func pathsComplete(keys: String) throws {
    let folders = ["": ["my talks/", "other"], "my talks/": [".hidden", "week 1"]]
    driver.type(keys + "my")
    for _ in 0..<2 {
      let folder = try #require(driver.application.wantedFolder)
      driver.application.list(try #require(folders[folder]), in: folder)
      driver.press(.tab)
    }
    #expect(line.hasSuffix(" my talks/week 1"))
  }

  @Test(arguments: [(":", ":tick"), ("/", "/leader"), ("4p", "propose at S4: milk"), ("o", "read at S2, key: door")])
  func eachPromptHasItsOwnHistory(keys: String, recalled: String) {
    driver.type(":tick\npmilk\nodoor\n/leader\nG" + keys)
    driver.press(.up, .up)
    #expect(line == recalled)
  }

  @Test(arguments: [
    ("given log 3 1 1 2", "did you mean \"t1 t1 t2\"?"), ("given log 3 [1, 1, 2]", "did you mean \"t1 t1 t2\"?"),
    ("export svg slide.png", "End the name with .svg."), ("export animation a.GIF", "End the name with .svg."),
    ("export html slides.pdf", "End the name with .html."),
  ])
  func anErrorEndsWithItsRemedy(command: String, remedy: String) {
    driver.command(command)
    #expect(driver.words().contains(remedy))
    #expect(driver.effects() == [])
  }

  @Test(arguments: ["4 5", "4,5", "S4 and S5", "4-5", "4 5 4"]) func severalNodesCrashAndRestart(nodes: String) {
    #expect(driver.commands(of: ":crash \(nodes)\n:restart \(nodes)\n") == ["crash 4", "crash 5", "restart 4", "restart 5"])
  }

  @Test func oneBadNodeStopsTheWholeList() { #expect(driver.commands(of: ":crash 4 7\n") == []) }

  @Test(arguments: [("gap", "repair"), ("figure 8", "figure 8"), ("split vote", "split vote"), ("rolled back", "repair")])
  func theHelpFindsTheCourse(search: String, topic: String) {
    driver.type("?/")
    driver.press(.paste(search))
    let firstRows = driver.picture(120, 36).split(separator: "\n").drop { !$0.contains("/ " + search) }.dropFirst()
    #expect(firstRows.joined().lowercased().contains(topic))
  }

  @Test func theHelpOpensALesson() {
    driver.type("?/")
    driver.press(.paste("rolled back"), .enter)
    #expect(driver.application.lesson != nil)
  }

  @Test(arguments: ["", "y"]) func aDragSaysHowToSelectText(keys: String) {
    driver.type(keys)
    for action in [MouseEvent.Action.drag, .release(.left)] { driver.press(.mouse(MouseEvent(action, at: Point(x: 9, y: 9)))) }
    #expect(driver.shows("To select text, hold Shift"))
  }
}
