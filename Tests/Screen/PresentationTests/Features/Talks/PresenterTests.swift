import Explanations
import Lessons
import Presentation
import Runs
import Simulation
import TerminalUI
import Testing

@Suite("Presenter mode") struct PresenterTests {
  private func opened(_ scenario: String) throws -> ScreenDriver {
    let driver = try ScreenDriver()
    try driver.application.load(scenario: try #require(BuiltInScenario.named(scenario)).text, from: scenario)
    return driver
  }

  /// Repeatedly advances time to the screen's next requested wake-up, until the screen is idle.
  private func playToEnd(_ driver: ScreenDriver, stepsMax: Int = 10_000) -> Int {
    var milliseconds = 0
    for _ in 0..<stepsMax {
      guard let wait = driver.application.wakeAfterMilliseconds else { break }
      _ = driver.application.elapse(milliseconds: wait)
      milliseconds += wait
    }
    return milliseconds
  }

  @Test("v toggles the banner, the simpler layout and the key display")
  func keysAreShown() throws {
    let driver = try ScreenDriver()
    let before = driver.picture(120, 36)
    driver.type("v")
    driver.type("p")
    driver.press(.enter)
    driver.type("lll7l")
    let text = driver.picture(120, 36)
    #expect(text.contains("keys  p propose  Enter  l step ×3  7l step"))
    let banner = driver.application.frame(size: Size(width: 120, height: 36), glyphs: .unicode).row(2)
    #expect(banner.allSatisfy { $0.style.attributes.contains(.reverse) } && banner.contains { $0.character.isLetter })
    driver.type("v")
    driver.type("u")
    #expect(driver.picture(120, 36).contains("? help"))
    #expect(before.contains("? help"))
  }

  @Test("typed text is not shown in the key display")
  func typing() throws {
    let driver = try ScreenDriver()
    driver.type("v:crash 3")
    driver.press(.enter)
    let text = driver.picture(120, 36)
    #expect(text.contains("keys  : command  Enter"))
    #expect(text.contains("S3 CRASHED"))
  }

  @Test(
    "autoplay steps through a scenario, stays at each milestone, and stops at the end")
  func scenario() throws {
    let driver = try opened("fast-commit")
    driver.type("A")
    let count = driver.application.run.eventCount
    #expect(driver.application.run.cursor == 0)
    let milestones = Set(driver.application.run.milestones.map(\.event)).count
    let milliseconds = playToEnd(driver)
    #expect(driver.application.run.cursor == count)
    #expect((1500 * milestones..<2000 * milestones + 250 * count).contains(milliseconds))
    #expect(driver.shows("end of the run;"))
  }

  @Test("Space toggles autoplay, a user action pauses it, and an overlay suspends it until closed")
  func pausing() throws {
    let driver = try opened("fast-commit")
    driver.type("A ")
    #expect(driver.application.wakeAfterMilliseconds == nil)
    driver.type(" ")
    #expect(driver.application.wakeAfterMilliseconds != nil)
    driver.type("?")
    #expect(driver.application.wakeAfterMilliseconds == nil)
    driver.press(.escape)
    #expect(driver.application.wakeAfterMilliseconds != nil)
    driver.type("lx")
    #expect(driver.application.wakeAfterMilliseconds == nil)
    #expect(driver.application.run.branch != 0)
  }

  @Test("faster and slower change the pauses")
  func speed() throws {
    let times = try ["[A", "A", "]A"].map { keys in
      let driver = try opened("fast-commit")
      driver.type(keys)
      return Double(playToEnd(driver))
    }
    #expect((1.8...2.1).contains(times[0] / times[1]) && (1.8...2.1).contains(times[1] / times[2]))
  }

  @Test("The same sequence of elapsed times produces the same screen")
  func deterministic() throws {
    let stages = try [opened("contention"), opened("contention")]
    for driver in stages {
      driver.type("vA")
      for step in 0..<40 { _ = driver.application.elapse(milliseconds: 137 * (step % 7)) }
    }
    #expect(stages[0].picture(120, 36) == stages[1].picture(120, 36))
    #expect(stages[0].application.run.cursor > 0)
  }

  @Test("autoplay shows each text of a lesson long enough to read, and plays the events between them")
  func lesson() throws {
    let playback = try LessonPlayback(try #require(BuiltInLesson.named("the-fast-track")).lesson(), file: "l")
    let driver = try ScreenDriver()
    driver.application = ClusterScreen(
      lesson: playback, themeName: "dark", themeNames: ["dark"], isMouseOn: false, keyMap: .standard)
    driver.application.autoplay(true)
    var stays: [Int] = []
    var cursors: [Int] = [driver.application.run.cursor]
    while let wait = driver.application.wakeAfterMilliseconds, stays.count < 1000 {
      _ = driver.application.elapse(milliseconds: wait)
      stays.append(wait)
      cursors.append(driver.application.run.cursor)
      #expect(!driver.shows("Back to the lesson"))
    }
    #expect(cursors == cursors.sorted() && playback.stops.allSatisfy { cursors.contains($0.event) })
    #expect(stays.count { $0 > 3000 } >= playback.stops.count)
    #expect(driver.application.run.cursor == playback.stops.last?.event)
    #expect(driver.shows("end of the lesson"))
  }

  @Test("autoplay replays a new cluster's events, and reports an error if there are none")
  func nothingToPlay() throws {
    let driver = try ScreenDriver()
    driver.command("autoplay on")
    #expect(driver.application.run.cursor == 0)
    let empty = ClusterScreen(run: Run(settings: ClusterSettings(nodeCount: 3)))
    let other = try ScreenDriver()
    other.application = empty
    other.type("A")
    #expect(other.shows("there are no events to play"))
  }

  @Test("A joint configuration shows both halves, and an ordinary configuration is not shown")
  func membership() throws {
    let driver = try ScreenDriver()
    driver.command("present")
    let plain = driver.picture(80, 24)
    #expect(!plain.contains("old S1"))
    driver.command("joint add 6 remove 2 explicit")
    driver.command("settle")
    for (width, height) in [(80, 24), (120, 36), (200, 60)] {
      let text = driver.picture(width, height)
      #expect(text.contains("old S1-S5, new S1,S3-S6"), "\(width)×\(height)")
    }
    #expect(plain.ranges(of: /\n[ ▸]S\d\s/).count == 5 && driver.picture(80, 24).contains("\n S6 "))
  }

  @Test(":present, :autoplay and :mouse toggle without an argument, and reject an invalid one")
  func switches() throws {
    let driver = try opened("fast-commit")
    driver.command("present")
    #expect(driver.shows("Presenter mode"))
    driver.command("present")
    #expect(driver.shows("seed 7"))
    driver.command("present off")
    #expect(driver.shows("seed 7"))
    driver.command("autoplay")
    #expect(driver.shows("autoplay is on; Space pauses"))
    driver.command("autoplay")
    #expect(driver.shows("autoplay is off"))
    _ = driver.application.takeEffects()
    driver.command("mouse")
    driver.command("mouse")
    driver.command("mouse on")
    let mouse = driver.application.takeEffects().compactMap { if case .mouse(let isOn) = $0 { isOn } else { nil } }
    #expect(mouse == [true, false, true])
    driver.command("present perhaps")
    #expect(driver.shows("Usage: present [on|off]"))
  }

  @Test("presenter mode at every size and with nine nodes draws within the screen")
  func sizes() throws {
    for nodes in [1, 3, 5, 9] {
      let driver = try ScreenDriver(nodes: nodes)
      driver.type("v")
      for (width, height) in [(79, 24), (80, 23), (80, 24), (100, 30), (120, 32), (120, 36), (160, 48), (200, 60), (300, 100)] {
        let text = driver.picture(width, height)
        #expect(text.contains("S1"))
        let ascii = driver.picture(width, height, glyphs: .ascii)
        let isPlain = ascii.allSatisfy(\.isASCII)
        #expect(isPlain)
      }
    }
  }

  @Test("The banner describes the latest event, not an earlier commit")
  func banner() throws {
    let driver = try ScreenDriver()
    driver.type("v")
    let committed = driver.picture(100, 30).split(separator: "\n")[1...3]
    driver.type("p")
    driver.press(.enter)
    let proposed = driver.picture(100, 30).split(separator: "\n")[1...3]
    #expect(proposed != committed)
    let stored = try ScreenDriver()
    stored.type("v")
    stored.command("put 2 colour x")
    #expect(stored.picture(100, 30).split(separator: "\n")[1].contains("A client proposes ‘colour=x’ at S2."))
    driver.type("LL")
    #expect(driver.picture(100, 30).split(separator: "\n")[1...3] != proposed)
  }

  @Test("A finished race stops playing")
  func race() throws {
    let driver = try ScreenDriver()
    driver.type("F ")
    _ = playToEnd(driver)
    #expect(driver.shows("both clusters are idle") && driver.shows("Fast Raft wins"))
  }
}
