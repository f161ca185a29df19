import RaftLessons
import TerminalUI
import Testing

@testable import Presentation

@Suite("The contents") struct ContentsTests {
  @Test func theyOpenAtTheCurrentLessonAndLeadToEveryChapter() throws {
    let driver = try ScreenDriver()
    driver.command("lesson membership-changes")
    driver.type("O")
    let picture = driver.picture(80, 24)
    #expect(CourseChapter.all.allSatisfy { picture.contains($0.title) } && picture.contains("Scenarios"))
    #expect(picture.contains("membership-changes: how nodes join"))
    driver.press(.down)
    driver.press(.enter)
    #expect(driver.shows("Exercise: Commit on the fast track"))
    driver.press(.enter)
    #expect(driver.application.origin == .lesson("the-fast-track"))
  }

  @Test func aSearchPrefersAnExactName() throws {
    let driver = try ScreenDriver()
    driver.type("O/fast-commit")
    driver.press(.enter)
    #expect(driver.application.origin == .scenario("fast-commit"))
  }

  @Test func eachLessonLeadsToTheNextItemOfTheContents() {
    let course = Course()
    let path = sequence(first: Course.builtInLessons[0]) { course.lesson(after: $0) }
    #expect(path.map(\.name) == BuiltInLesson.course.map(\.name).filter { $0 != "tour" })
    #expect(course.item(.lesson, named: "tour").flatMap(course.lesson(after:))?.name == "why-consensus")
  }

  @Test func progressSurvivesAChangeOfThePageCount() {
    let stored = LessonProgress(text: "figure-8 14/14\nreads 4/8\n")
    var progress = stored
    _ = progress.reach(1, of: 17, in: "figure-8")
    _ = progress.reach(7, of: 10, in: "reads")
    #expect(progress.text == "figure-8 14/14\nreads 7/10\n")
    var reopened = LessonProgress(text: "figure-8 1/17\nreads 7/10\n")
    reopened.add(stored)
    #expect(reopened == progress)
  }
}
