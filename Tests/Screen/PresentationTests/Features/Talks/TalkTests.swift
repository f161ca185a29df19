import ClusterViewBuilder
import Lessons
import Narration
import Presentation
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@Suite("A talk survives its audience's questions") struct TalkTests {
  private static let script = """
    # Two requests
    cluster nodes=5 seed=1 fast drop-when-down
    campaign 1
    settle
    # The first
    # It takes the fast track.
    propose 2 x
    settle
    # The second
    propose 2 y
    deliver all MsgFastProp
    deliver all MsgFastVote
    crash 1
    drop all
    campaign 4 with 3 5
    settle
    """

  private func talk(_ text: String = script) throws -> ScreenDriver {
    let driver = ScreenDriver.opening()
    driver.type("v")
    try driver.application.load(scenario: text.withCurrentRules, from: "talk")
    return driver
  }

  private func builtInTalk() -> ScreenDriver {
    let driver = ScreenDriver.opening()
    driver.command("open fast-raft-in-ten-minutes")
    driver.press(.escape)
    return driver
  }

  /// Clicks until the screen stays the same, and returns each slide with the screen that shows it.
  private func slides(of driver: ScreenDriver) -> [(text: String, screen: ClusterScreen)] {
    var slides: [(text: String, screen: ClusterScreen)] = []
    while case let text = driver.slide, text != slides.last?.text, slides.count < 100 {
      slides.append((text, driver.application))
      driver.press(.pageDown)
    }
    return slides
  }

  @Test func aClickStopsAtEachCaptionAndMoment() throws {
    let driver = try talk()
    let texts = slides(of: driver).map(\.text)
    let story = [
      "Two requests", "It takes the fast track.", "S1 commits ‘x’", "answers its client for ‘x’", "The second", "S1 commits ‘y’",
      "S1 crashes.", "S4 starts an election", "S4 is elected", "answers its client for ‘y’",
    ]
    let positions = story.compactMap { part in texts.firstIndex { $0.contains(part) } }
    #expect(positions.count == story.count)
    #expect(positions == Set(positions).sorted())
    #expect(texts[0].contains("S1 is elected"))
    #expect(texts[1].contains("A client proposes ‘x’"))
    #expect(!texts.joined().contains("Nothing new"))
    #expect(driver.application.cursor == driver.application.eventCount)
  }

  @Test func aCaptionAboveAnExpectationIsShownBeforeAnythingMoves() throws {
    let driver = try talk("cluster nodes=3\ncampaign 1\nsettle\npropose 1 x\n# Not yet\nexpect not committed 2 x\nsettle")
    driver.press(.pageDown)
    let event = driver.application.cursor
    driver.press(.pageDown)
    #expect(driver.slide.contains("Not yet"))
    #expect(driver.application.cursor == event)
  }

  @Test func anElectionWithCaptionsIsNotPassedOver() throws {
    let driver = try talk("# T\ncluster nodes=3\ncampaign 1\n# The votes\nsettle")
    let all = slides(of: driver).map(\.text).joined()
    #expect(all.contains("S2 and S3 vote for S1"))
  }

  @Test(arguments: Sample.take(3, of: ["K", ".", "p\n", "K}}}", ":crash 3\n:settle\n", "F", "?", "KR", ":new nodes=3\np\n"]))
  func theNextClickReturnsFromADetour(keys: String) throws {
    let driver = try talk()
    driver.press(.pageDown, .pageDown)
    let slide = driver.slide
    driver.type(keys)
    #expect(driver.slide.contains("Off the script  Page Down returns"))
    driver.press(.pageDown)
    #expect(driver.slide == slide)
    driver.press(.pageDown)
    #expect(driver.slide.contains("S1 commits ‘x’"))
  }

  @Test func doingWhatTheScriptDoesNextIsADetourToo() throws {
    let driver = try talk()
    let found = slides(of: driver).first { $0.text.contains("S1 commits ‘y’") }
    let slide = try #require(found)
    driver.application = slide.screen
    driver.command("crash 1")
    #expect(driver.slide.contains("Off the script"))
    driver.type("u")
    #expect(driver.application.cursor == slide.screen.cursor)
  }

  @Test func undoTakesBackOnlyTheDetour() throws {
    let driver = try talk()
    driver.press(.pageDown)
    let event = driver.application.cursor
    driver.type("Kuuu")
    #expect(driver.application.cursor == event)
    #expect(driver.slide.contains("the earlier commands belong to the script"))
    driver.press(.pageDown)
    #expect(driver.slide.contains("All 5 nodes now hold ‘x’"))
  }

  @Test func theWaveKeyPlaysOneDelayAndTheTalkFollows() throws {
    let driver = try talk()
    let plain = ScreenDriver(ClusterScreen(run: driver.application.run))
    for _ in 0..<7 {
      driver.type("}")
      plain.type("}")
      #expect(driver.application.cursor == plain.application.cursor)
      #expect(!driver.slide.contains("Off the script"))
    }
    #expect(driver.slide.contains("The second"))
  }

  @Test func aClickDuringAMovementTurnsOneSlide() throws {
    let still = slides(of: try talk())
    let driver = try talk()
    driver.application.isAnimationEnabled = true
    driver.press(.pageDown, .pageDown, .pageDown)
    #expect(driver.application.cursor < still[3].screen.cursor)
    driver.wait(10_000)
    #expect(driver.application.cursor == still[3].screen.cursor)
  }

  @Test func autoplayTurnsTheSlides() throws {
    let driver = try talk()
    driver.type("A")
    driver.wait(300_000)
    #expect(driver.slide.contains("end of the talk"))
    #expect(driver.application.cursor == driver.application.eventCount)
  }

  @Test func theClickerScrollsWhatDoesNotFit() throws {
    let caption = (1...40).map { "# Line \($0) of a long caption.\n" }.joined()
    let text = "# T\ncluster nodes=7 fast\ncampaign 1\nsettle\n\(caption)propose 2 x to 3\n\n# Forecast\ncrash 1\nshow forecast"
    let all = slides(of: try talk(text)).map(\.text).joined()
    #expect(all.contains("Line 40"))
    #expect(all.ranges(of: "Line 2 ").count == 1)
    let quorums = all.matches(of: #/│ +([1-7] [1-7] [1-7] [1-7])\s/#).map { String($0.1) }
    #expect(Set(quorums).count == 35)
  }

  @Test(arguments: [("show logs", "expected results, race, forecast or rule-on"), ("show race", "a race needs the fast track")])
  func aWrongShowLineIsReported(line: String, problem: String) {
    let error = #expect(throws: ScenarioError.self) { try Scenario.parse("cluster nodes=3 classic\n\(line)", file: "t", rules: .current) }
    #expect(error?.line == 2)
    #expect(error?.description.contains(problem) == true)
  }

  @Test(arguments: [("results", "4 of 5 votes were enough"), ("race", "Classic Raft"), ("forecast", "voters")])
  func aLessonShowsTheSameExhibits(exhibit: String, text: String) throws {
    let source =
      "# T\nteaches x\ncluster nodes=5 fast\npage P\ncampaign 1\nsettle\npropose 2 x\nsettle\nshow \(exhibit)\n| {S1|leader} leads."
    let playback = try LessonPlayback(try Lesson.parse(source, file: "l", rules: .current), file: "l")
    let driver = ScreenDriver(ClusterScreen(lesson: playback, themeName: "dark", themeNames: [], isMouseOn: false, keyMap: .standard))
    #expect(driver.slide.contains(text))
    #expect(driver.slide.contains("S1 leads."))
  }

  @Test func theNoticeSaysWhatPageDownDoes() {
    let driver = ScreenDriver.opening()
    driver.command("lesson leader-election")
    driver.type("v")
    #expect(driver.slide.contains("turn the pages"))
  }

  @Test func theBuiltInTalkIsShortAndClean() {
    let all = slides(of: builtInTalk())
    #expect((15...24).contains(all.count))
    for (number, slide) in all.enumerated() {
      #expect(slide.text.contains(" \(number + 1) of \(all.count)\n"))
      for clutter in ["seed", "▸", "keys", "Press ", "Nothing new", "our run differed"] {
        #expect(!slide.text.contains(clutter), "\(slide.text)")
      }
    }
  }

  @Test func eachSlideOfTheBuiltInTalkHasItsOwnCaption() throws {
    let titles = try #require(TalkHandout(builtInTalk().application)).stops.map(\.title)
    #expect(Set(titles).count == titles.count)
  }

  @Test func theSummaryBearsOutTheCaptions() throws {
    let driver = builtInTalk()
    driver.type("G")
    var waits: [String: Double] = [:]
    for row in driver.slide.matches(of: /\n (\w (?:fast|classic)) .* ([\d.]+) (ms|s)\s/) {
      waits[String(row.1)] = try #require(Double(row.2)) * (row.3 == "s" ? 1000 : 1)
    }
    func ratio(_ value: String) throws -> Double { try #require(waits["\(value) fast"]) / #require(waits["\(value) classic"]) }
    #expect(try ratio("x") < 0.9)
    #expect((0.9...1.1).contains(try ratio("y")))
    #expect(try ratio("z") > 3)
    #expect(try #require(waits["v fast"]) >= 1000)
    #expect((0.8...1.25).contains(try ratio("v")))
    #expect(try ratio("w") > 1.1)
  }

  @Test(arguments: [("12\n", 12), ("3G", 3), ("K7\n", 7), (":new nodes=3\n7\n", 7), ("99\n", 1)])
  func aNumberGoesToItsSlide(keys: String, number: Int) {
    let driver = builtInTalk()
    driver.type(keys)
    #expect(driver.slideNumber == number)
  }

  private func reopened(_ driver: ScreenDriver) throws -> ScreenDriver {
    driver.command("save talk.fastraft")
    guard case .save(_, let text)? = driver.effects().last else { throw CancellationError() }
    let reopened = ScreenDriver.opening()
    try reopened.application.load(scenario: text, from: "talk.fastraft")
    reopened.application.present(true)
    return reopened
  }

  @Test(arguments: Sample.last(1, of: ["", "5\n", "9\n", "10\n", "G"])) func savingKeepsTheSlides(keys: String) throws {
    let driver = builtInTalk()
    driver.type(keys)
    let saved = try reopened(driver).application
    #expect(saved.scriptText == BuiltInScenario.named("fast-raft-in-ten-minutes")?.text)
    #expect(try #require(TalkHandout(saved)).text == TalkHandout(driver.application)?.text)
  }

  @Test func aTalkThatIsSavedOnADetourKeepsEverySlide() throws {
    let driver = builtInTalk()
    driver.type("3\nK")
    #expect(try reopened(driver).application.slides == builtInTalk().application.slides)
  }

  @Test func aListAndAnAccentAreDrawn() throws {
    let driver = try talk("# T\ncampaign 1\nsettle\n# Élection\n# - one\n# - two\npropose 2 x")
    driver.press(.pageDown)
    #expect(driver.slide.contains("\n - one\n - two\n"))
    #expect(driver.picture(160, 48).split(separator: "\n")[2].contains("█"))
    #expect(driver.picture(80, 24, glyphs: .ascii).contains("Election"))
  }

  @Test func theManualsTalkPlays() throws {
    let page = try SourceTree.text("Documentation/Reference/Scenarios.md")
    let file = try #require(page.firstMatch(of: /```\n(# One request[^`]+)```/)).1
    #expect(slides(of: try talk(String(file))).count == 4)
  }

  @Test("The slides in Teaching.md show what the page says") func manual() throws {
    let all = slides(of: builtInTalk())
    let rows = try SourceTree.text("Documentation/Guides/Teaching.md").matches(of: /\n\| (\d+) \| “([^”]+)”/)
    #expect(rows.count >= 4)
    for row in rows {
      let number = try #require(Int(row.1))
      #expect(all[number - 1].text.contains(String(row.2)))
    }
  }

  @Test func aRequestsDelaysKeepRisingThroughAnElectionAfterItsCommit() throws {
    let driver = ScreenDriver.opening()
    driver.type("p\n}}Kd5t")
    var delays: [Int] = []
    for _ in 0..<4 {
      delays.append(try #require(driver.application.run.clusterView(indexes: 1...1).delayInFlight))
      driver.type("}")
    }
    #expect(delays == [3, 4, 5, 6])
  }

  @Test func aTalkOpensOnAnIdleClusterWithAFollowerSelected() {
    let driver = builtInTalk()
    #expect(driver.application.run.cluster.network.messages.isEmpty)
    driver.type("p")
    #expect(driver.slide.contains("propose at S2"))
  }

  @Test func aViolationIsNamedWithoutCoveringTheCaption() {
    let driver = ScreenDriver.opening()
    driver.type("v:open break-m1\nG")
    #expect(driver.slide.matches(of: /VIOLATED|Safety violation/).count == 1)
    #expect(driver.slideNumber != nil)
  }

  @Test func presenterModeEndsWithTheTalkThatStartedIt() {
    let driver = builtInTalk()
    driver.command("open fast-commit")
    #expect(driver.slide.contains("event 0/"))
  }

  @Test func aLargeScreenHasALargeHeading() {
    let driver = builtInTalk()
    let rows = driver.picture(160, 48).split(separator: "\n").map(String.init)
    #expect(rows[2].contains("█"))
    let isPlain = driver.picture(160, 48, glyphs: .ascii).allSatisfy { $0.isASCII }
    #expect(isPlain)
    for (width, height) in [(20, 8), (44, 24), (79, 30), (80, 23), (300, 100)] { #expect(driver.picture(width, height).contains("S1")) }
  }

  @Test func aClickReturnsFromAPlaceThatARaceOpened() {
    let driver = builtInTalk()
    let slide = driver.slide
    driver.type("F:new nodes=3\n")
    driver.press(.pageDown)
    #expect(driver.slide == slide)
  }

  @Test func randomDetoursLeaveTheTalkUnchanged() throws {
    let all = slides(of: builtInTalk())
    let actions = ["K", ".", "p\n", "P", "3x", "3t", "f", "o\n", "|\n", ":settle\n", ":drop all\n", ":new nodes=3\n\n", "F", "R"]
    let others = ["u", "u", "}", "}}}", "{", "L", "H", "l", "h", "g", "G", "\t", "E", "w", "W", "?", "\n", " ", "4", "m", "<", "B", "X"]
    // In seed 192, the talk's log is scrolled before another place opens.
    for seed in Seeds.chosen(usual: 200, sample: [1, 192]) {
      let randomness = Randomness(seed: seed)
      var ordinal: UInt64 = 0
      func draw(below count: Int) -> Int {
        ordinal += 1
        return Int(randomness.draw(.target, ordinal: ordinal, below: UInt64(count)))
      }
      var position = draw(below: all.count)
      let driver = ScreenDriver(all[position].screen)
      var keys = [actions[draw(below: actions.count)]]
      let choices = actions + others
      for _ in 0..<draw(below: 7) { keys.append(choices[draw(below: choices.count)]) }
      for key in keys.joined() {
        driver.type(String(key))
        driver.wait(200)
        position = driver.slideNumber.map { $0 - 1 } ?? position
      }
      let wasOnDetour = driver.slide.contains("Off the script")
      driver.press(.pageDown)
      let expected = all[position...].prefix(wasOnDetour ? 1 : 2).map(\.text)
      #expect(expected.contains(driver.slide), "seed \(seed): \(keys)\n\(driver.slide)")
      let number = try #require(driver.slideNumber)
      for slide in all.dropFirst(number) {
        driver.press(.pageDown)
        #expect(driver.application.run.stateDigest() == slide.screen.run.stateDigest(), "seed \(seed)")
      }
      #expect(driver.slide == all.last?.text, "seed \(seed): \(keys)")
    }
  }
}

extension ScreenDriver {
  fileprivate var slide: String { picture(80, 24) }

  /// Nil on a detour.
  fileprivate var slideNumber: Int? { slide.prefix { $0 != "\n" }.firstMatch(of: /(\d+) of \d+$/).flatMap { Int($0.1) } }
}
