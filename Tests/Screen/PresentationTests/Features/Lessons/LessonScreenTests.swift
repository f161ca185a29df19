import ClusterView
import Lessons
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

extension ScreenDriver {
  convenience init(lessonText: String, isAnimated: Bool = false, keys: KeyMap = .standard) throws {
    let playback = try LessonPlayback(try Lesson.parse(lessonText, file: "l", rules: .current), file: "l")
    self.init(ClusterScreen(lesson: playback, themeName: "dark", themeNames: ["dark"], isMouseOn: true, keyMap: keys))
    application.isAnimationEnabled = isAnimated
    _ = picture(80, 24)
  }

  convenience init(lesson name: String) throws { try self.init(lessonText: try #require(BuiltInLesson.named(name)).text) }

  /// Clicks the last place where an 80×24 screen shows `text`.
  func tap(_ text: String) throws {
    let page = picture(80, 24)
    let rows = page.split(separator: "\n", omittingEmptySubsequences: false)
    let y = try #require(rows.lastIndex { $0.contains(text) }, "\(page)")
    let start = try #require(rows[y].firstRange(of: text)).lowerBound
    press(.mouse(MouseEvent(.press(.left), at: Point(x: String(rows[y][..<start]).columns, y: y))))
  }

  /// Clicks a node or a message in the cluster of an 80×24 screen.
  func tap(inCluster target: HitArea.Target) throws {
    let page = picture(80, 24)
    let hit = try #require(application.input.hits.last { $0.owner == .pane(.cluster) && $0.target == target }, "\(page)")
    press(.mouse(MouseEvent(.press(.left), at: hit.rect.origin)))
  }
}

@Suite("A lesson on the stage") struct LessonScreenTests {
  private static let story = """
    # A story
    teaches the stage
    cluster nodes=5 seed=7 fast
    page Start
    campaign 1
    settle
    | {S1|leader} leads.
    page Proposal
    propose 3 x
    deliver all MsgFastProp
    | All nodes store it: {four|messages MsgFastVote} votes leave.
    page Guess
    show votes
    ? delays: How many delays?
    - one
    because The votes must travel too.
    + two
    deliver all MsgFastVote
    | The commit took {two|delays}.
    page Election
    ? leader: Who leads?
    settle
    show cluster stores
    | Still {S1|leader}.
    """

  private func story(isAnimated: Bool = false) throws -> ScreenDriver { try ScreenDriver(lessonText: Self.story, isAnimated: isAnimated) }

  @Test("A page's text is there for the whole of its movement, which ends at rest and can be replayed") func textLeads() throws {
    let driver = try story(isAnimated: true)
    let start = driver.application.cursor
    for key in ["\n", "r"] {
      driver.type(key)
      #expect(driver.application.cursor == start)
      var pictures = [driver.picture(80, 24)]
      driver.wait(20_000) { _ in pictures.append(driver.picture(80, 24)) }
      #expect(Set(pictures).count > 3 && pictures.allSatisfy { $0.contains("All nodes store it") })
      #expect(driver.application.cursor == start + 5 && driver.application.wakeAfterMilliseconds == nil)
    }
    driver.press(.left)
    #expect(driver.application.cursor == start && driver.shows("S1 leads."))
  }

  @Test("A page starts without the losses and the reads of the page before") func leftovers() throws {
    let first = "put 1 k v\nsettle\nread 1 k\nsettle\ntick\ndrop all\nshow cluster stores losses\n| {v|read 1 k}"
    let second = "read 1 k\nsettle\nshow cluster stores\n| {v|read 1 k}"
    let driver = try ScreenDriver(lessonText: "\(Self.story)\n\(first)\n\(second)", isAnimated: true)
    driver.type("GH")
    #expect(driver.shows("k: v"))
    driver.type("\n")
    #expect(!driver.shows("k: v") && !driver.shows("×"))
    driver.wait(20_000)
    #expect(driver.shows("k: v"))
  }

  @Test("Space pauses a movement, l and h step through it, and Enter skips to its end") func pausing() throws {
    let driver = try story(isAnimated: true)
    let start = driver.application.cursor
    driver.type("\n ")
    #expect(driver.application.wakeAfterMilliseconds == nil)
    driver.type("lllh")
    #expect(driver.application.cursor == start + 2)
    driver.type(" ")
    #expect(driver.application.wakeAfterMilliseconds != nil)
    driver.type("\n")
    #expect(driver.application.cursor == start + 5 && driver.application.lessonStop == 1)
  }

  @Test("The answer waits for the movement") func revealing() throws {
    let driver = try story(isAnimated: true)
    driver.type("LL")
    try driver.tap("a one")
    #expect(driver.shows("How many delays?") && driver.shows("Your answer: one") && !driver.shows("The commit took"))
    driver.wait(20_000)
    #expect(driver.shows("✗ You chose: one. The votes must travel too."))
    #expect(driver.shows("Answer: two"))
    #expect(driver.shows("The commit took two."))
  }

  @Test func anOpenQuestionHidesLaterEventsAndOutlastsAStepBack() throws {
    let driver = try story()
    driver.type("LL")
    let event = driver.application.cursor
    driver.command("why \(event + 1)")
    #expect(driver.application.topOverlayName == nil && driver.shows("That would reveal the answer"))
    driver.command("goto \(event - 1)")
    driver.type("W")
    #expect(driver.application.cursor == event - 1 && driver.application.topOverlayName == nil)
  }

  @Test("An open question hides the votes, W and R until the reader answers or experiments") func covers() throws {
    let driver = try story()
    driver.type("LL")
    #expect(!driver.shows("S1 has"))
    for (key, name) in ["W": WhyOverlay.place, "R": RecoveryOverlay.place] {
      driver.type(key)
      #expect(driver.application.topOverlayName == nil && driver.shows("That would reveal the answer"))
      let experiment = ScreenDriver(driver.application)
      experiment.type("." + key)
      #expect(experiment.application.topOverlayName == name)
    }
    driver.press(.tab, .tab, .tab)
    #expect(driver.shows("The votes are hidden"))
    #expect(!driver.shows("S1 has"))
    driver.press(.escape)
    driver.type("bH")
    #expect(driver.shows("S1 has"))
  }

  @Test("The reader answers a question about a node by selecting it") func pointing() throws {
    let driver = try story()
    driver.type("GH")
    try driver.tap(inCluster: .node(1))
    try driver.tap("Answer S1")
    #expect(driver.shows("✓ Right: S1") && driver.shows("stored data") && !driver.shows("t1 ✓"))
  }

  @Test("The main button submits no node that the reader has not selected") func notPointing() throws {
    let driver = try story()
    driver.type("GH")
    try driver.tap("Show me")
    #expect(driver.shows("Answer: S1") && !driver.shows("Right") && !driver.shows("You chose"))
  }

  @Test("Why explains what the page is about, not its last event") func why() throws {
    let driver = try ScreenDriver(lessonText: Self.story + "\npage Later\npropose 2 y\nsettle\n| ‘{y|committed 3}’")
    driver.type("Gw")
    #expect(driver.picture(120, 36).contains(/▸ \S+ +S1 commits/), "\(driver.picture(120, 36))")
  }

  @Test("A message's menu leads to its fields") func fields() throws {
    let driver = try story()
    driver.type("L")
    let vote = try #require(driver.application.run.messagesInFlight.last { $0.message.kind == .fastVote })
    try driver.tap(inCluster: .message(vote.number))
    try driver.tap("Show the fields of")
    #expect(
      driver.application.topOverlayName == InspectorOverlay.place && driver.shows("content") && !driver.shows("configuration"),
      "\(driver.picture(120, 36))")
  }

  @Test("A page that speaks of a client draws it, and the page's last wave stays") func clients() throws {
    let driver = try ScreenDriver(
      lessonText: Self.story + "\npage Later\npropose 2 y\nsettle\n| A client sends ‘{y|committed 3}’.\npage End\n| No client.")
    driver.type("GH")
    #expect(driver.picture(80, 24).contains("client: y ✓") && driver.picture(80, 24).contains("─▶"))
    driver.type("G")
    #expect(!driver.picture(80, 24).contains("client: y") && !driver.picture(80, 24).contains("▶ arrived"))
  }

  @Test("Nodes keep one shape through a lesson, while their number stays", arguments: Sample.take(1, of: BuiltInLesson.all.map(\.name)))
  func shapes(name: String) throws {
    let driver = try ScreenDriver(lesson: name)
    for (width, height) in [(80, 24), (100, 30), (120, 36), (180, 50)] {
      var heightsByNodeCount: [Int: Set<Int>] = [:]
      for position in try #require(driver.application.reader).stops.indices {
        driver.application.show(stop: position)
        guard driver.picture(width, height).contains("┄") else { continue }
        let nodes = driver.application.input.hits.filter { $0.owner == .pane(.cluster) && $0.target == .node(1) }
        // A race has no board.
        guard let nodeHeight = nodes.map({ $0.rect.height }).max() else { continue }
        heightsByNodeCount[driver.application.run.cluster.nodes.count, default: []].insert(nodeHeight)
      }
      #expect(!heightsByNodeCount.isEmpty)
      #expect(heightsByNodeCount.values.allSatisfy { $0 == [1] || $0 == [3] }, "\(width)×\(height): \(heightsByNodeCount)")
    }
  }

  @Test("An experiment replaces the page's text, and Enter returns to the page") func experimenting() throws {
    let driver = try story(isAnimated: true)
    driver.type("\nK")
    #expect(driver.application.run.branch != 0 && driver.application.wakeAfterMilliseconds == nil)
    #expect(driver.shows("Your experiment") && !driver.shows("All nodes store it"))
    driver.type("\n")
    #expect(driver.application.run.branch == 0 && driver.shows("All nodes store it"))
  }

  @Test("Tab brings back all the panes, and Esc the stage") func allPanes() throws {
    let driver = try story()
    let stage = driver.picture(120, 36)
    driver.press(.tab)
    #expect(driver.shows("─ Messages:") && !stage.contains("─ Messages:"))
    driver.press(.escape)
    #expect(driver.picture(120, 36) == stage)
    driver.type("EE")
    #expect(driver.picture(120, 36) == stage)
  }

  @Test("A clicker turns pages, unless its keys are configured otherwise") func clicker() throws {
    let driver = try story(isAnimated: true)
    driver.press(.pageDown, .pageDown, .pageUp)
    #expect(driver.application.lessonStop == 1)
    var keys = KeyMap.standard
    try keys.rebind("kill-leader", to: ["PgDn"])
    let configured = try ScreenDriver(lessonText: Self.story, keys: try keys.checked())
    configured.press(.pageDown)
    #expect(configured.application.lessonStop == 0 && configured.application.run.cluster.running(1) == nil)
  }

  @Test("Enter shows the rest of a long text before it turns the page") func readingOn() throws {
    let driver = try ScreenDriver(lessonText: Self.story + String(repeating: " This makes the page long.", count: 36) + " Finally.")
    driver.type("G")
    #expect(driver.picture(80, 24).contains("Read on") && !driver.picture(80, 24).contains("Finally."))
    driver.press(.enter)
    #expect(driver.picture(80, 24).contains("Finally."))
    driver.press(.enter)
    #expect(driver.application.topOverlayName == GalleryOverlay.place)
  }

  @Test(
    "Every built-in page fits 80×24 whole, with what it points at, and keeps its pictures at 44×28",
    arguments: BuiltInLesson.course.map(\.name))
  func fits(name: String) throws {
    let driver = try ScreenDriver(lesson: name)
    for (position, stop) in try #require(driver.application.reader).stops.enumerated() {
      driver.application.show(stop: position)
      let buffer = driver.application.frame(size: Size(width: 80, height: 24), glyphs: .unicode)
      let page = buffer.picture() + "\n"
      #expect(!page.contains("Read on"), "\(page)")
      // Messages are pointed at by their label.
      let marksLabel = (1...3).contains { buffer.row($0).contains { $0.style.attributes.contains(.reverse) } }
      #expect(stop.highlights.isEmpty || marksLabel || page.contains(/[▐▌]/), "\(page)")
      let narrow = driver.picture(44, 28)
      for picture in stop.pictures where picture != .votes && stop.exhibit == nil {
        let signs = [
          "cluster": " now|┄|S1\\n|S1  |S1 [a-zA-Z]", "logs": "index[ …]+\\d|empty logs", "stores": "stored data|applied|last read",
        ]
        let sign = try Regex(signs[picture.rawValue] ?? "(?i)─ " + picture.rawValue)
        #expect(page.contains(sign), "\(page)")
        #expect(narrow.contains(sign), "\(page)\(narrow)")
      }
    }
  }

  @Test("Each lesson leads to the next, and progress is saved") func course() throws {
    let driver = try ScreenDriver(lesson: "what-is-a-log")
    driver.type("G")
    try driver.tap("Next: Leader election")
    #expect(driver.application.origin == .lesson("leader-election"))
    let progress = driver.application.session.progress
    #expect(driver.effects().last == .saveProgress(progress.text) && LessonProgress(text: progress.text) == progress)
    #expect(progress["what-is-a-log"]?.isFinished == true && progress["leader-election"]?.stop == 1)
  }

  @Test("The tour plays by itself for about a minute") func tour() throws {
    let driver = try ScreenDriver()
    driver.command("tour")
    var milliseconds = 0
    driver.wait(200_000) { milliseconds = $0 }
    #expect((50_000...75_000).contains(milliseconds))
  }

  @Test("Free play at 80×24 opens on the board, and the messages are one Tab away") func compactCluster() {
    let driver = ScreenDriver.opening()
    #expect(driver.picture(80, 24).contains(/S1 LEADER .*│S1/))
    driver.press(.tab)
    #expect(driver.picture(80, 24).contains("Nothing is in flight."))
    driver.type("a")
    #expect(driver.picture(80, 24).contains("─ Messages"))
  }
}
