import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Lessons
@testable import Presentation

@Suite("Exercises and teaching on the screen") struct ExerciseScreenTests {
  private func driver(_ command: String) throws -> ScreenDriver {
    let driver = try ScreenDriver()
    driver.command(command)
    return driver
  }

  @Test("Keys solve an exercise, a forbidden one changes nothing, and the token is graded as solved") func solving() throws {
    let driver = try driver("lesson elect-a-leader")
    #expect(driver.shows("[ ] S3 wins an election"))
    driver.type("x")
    #expect(driver.shows("does not allow crash") && driver.application.run.eventCount == 0)
    driver.type("z")
    #expect(driver.shows("Hint 1 of 3"))
    driver.type("jjtllllllll")
    #expect(driver.shows("[✓] S3 wins an election") && driver.shows("Copy the token"))
    let playback = try LessonPlayback(try #require(BuiltInLesson.named("elect-a-leader")).lesson(), file: "l")
    let attempt = try ShareToken.open(try #require(driver.application.reader?.attempt?.token)).run
    #expect(playback.stops[0].exercise?.grade(attempt, page: 1).result == .solved)
    driver.type("b")
    #expect(driver.shows("[ ] S3 wins an election") && driver.application.run.eventCount == 0)
  }

  @Test("Watching the solution gives no token") func watching() throws {
    let driver = try driver("lesson two-leaders")
    driver.type("!")
    driver.wait(60_000)
    #expect(driver.shows("The solution has reached the goal") && driver.application.reader?.attempt?.token == nil)
  }

  @Test("An attempt cannot branch off before the task") func tooEarly() throws {
    let driver = try driver("lesson two-leaders")
    driver.type("gjjt")
    #expect(driver.shows("The exercise starts at event") && driver.application.run.branches.count == 2)
  }

  @Test("A lesson opens at a page", arguments: ["the-fast-track 4", "the-fast-track/votes"]) func page(name: String) throws {
    #expect(try driver("lesson \(name)").application.lessonStop == 3)
  }

  @Test(
    ":given accepts every state of a scenario, and keeps its logs",
    arguments: Sample.take(1, of: ["contention", "leader-dies-after-fast-commit", "partition"]))
  func given(name: String) throws {
    let screen = try driver("open \(name)").application
    func logs(_ screen: ClusterScreen) -> [[String]] {
      screen.session.source.clusterView(indexes: 1...6, messagesFrom: nil).nodes.map { node in
        ["\(node.term)"] + node.cells.map { "\($0.value) \($0.term ?? 0) \($0.state == .committed)" }
      }
    }
    for event in stride(from: 0, through: screen.eventCount, by: Sample.size(12, full: 3)) {
      var (before, after) = (screen, screen)
      before.seek(to: event)
      after.seek(to: event)
      after.dispatch(.line("given"))
      try #require(after.eventCount == 0, "event \(event): \(after.session.notice?.text ?? "")")
      #expect(logs(after) == logs(before), "event \(event)")
      #expect(try Scenario.parse(after.run.sessionText(), file: "saved", rules: .current).settings == after.run.settings)
    }
  }

  @Test("The mouse alone solves an exercise in the picture, where the menus offer only what is allowed") func clicking() throws {
    let driver = try ScreenDriver(lesson: "split-the-vote")
    for node in [1, 2] as [NodeID] {
      try driver.tap(inCluster: .node(node))
      #expect(!driver.shows("Crash"))
      try driver.tap("Start an election          t")
    }
    for link in [Link(from: 1, to: 3), Link(from: 2, to: 4)] {
      try driver.tap(inCluster: .message(try #require(driver.application.run.messagesInFlight.first { $0.link == link }).number))
      #expect(!driver.shows("Drop"))
      try driver.tap("Deliver RequestVote")
    }
    for _ in 0..<2 {
      try driver.tap("More")
      try driver.tap("Deliver every message")
    }
    #expect(driver.shows("Solved!"))
  }

  @Test("The selection goes from the nodes on to the messages, and Enter acts on it") func selecting() throws {
    let driver = try ScreenDriver(lesson: "split-the-vote")
    driver.type("\n\nk")
    #expect(driver.shows("Act on S1→S4"))
    driver.type("\n\n")
    #expect(driver.application.run.messagesInFlight.contains { $0.link == Link(from: 4, to: 1) })
  }

  @Test("The clicker's keys in Teaching.md turn a lesson's pages") func clicker() throws {
    let text = try #require(try SourceTree.text("Documentation/Guides/Teaching.md").firstMatch(of: /```toml\n([^`]+)```/)).1
    var keys = KeyMap.standard
    for line in text.matches(of: /([a-z-]+) = \[(.+)\]/) {
      try keys.rebind(String(line.1), to: line.2.matches(of: /"([^"]+)"/).map { String($0.1) })
    }
    let playback = try LessonPlayback(try #require(BuiltInLesson.named("what-is-a-log")).lesson(), file: "l")
    let driver = ScreenDriver(
      ClusterScreen(lesson: playback, themeName: "dark", themeNames: [], isMouseOn: false, keyMap: try keys.checked()))
    driver.press(.pageDown, .pageDown, .pageUp)
    #expect(driver.application.lessonStop == 1)
  }
}
