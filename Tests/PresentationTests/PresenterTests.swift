import Presentation
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI
import Testing

@Suite("Presenter mode") struct PresenterTests {
  private func opened(_ scenario: String) throws -> Stage {
    let stage = try Stage()
    try stage.application.load(scenario: try #require(BuiltInScenario.named(scenario)).text, from: scenario)
    return stage
  }

  /// Advances time by each requested sleep until the screen is idle.
  private func playToEnd(_ stage: Stage, stepsMax: Int = 10_000) -> Int {
    var milliseconds = 0
    for _ in 0..<stepsMax {
      guard let wait = stage.application.wakeAfterMilliseconds else { break }
      _ = stage.application.elapse(milliseconds: wait)
      milliseconds += wait
    }
    return milliseconds
  }

  @Test("v toggles the banner, the simpler layout and the key display")
  func keysAreShown() throws {
    let stage = try Stage()
    let before = stage.picture(120, 36)
    stage.type("v")
    stage.type("p")
    stage.press(.enter)
    stage.type("lll7l")
    let text = stage.picture(120, 36)
    #expect(text.contains("keys  p propose  Enter  l step ×3  7l step"))
    let banner = stage.application.frame(size: Size(width: 120, height: 36), glyphs: .unicode).row(2)
    #expect(banner.allSatisfy { $0.style.attributes.contains(.reverse) } && banner.contains { $0.character.isLetter })
    stage.type("v")
    stage.type("u")
    #expect(stage.picture(120, 36).contains("? help"))
    #expect(before.contains("? help"))
  }

  @Test("typed text is not shown in the key display")
  func typing() throws {
    let stage = try Stage()
    stage.type("v:crash 3")
    stage.press(.enter)
    let text = stage.picture(120, 36)
    #expect(text.contains("keys  : command  Enter"))
    #expect(text.contains("S3 crashed"))
  }

  @Test(
    "autoplay goes through a scenario event by event, stays longer at milestones and shorter where nothing is told, and ends at its end")
  func scenario() throws {
    let stage = try opened("fast-commit")
    stage.type("A")
    let count = stage.application.run.eventCount
    #expect(stage.application.run.cursor == 0)
    let milestones = Set(stage.application.run.milestones.map(\.event)).count
    let milliseconds = playToEnd(stage)
    #expect(stage.application.run.cursor == count)
    let others = milliseconds - 2400 * milestones
    #expect((200 * (count + 1 - milestones)..<800 * (count + 1 - milestones)).contains(others))
    #expect(stage.shows("end of the run;"))
  }

  @Test("Space pauses and resumes autoplay, a user action pauses it, and an overlay holds it")
  func pausing() throws {
    let stage = try opened("fast-commit")
    stage.type("A ")
    #expect(stage.application.wakeAfterMilliseconds == nil)
    stage.type(" ")
    #expect(stage.application.wakeAfterMilliseconds == 800)
    stage.type("?")
    #expect(stage.application.wakeAfterMilliseconds == nil)
    stage.press(.escape)
    #expect(stage.application.wakeAfterMilliseconds == 800)
    stage.type("lx")
    #expect(stage.application.wakeAfterMilliseconds == nil)
    #expect(stage.application.run.branch != 0)
  }

  @Test("faster and slower change the pauses")
  func speed() throws {
    let stage = try opened("fast-commit")
    stage.type("]A")
    #expect(stage.application.wakeAfterMilliseconds == 400)
  }

  @Test("the same times give the same screens")
  func deterministic() throws {
    let stages = try [opened("contention"), opened("contention")]
    for stage in stages {
      stage.type("vA")
      for step in 0..<40 { _ = stage.application.elapse(milliseconds: 137 * (step % 7)) }
    }
    #expect(stages[0].picture(120, 36) == stages[1].picture(120, 36))
    #expect(stages[0].application.run.cursor > 0)
  }

  @Test("autoplay shows each text of a lesson long enough to read, and plays the events between them")
  func lesson() throws {
    let playback = try LessonPlayback(try #require(BuiltInLesson.named("the-fast-track")).lesson(), file: "l")
    let stage = try Stage()
    stage.application = ClusterScreen(
      lesson: playback, themeName: "dark", themeNames: ["dark"], isMouseOn: false, keyMap: .standard)
    stage.application.autoplay(true)
    var stays: [Int] = []
    var cursors: [Int] = [stage.application.run.cursor]
    while let wait = stage.application.wakeAfterMilliseconds, stays.count < 1000 {
      _ = stage.application.elapse(milliseconds: wait)
      stays.append(wait)
      cursors.append(stage.application.run.cursor)
      #expect(!stage.shows("back to the lesson"))
    }
    let steps = zip(cursors, cursors.dropFirst()).map { $1 - $0 }
    #expect(steps.allSatisfy { (0...1).contains($0) })
    #expect(stays.count { $0 > 3000 } >= playback.stops.count)
    #expect(stage.application.run.cursor == playback.stops.last?.event)
    #expect(stage.shows("end of the lesson"))
  }

  @Test("autoplay replays a new cluster's events, and reports an error if there are none")
  func nothingToPlay() throws {
    let stage = try Stage()
    stage.command("autoplay on")
    #expect(stage.application.run.cursor == 0)
    let empty = ClusterScreen(run: Run(settings: ClusterSettings(nodeCount: 3)))
    let other = try Stage()
    other.application = empty
    other.type("A")
    #expect(other.shows("there are no events to play"))
  }

  @Test("a joint configuration shows both halves, and an ordinary one takes no line")
  func membership() throws {
    let stage = try Stage()
    stage.command("present")
    let plain = stage.picture(80, 24)
    #expect(!plain.contains("Voters:") && !plain.contains("Joint"))
    stage.command("joint add 6 remove 2 explicit")
    stage.command("settle")
    for (width, height) in [(80, 24), (120, 36), (200, 60)] {
      let text = stage.picture(width, height)
      #expect(text.contains("Joint configuration: new S1,S3-S6, old S1-S5; :leave ends it"), "\(width)×\(height)")
    }
    #expect(plain.split(separator: "\n").count == stage.picture(80, 24).split(separator: "\n").count)
  }

  @Test(":present, :autoplay and :mouse toggle without an argument, and reject an invalid one")
  func switches() throws {
    let stage = try opened("fast-commit")
    stage.command("present")
    #expect(stage.shows("leave presenter mode"))
    stage.command("present")
    #expect(!stage.shows("leave presenter mode"))
    stage.command("present off")
    #expect(!stage.shows("leave presenter mode"))
    stage.command("autoplay")
    #expect(stage.shows("autoplay is on; Space pauses"))
    stage.command("autoplay")
    #expect(stage.shows("autoplay is off"))
    _ = stage.application.takeEffects()
    stage.command("mouse")
    stage.command("mouse")
    stage.command("mouse on")
    let mouse = stage.application.takeEffects().compactMap { if case .mouse(let isOn) = $0 { isOn } else { nil } }
    #expect(mouse == [true, false, true])
    stage.command("present perhaps")
    #expect(stage.shows("Usage: present [on|off]"))
  }

  @Test("presenter mode at every size and with nine nodes draws within the screen")
  func sizes() throws {
    for nodes in [1, 3, 5, 9] {
      let stage = try Stage(nodes: nodes)
      stage.type("v")
      for (width, height) in [(79, 24), (80, 23), (80, 24), (100, 30), (120, 32), (120, 36), (160, 48), (200, 60), (300, 100)] {
        let text = stage.picture(width, height)
        #expect(text.contains("S1"))
        let ascii = stage.picture(width, height, glyphs: .ascii)
        let isPlain = ascii.allSatisfy(\.isASCII)
        #expect(isPlain)
      }
    }
  }

  @Test("The banner describes the latest event, not an earlier commit")
  func banner() throws {
    let stage = try Stage()
    stage.type("v")
    let committed = stage.picture(100, 30).split(separator: "\n")[1...3]
    stage.type("p")
    stage.press(.enter)
    let proposed = stage.picture(100, 30).split(separator: "\n")[1...3]
    #expect(proposed != committed)
    let stored = try Stage()
    stored.type("v")
    stored.command("put 2 colour x")
    #expect(stored.picture(100, 30).split(separator: "\n")[1].contains("A client proposes ‘colour=x’ at S2."))
    stage.type("LL")
    #expect(stage.picture(100, 30).split(separator: "\n")[1...3] != proposed)
  }

  @Test("A finished race stops playing")
  func race() throws {
    let stage = try Stage()
    stage.type("F ")
    _ = playToEnd(stage)
    #expect(stage.shows("both lanes are idle") && stage.shows("from S2"))
  }
}
