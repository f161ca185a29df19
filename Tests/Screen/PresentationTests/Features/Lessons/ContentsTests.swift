import Explanations
import Lessons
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

  private static let search = ContentsSearch(Course())

  @Test(arguments: [
    ("AppendEntries", "append", "replication-and-commit"), ("matchIndex", "match index", "replication-and-commit"),
    ("match_index", "match index", "figure-2"), ("no-op", "no-op", "what-is-a-log"), ("noop", "no-op", "figure-8"),
    ("Figure 2", "persistent state", "figure-2"), ("votedFor", "vote", "figure-2"), ("prevLogTerm", "preceding entry", "figure-2"),
    ("InstallSnapshot", "snapshot", "snapshots"), ("MsgVote", "vote request", "leader-election"),
    ("why are cluster sizes odd?", "cluster size", "replication-and-commit"), ("fast quorum size", "fast quorum", "quorum-arithmetic"),
    ("heartbeat frequency", "heartbeat", "raft-in-ten-minutes"),
  ])
  func aSearchFindsATermAndAPage(text: String, term: String, lesson: String) {
    let rows = Self.search.rows(matching: text)
    #expect(rows.contains { $0.term?.word == term })
    #expect(rows.contains { $0.page?.lesson.name == lesson })
    #expect(rows.first { !$0.isHeading }?.item?.kind != .scenario)
  }

  @Test(arguments: ["truncate", "truncated", "log truncation"]) func truncationLeadsToLogRepair(text: String) {
    #expect(Self.search.rows(matching: text).first { !$0.isHeading }?.item?.name == "log-repair")
  }

  @Test func theTermThatWasNamedComesFirst() {
    #expect(Self.search.rows(matching: "AppendEntries").first { !$0.isHeading }?.term?.word == "append")
  }

  @Test func aNumberBelongsToTheWordBeforeIt() {
    let names = Self.search.rows(matching: "figure 2").compactMap { $0.item?.name ?? $0.page?.lesson.name }
    #expect(Set(names) == ["figure-2", "log-repair"])
  }

  @Test func aFoundPageOpensAtThePartThatMatches() throws {
    let driver = try ScreenDriver()
    driver.type("O/outdated leader")
    #expect(driver.shows("This is how an outdated leader steps down."))
    driver.press(.enter)
    #expect(driver.application.origin == .lesson("leader-election"))
    #expect(driver.application.lessonStop == 7)
  }

  @Test func aFoundTermOpensInTheGlossary() throws {
    let driver = try ScreenDriver()
    driver.type("O/lastLogTerm\n")
    #expect(driver.application.topOverlayName == HelpOverlay.place)
    #expect(driver.shows("The end of a candidate's log"))
  }

  @Test func theUsersOwnLessonsAreSearchedInAnyAlphabet() throws {
    let text = "# Wahl\nteaches x\npage Anfang\n| Die „Übergabe“ beginnt.\n"
    var course = Course()
    course.add(Course.Item(try Lesson.parse(text, file: "wahl", rules: .current), name: "wahl", file: "wahl", text: text))
    #expect(ContentsSearch(course).rows(matching: "übergabe").compactMap { $0.page?.title } == ["Anfang"])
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
