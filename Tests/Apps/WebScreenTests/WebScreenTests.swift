import Presentation
import TestSupport
import Testing
import WebScreen

@Suite("The screen behind the web page") struct WebScreenTests {
  static let scenario = "# Three nodes\ncluster nodes=3 seed=1\ncampaign 1\nsettle\n".withCurrentRules

  @Test(arguments: [
    ("lesson/reads", PageLink.lesson("reads")), ("/Lesson/reads/", .lesson("reads")), ("lesson%2Freads).", .lesson("reads")),
    ("fast-commit", .scenario("fast-commit")), ("caf%C3%A9", .scenario("café")), ("100%", .scenario("100%")),
    ("fastraft1.AbC", .token("fastraft1.AbC")), ("fastraft2.x", .token("fastraft2.x")), ("fastraft", .scenario("fastraft")),
  ])
  func fragmentsAreParsed(fragment: String, link: PageLink) {
    #expect(PageLink(fragment: fragment) == link)
    #expect(PageLink(address: "https://example.org/raft/#\(fragment)") == link)
    #expect(PageLink(address: "notes#\(fragment)") == nil)
  }

  @Test func aLinkReproducesTheState() throws {
    let (one, other) = (try PageDriver(), try PageDriver())
    try one.send("address", "https://example.org/raft.html")
    try one.press("p", "Enter", "l", "l", "K")
    let link = try one.link()
    #expect(link.hasPrefix("https://example.org/raft.html#fastraft1."))
    try other.send("paste", link)
    #expect(try other.link().split(separator: "#").last == link.split(separator: "#").last)
  }

  @Test(arguments: [
    ("lesson/leader-electon", "unknown lesson \"leader-electon\" in the link; did you mean \"leader-election\"?"),
    ("zzzzzz", "unknown scenario \"zzzzzz\" in the link; the contents list them all"),
    ("fastraft1.AAAA", "the share token is incomplete or damaged; expected the whole token"),
  ])
  func aBadLinkGetsOneErrorAndChangesNothing(fragment: String, problem: String) throws {
    let page = try PageDriver()
    try page.send("link", "fast-commit")
    let before = page.place
    try page.send("link", fragment)
    #expect(page.problems == [problem])
    #expect(page.place == before)
  }

  @Test func aNewClusterSurvivesAReload() throws {
    let page = try PageDriver()
    try page.press("K")
    try page.send("command", "new")
    try page.click("Classic Raft")
    try page.click("3  4 [5]")
    try page.tap("Start")
    #expect(page.work.hasPrefix("cluster nodes=3 seed=1 classic"))
    #expect(try page.reloaded().link() == page.link())
  }

  @Test(
    "A reload restores every branch, also after inputs that had no effect",
    arguments: Sample.take(1, of: ["", "contention", "lesson/log-repair"]))
  func reload(fragment: String) throws {
    let page = try PageDriver()
    try page.send("link", fragment)
    try page.press("Enter", "G", "x", "C", "X", "K", "u", "t", "u", "K", "3", "p")
    try page.send("type", "a \"b\" # é")
    try page.press("Enter", "l", "l", "h")
    try page.send("command", "branch my own")
    let other = try page.reloaded()
    #expect(other.problems == [] && other.place == page.place)
    #expect(try other.link() == page.link())
    for driver in [page, other] { try driver.send("action", "branches") }
    #expect(other.spoken == page.spoken && page.spoken.contains("my own"))
  }

  @Test("Work that release 0.4 stored on page 4 of figure-8 opens on the page that now has its event", arguments: [false, true])
  func workInALessonThatWasCutDifferently(hasExperimented: Bool) throws {
    let page = try PageDriver()
    try page.send("link", "lesson/figure-8/5")
    #expect(page.place[4] == "69")
    if hasExperimented { try page.send("command", "propose 1 mine") }
    let other = try PageDriver()
    try other.send("restore", [page.work] + page.place.prefix(5) + ["3", "0"])
    #expect(other.problems == [] && other.place.prefix(6) == page.place.prefix(6))
  }

  @Test(arguments: Sample.take(2, of: ["F", "Fp", "Fp}}", "FpLpK}", "FpLdw", "FpLg", "FpLn"])) func aReloadKeepsAnOpenRace(keys: String)
    throws
  {
    let page = try PageDriver()
    try page.send("view", "panes")
    try page.send("command", "propose 2 x")
    try page.type(keys)
    try #require(page.place[8].hasPrefix("/race"))
    let other = try page.reloaded()
    #expect(other.problems == [])
    #expect(other.place == page.place)
    #expect(try other.link() == page.link())
  }

  @Test func damagedWorkIsReported() throws {
    let page = try PageDriver()
    try page.press("K")
    for text in ["", page.work + "@ 7\n", page.work + "!\n", page.work + "+ 0 x\n"] {
      let other = try PageDriver()
      try other.send("restore", [text] + page.place)
      #expect(other.problems == ["the stored session is damaged"])
    }
  }

  @Test func aCourseComesFirstAndHidesBuiltInNames() throws {
    let page = try PageDriver()
    try page.send("course", "Week 1.fastraft", Self.scenario, "partition.fastraft", Self.scenario)
    try page.send("command", "gallery")
    #expect(page.listed.compactMap { $0.firstMatch(of: /Three nodes|Electing/)?.0 } == ["Three nodes", "Three nodes", "Electing"])
    try page.press("ArrowDown", "Enter")
    #expect(page.place.prefix(3) == ["scenario", "partition", "Three nodes"])
    try page.send("link", "week-1")
    #expect(page.place[1] == "Week-1")
  }

  @Test func buttonsFollowTheScreen() throws {
    let page = try PageDriver(columns: 80, rows: 24)
    let actions = ["Propose", "Restart", "Crash leader", "Crash S2", "Partition", "Heal"]
    #expect(page.labels == ["Back", "Step", "Next delay", "Play", "Why"] + actions)
    try page.tap("Partition")
    #expect(page.labels == ["Cancel", "Split", "1", "2", "3", "4", "5", "Next side"])
    try page.tap("2", "4", "Split")
    #expect(page.text.contains(":partition 2 4 | 1 3 5"))
    try page.tap("Crash leader")
    #expect(page.labels[7] == "Elect")
  }

  @Test func buttonsAloneFinishALesson() throws {
    let page = try PageDriver(columns: 80, rows: 24)
    try page.send("link", "lesson/leader-election")
    var answerCount = 0
    for _ in 0..<100 where page.place[1] == "leader-election" {
      if !page.answers.isEmpty { answerCount += 1 }
      try page.tap(try #require(page.answers.last?[1] ?? page.primaryLabel))
    }
    #expect(answerCount > 0 && page.place[1] == "elect-a-leader")
  }

  @Test(arguments: [48, 80, 120]) func clicksOnNodesFormAPartition(columns: Int) throws {
    let page = try PageDriver(columns: columns, rows: 36)
    try page.tap("Partition")
    for name in ["S3", "S4", "S5", "S4"] { try page.click(name) }
    try page.tap("Split")
    #expect(page.text.contains(":partition 3 5 | 1 2 4"))
  }

  @Test func aLessonsLinkNamesItsPageUntilTheReaderExperiments() throws {
    let page = try PageDriver()
    try page.send("link", "lesson/figure-8/3")
    try page.press("PageDown")
    #expect(try page.link() == "fastraft.html#lesson/figure-8/4")
    try page.press(".")
    #expect(try page.link().hasPrefix("fastraft.html#fastraft1."))
  }

  @Test func anExportedStageHasTheLessonsText() throws {
    let page = try PageDriver(columns: 44, rows: 18)
    try page.send("link", "lesson/figure-8/3")
    let title = try #require(page.card["title"] as? String)
    try page.send("command", "export text page.txt")
    #expect(try #require(page.effects("download").first)[1].contains(title))
  }

  @Test func presenterModeShowsKeysOnTheStage() throws {
    let page = try PageDriver()
    try page.send("link", "lesson/figure-8")
    try page.send("action", "present")
    try page.press("Enter")
    #expect(page.text.split(separator: "\n").last?.contains("Enter") == true)
  }

  @Test func malformedRequestsAreRefused() {
    var screen = WebScreen()
    for bytes in [[], [1], [255, 255, 255, 255, 0], [1, 0, 0, 0, 120, 1, 0, 0, 0, 48]] as [[UInt8]] {
      #expect(String(decoding: screen.respond(to: bytes), as: UTF8.self) == #"{"error":"malformed request"}"#)
    }
  }
}
