import RaftExplanation
import RaftLessons
import RaftSimulation
import TerminalUI
import Testing

@testable import Presentation

@Suite("A lesson beside the cluster") struct LessonScreenTests {
  private func application(_ name: String) throws -> ClusterScreen {
    let lesson = try #require(BuiltInLesson.named(name))
    let playback = try LessonPlayback(try lesson.lesson(), file: name)
    return ClusterScreen(lesson: playback, themeName: "dark", themeNames: ["dark"], isMouseOn: false, keyMap: .standard)
  }

  private func picture(_ application: inout ClusterScreen, _ width: Int = 120, _ height: Int = 36) -> String {
    application.frame(size: Size(width: width, height: height), glyphs: .unicode).picture() + "\n"
  }

  @Test("The next and match index stay in view when the repair reaches an early entry", arguments: [(80, 24), (100, 30), (120, 36)])
  func repair(width: Int, height: Int) throws {
    var application = try application("log-repair")
    var pictures: [String] = []
    for _ in 0..<12 {
      pictures.append(picture(&application, width, height))
      application.handle(.enter)
    }
    #expect(pictures.contains { $0.contains(/S1 follower.*(\s3\s+0|\n?.*next 3, match 0)/) })
  }

  @Test("Enter advances to a question, and answering it shows the question again with the right answer marked")
  func reading() throws {
    var application = try application("the-fast-track")
    for _ in 0..<3 { application.handle(.enter) }
    let question = picture(&application, 80, 24)
    #expect(question.contains("a  one") && question.contains("c  three") && question.contains("a-c answer"))
    application.handle(.character("c"))
    let revealed = picture(&application)
    #expect(revealed.contains("a one   ✓ b two   ✗ c three"))
    #expect(revealed.contains("How many message delays after the proposal"))
  }

  @Test("At 80x24 a page shows the messages that it talks about") func messages() throws {
    var application = try application("the-fast-track")
    for _ in 0..<3 { application.handle(.enter) }
    let page = picture(&application, 80, 24)
    #expect(page.contains("One more vote arrives") && page.contains("vote x (S2,S5 in flight)"), "\(page)")
  }

  @Test("Everything that a built-in lesson points at is highlighted, even at 80x24", arguments: BuiltInLesson.all.map(\.name))
  func pointers(name: String) throws {
    var application = try application(name)
    for stop in try #require(application.lesson.pane).stops {
      let page = picture(&application, 80, 24)
      let messages = stop.highlights.count { if case .message = $0 { true } else { false } }
      // Count the highlight markers. Adjacent log cells share one marker column, and the messages of a broadcast share one row.
      let marks = page.count { $0 == "«" }
      #expect(marks >= (stop.highlights.count - messages + 1) / 2 && (marks > 0) == (stop.highlights.count > messages), "\(page)")
      #expect(page.contains(/»(S\d|all)\S*→/) == (messages > 0), "\(page)")
      #expect(page.contains("╭─ Votes") == (stop.pane == .votes), "\(page)")
      application.handle(.character("L"))
    }
  }

  @Test("The recovery lesson draws the voters' reports", arguments: [(80, 24), (120, 36)]) func reports(width: Int, height: Int) throws {
    var application = try application("why-the-new-leader-must-ask")
    for _ in 0..<3 { application.handle(.character("L")) }
    let page = picture(&application, width, height)
    #expect(page.contains(/report 2 x +·  ●  ●  ·  · +kept/) && page.contains(/empty +·  ·  ·  ·  ◆/), "\(page)")
    #expect(page.contains("enough equal reports to force the choice ✓"))
  }

  @Test("A candidate's own slot counts as its report") func ownReport() throws {
    var application = try application("leader-dies-after-a-fast-commit")
    for _ in 0..<2 { application.handle(.character("L")) }
    #expect(picture(&application, 180, 50).contains(/report 2 x +·  ○  ○  ○  ◆ +1 of 5/))
    application.handle(.character("L"))
    #expect(picture(&application).contains(/report 2 x +·  ·  ●  ●  ◆ +kept/))
  }

  @Test("An open question hides the votes, W and R until the reader answers or moves on")
  func covers() throws {
    let driver = ScreenDriver(try application("figure-8"))
    while driver.application.lesson.pane?.stop?.question == nil { driver.type("L") }
    let cover = "The votes are hidden"
    #expect(driver.picture(180, 50).contains(cover))
    for (key, name) in ["W": WhyNotOverlay.place, "R": RecoveryOverlay.place] {
      driver.type(key)
      #expect(driver.application.topOverlayName == nil && driver.shows("That would reveal the answer"))
      var played = ScreenDriver(driver.application)
      played.type("l")
      #expect(!played.picture(180, 50).contains(cover))
      played.type(key)
      #expect(played.application.topOverlayName == name)
      played = ScreenDriver(driver.application)
      played.command("tick")
      #expect(!played.picture(180, 50).contains(cover), "nothing is hidden during free play")
    }
    driver.type("b")
    #expect(driver.picture(180, 50).contains("waits for a term 4 entry to commit"))
    driver.type("H")
    #expect(!driver.picture(180, 50).contains(cover), "it was answered")
  }

  @Test("The reader answers a question about a node by selecting it")
  func pointing() throws {
    var application = try application("split-votes-and-timers")
    while !picture(&application).contains("your answer: S") { application.handle(.enter) }
    for _ in 0..<8 { application.handle(.character("j")) }
    #expect(picture(&application).contains("your answer: S5"))
    application.handle(.enter)
    #expect(picture(&application).contains("S4   ✓ S5"))
  }

  @Test("Enter plays the events one by one, and a second Enter skips to the text")
  func playing() throws {
    var application = try application("leader-election")
    application.isAnimationEnabled = true
    let texts = application.run.cursor
    application.handle(.enter)
    _ = picture(&application)
    while application.wakeAfterMilliseconds != nil { _ = application.elapse(milliseconds: 40) }
    let next = application.run.cursor
    #expect(next > texts && picture(&application).contains("2 of"))
    application.handle(.enter)
    while application.run.cursor == next && application.wakeAfterMilliseconds != nil { _ = application.elapse(milliseconds: 1) }
    #expect(application.run.cursor == next + 1, "one event at a time")
    application.handle(.enter)
    #expect(picture(&application).contains("3 of"))
    #expect(application.wakeAfterMilliseconds == nil)
    // Any other key stops the lesson's playback and takes effect on a new branch of the run.
    application.handle(.character("a"))
    let event = application.run.cursor
    application.handle(.character("x"))
    #expect(application.run.branch != 0 && application.wakeAfterMilliseconds == nil)
    application.handle(.character("l"))
    #expect(application.run.cursor == event + 2 && picture(&application).contains("back to the lesson"))
    application.handle(.enter)
    #expect(application.run.branch == 0)
  }

  @Test("A lesson leads to the next one, and the gallery shows the progress in each")
  func course() throws {
    var application = try application("what-is-a-log")
    application.handle(.character("G"))
    #expect(picture(&application).contains("Next lesson: Leader election"))
    application.handle(.enter)
    #expect(picture(&application).contains("Leader election · Terms"))
    application.handle(.character("O"))
    let gallery = picture(&application)
    #expect(gallery.contains("lesson 1   what-is-a-log") && gallery.contains("✓") && gallery.contains("1/"))
    let effects = application.takeEffects()
    guard case .saveProgress(let text)? = effects.last else {
      Issue.record("nothing is kept: \(effects)")
      return
    }
    #expect(LessonProgress(text: text).text == text)
    #expect(text.hasPrefix("leader-election 1/"))
    for letter in "/snap" { application.handle(.character(letter)) }
    #expect(!picture(&application).contains("what-is-a-log") && picture(&application).contains("snapshots"))
    application.handle(.enter)
    #expect(picture(&application).contains("Snapshots"))
  }

  @Test("after free play in another pane, the reader returns to the same page")
  func freePlay() throws {
    var application = try application("leader-election")
    application.handle(.enter)
    let event = application.run.cursor
    application.handle(.tab)
    application.handle(.character("x"))
    #expect(application.run.branch != 0)
    application.handle(.backTab)
    application.handle(.enter)
    #expect(application.run.branch == 0)
    #expect(application.run.cursor == event)
  }

  @Test(
    "all text of every lesson can be read at 80×24, with an arrow where it continues",
    arguments: BuiltInLesson.all.map(\.name))
  func fits(_ name: String) throws {
    let lesson = try #require(BuiltInLesson.named(name))
    let playback = try LessonPlayback(try lesson.lesson(), file: name)
    var application = try application(name)
    // Drawing is slow, so check every lesson step at the smallest screen size and at only one of the other sizes, in rotation.
    let others = [(120, 36), (200, 60), (40, 10)]
    for (position, stop) in playback.stops.enumerated() {
      let question = stop.question.map { $0.isAnsweredByNode ? $0.text : $0.options.last?.text ?? "" }
      let last = question ?? stop.paragraphs.last?.text ?? ""
      let word = try #require(last.split(separator: " ").last)
      for (width, height) in [(80, 24), others[position % 3]] {
        let rows = picture(&application, width, height).split(separator: "\n").map(String.init)
        if width < 80 { continue }
        let top = try #require(rows.firstIndex { $0.contains("╭─ \(lesson.title)".prefix(30)) })
        let isWhole = rows[top...].contains { $0.contains(word) }
        let saysMore = rows[top...].contains { $0.contains("↓") }
        #expect(isWhole || saysMore, "\(width)×\(height): …\(last.suffix(40))")
      }
      application.handle(.enter)
      // If the text did not fit in the pane, the first Enter only scrolled the text, so press Enter again.
      if application.lesson.pane?.position == position { application.handle(.enter) }
    }
    #expect(application.run.branch == 0)
  }

  @Test("Enter scrolls a long text before continuing, and closing the enlarged messages refocuses the lesson")
  func readingOn() throws {
    let text =
      try #require(BuiltInLesson.named("leader-election")).text + "| "
      + String(repeating: "This sentence makes the page long. ", count: 40)
    let playback = try LessonPlayback(try Lesson.parse(text, file: "long"), file: "long")
    let driver = ScreenDriver(ClusterScreen(lesson: playback, themeName: "dark", themeNames: ["dark"], isMouseOn: false, keyMap: .standard))
    let short = Size(width: 200, height: 60)
    driver.type("G")
    let position = try #require(driver.application.lesson.pane?.position)
    #expect(driver.picture(80, 24).contains("Enter read more"))
    driver.press(.enter)
    #expect(driver.application.lesson.pane?.position == position && driver.application.lesson.pane?.scrolling.line != 0)
    _ = driver.application.frame(size: short, glyphs: .unicode)
    driver.type("EE")
    #expect(driver.application.focus.pane == .lesson)
    driver.press(.tab)
    #expect(driver.shows("return to the lesson"))
  }

  @Test("q in a lesson asks for confirmation and offers the other lessons")
  func leavingLesson() throws {
    let driver = try ScreenDriver()
    driver.command("lesson reads")
    driver.type("q")
    #expect(driver.shows("Your progress is saved.") && !driver.effects().contains(.quit))
    driver.type("O")
    #expect(driver.application.topOverlayName == GalleryOverlay.place)
    driver.press(.escape)
    driver.type("qq")
    #expect(driver.effects().contains(.quit))
  }

  @Test("the tour plays by itself for about a minute") func tour() throws {
    let driver = try ScreenDriver()
    driver.command("tour")
    var milliseconds = 0
    while let wait = driver.application.wakeAfterMilliseconds, milliseconds < 200_000 {
      _ = driver.application.elapse(milliseconds: wait)
      milliseconds += wait
    }
    #expect((50_000...75_000).contains(milliseconds))
  }
}
