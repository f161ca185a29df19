import Runs
import TerminalUI
import TestSupport
import Testing

@testable import Lessons
@testable import Presentation

@Suite("Handing in on the screen") struct HandInScreenTests {
  private let playback: LessonPlayback

  init() throws {
    playback = try LessonPlayback(Lesson.parse(SourceTree.text("Web/example.lesson"), file: "l", rules: .current), file: "l")
  }

  /// Opens the lesson as the terminal program opens a file.
  private func start(page: Int, progress: String) -> ScreenDriver {
    var screen = ClusterScreen(lesson: playback, themeName: "dark", themeNames: [], isMouseOn: true, keyMap: .standard)
    screen.show(stop: page - 1)
    screen.remember(LessonProgress(text: progress))
    return ScreenDriver(screen)
  }

  private func solve(page: Int, with command: String, progress: String = "") throws -> String {
    let driver = start(page: page, progress: progress)
    driver.command(command)
    driver.command("settle")
    return try #require(driver.effects().compactMap { if case .saveProgress(let text) = $0 { text } else { nil } }.last)
  }

  @Test func oneHandInHasTheTasksOfEarlierRuns() throws {
    let progress = try solve(page: 4, with: "propose 2 x", progress: solve(page: 3, with: "campaign 3"))
    let driver = start(page: 1, progress: progress)
    driver.type("@")
    driver.press(.enter)
    #expect(driver.shows("needs your name"))
    driver.type("@Ada")
    driver.press(.enter)
    var book = try #require(Gradebook(tasks: playback.gradedTasks))
    for case .save(let path, let text) in driver.effects() { book.add(HandIn(file: path, text: text)) }
    #expect(book.rows.map { "\($0.handIn.file) \($0.handIn.name) \($0.solvedCount)" } == ["hand-in-Ada.txt Ada 2"])
  }

  @Test(arguments: [44, 80, 120]) func aKeptTokenCanBeSelectedWithTheRowsAroundIt(width: Int) throws {
    let driver = start(page: 3, progress: try solve(page: 3, with: "campaign 3"))
    #expect(driver.shows("You solved this earlier"))
    driver.type("y")
    let attempt = try ShareToken.open(driver.picture(width, 28)).run
    #expect(playback.stops[2].exercise?.grade(attempt, page: 3).result == .solved)
  }
}
