import Presentation
import RaftSession
import RaftSimulation
import TerminalUI
import Testing
import UserFiles

@Suite("Whole screens as text") struct ScreenTests {
  static let sizes = [(80, 24), (120, 36), (200, 60)]

  /// The moments of a first session that a reviewer wants to see.
  enum Moment: String, CaseIterable {
    case first, votes, fastCommit, contention, leaderKilled, partition, help, links, palette, inspector, branches, recovery, why, whyNot,
      race
    // Other overlays and modes.
    case legend, gallery, leaving, noLeader, start, tally, read, classic, violated, themes, members, glossary, propose, search, share, rule,
      events, split, presenter, lesson, lessonPresented,
      comparison, explore, opening, pasted, clients
    // Sequence diagrams.
    case diagram, diagramInTime
    // Learners and joint configurations.
    case joint, barrier
    // Content that must be truncated or scrolled.
    case nineNodes, longValues, wideValues

    /// The sizes to record: one, or all if the layout is under test.
    var recordedSizes: [(Int, Int)] {
      switch self {
      case .first, .diagram, .joint, .lesson, .presenter, .lessonPresented, .race: ScreenTests.sizes
      case .contention, .leaderKilled, .recovery: [(200, 60)]
      case .fastCommit, .diagramInTime, .partition, .noLeader, .start, .violated, .classic, .barrier, .nineNodes, .longValues, .wideValues:
        [(120, 36)]
      case .votes, .tally, .events, .help, .links, .palette, .inspector, .branches, .why, .whyNot, .legend, .gallery, .leaving, .read,
        .split, .themes, .members, .glossary, .propose, .search, .share, .rule, .comparison, .explore, .opening,
        .pasted, .clients:
        [(80, 24)]
      }
    }
  }

  /// The screen at each moment, built once for all tests.
  private static let screens = Result {
    try Dictionary(uniqueKeysWithValues: Moment.allCases.map { ($0, try ScreenTests().screen(at: $0)) })
  }

  func stage(at moment: Moment) throws -> Stage { Stage(try #require(try Self.screens.get()[moment])) }

  private func screen(at moment: Moment) throws -> ClusterScreen {
    let stage = try Stage()
    switch moment {
    case .first: break
    case .clients:
      try stage.application.load(scenario: try #require(BuiltInScenario.named("break-reads-unconfirmed")).text, from: "stale read")
      stage.type("GU")
    case .votes:
      stage.type("p")
      stage.press(.enter)
      stage.type("6l")
    case .diagram:
      stage.type("p")
      stage.press(.enter)
      stage.type("7lE")
    case .diagramInTime: diagramInTime(stage)
    case .fastCommit:
      stage.type("p")
      stage.press(.enter)
      stage.type("7l")
    case .contention:
      stage.type("P9l")
    case .leaderKilled:
      stage.type("p")
      stage.press(.enter)
      stage.type("7lKt")
      stage.command("settle")
    case .partition:
      stage.command("partition 1 2 | 3 4 5")
      stage.type("p")
      stage.press(.enter)
      stage.type("3l")
    case .help: stage.type("?")
    case .links:
      stage.command("cut 1>3")
      stage.command("cut 2 4")
      stage.type("c")
    case .palette: stage.type(":de")
    case .inspector:
      stage.type("p")
      stage.press(.enter)
      stage.type("i")
    case .recovery:
      stage.type("p")
      stage.press(.enter)
      stage.type("7lKt")
      stage.command("settle")
      stage.type("R")
    case .why:
      stage.type("p")
      stage.press(.enter)
      stage.type("7lw")
    case .whyNot: stage.type("P5lW")
    case .race: stage.type("FpLPL")
    case .split: stage.type("|")
    case .legend: stage.type("I")
    case .gallery: stage.type("O")
    case .start: try stage.application.load(scenario: try #require(BuiltInScenario.named("fast-commit")).text, from: "fast-commit")
    case .tally:
      stage.type("P5l")
      stage.press(.tab, .tab)
    case .read: stage.type("o")
    case .classic:
      stage.application = try Stage(isFast: false).application
      stage.type("p")
      stage.press(.enter)
      stage.type("4l")
    case .violated:
      try stage.application.load(scenario: try #require(BuiltInScenario.named("break-m4")).text, from: "break-m4")
      stage.type("G")
    case .leaving: stage.type("Kq")
    case .opening:
      stage.type("KO")
      stage.press(.enter)
    case .explore:
      try stage.application.load(scenario: try #require(BuiltInScenario.named("break-m2")).text, from: "break-m2")
      stage.type("G4h")
      stage.command("explore steps=4 crashes=0")
      while stage.application.wakeAfterMilliseconds == 1 { _ = stage.application.elapse(milliseconds: 1) }
    case .noLeader:
      stage.type("K")
      stage.command("drop all")
    case .themes: stage.type("T")
    case .members: stage.type("M")
    case .pasted:
      stage.type(":")
      stage.press(.paste("crash 4\nsettle\n"))
    case .glossary: stage.command("explain fast track")
    case .propose: stage.type("p")
    case .search: stage.type("/COMMITS")
    case .share: stage.type("y")
    case .rule: stage.command("explain R5")
    case .events:
      stage.type("P9l")
      stage.press(.tab, .tab, .tab)
    case .presenter:
      stage.type("vp")
      stage.press(.enter)
      stage.type("7l")
    case .lesson, .lessonPresented:
      stage.command("lesson the-fast-track")
      if moment == .lessonPresented { stage.type("v") }
      stage.press(.enter, .enter, .enter)
    case .comparison:
      stage.type("p")
      stage.press(.enter)
      stage.type("4l2h")
      stage.command("crash 4")
      stage.type("B=")
    case .joint:
      stage.command("joint add 6 remove 2 explicit")
      stage.command("settle")
    case .barrier:
      stage.command("learner 6")
      stage.command("deliver all MsgApp")
      stage.command("deliver all MsgAppResp")
      stage.command("deliver all to 6")
    case .wideValues:
      stage.application = try Stage(nodes: 9).application
      stage.command("propose 2 日本語")
      stage.command("propose 3 a-very-long-value-that-goes-on")
      for _ in 0..<10 { stage.command("campaign 2") }
      stage.command("settle")
    case .nineNodes: try nineNodes(stage)
    case .longValues: longValues(stage)
    case .branches:
      stage.type("p")
      stage.press(.enter)
      stage.type("4l2h")
      stage.command("crash 4")
      stage.type("B")
    }
    return stage.application
  }

  private static let library = ThemeLibrary { _ in nil }

  /// Nine nodes, one of them down, another one cut off, terms of two digits.
  private func nineNodes(_ stage: Stage) throws {
    stage.application = try Stage(nodes: 9).application
    stage.command("crash 7")
    stage.command("isolate 9")
    for _ in 0..<10 { stage.command("campaign 2") }
    stage.command("settle")
    stage.command("contend 3 first 4 second")
    stage.type("12l")
  }

  /// A message in each state: received, in flight, held, lost, and blocked by a cut link or a crashed node.
  private func diagramInTime(_ stage: Stage) {
    stage.type("P3l")
    stage.command("hold 2>1")
    stage.command("drop 3>4")
    stage.command("cut 3 1")
    stage.command("crash 5")
    stage.type("2lEa")
  }

  /// Values that are wide, long, combining or unprintable.
  private func longValues(_ stage: Stage) {
    for value in ["界界界界", "e\u{301}e\u{301}", String(repeating: "long", count: 40), "a\u{7}\u{1B}[31mb", "👩‍👩‍👧"] {
      stage.type("p\(value)")
      stage.press(.enter)
    }
  }

  /// Each screen that is recorded, by its name.
  private func screens(of moment: Moment) throws -> [(name: String, record: ScreenRecord)] {
    let stage = try stage(at: moment)
    return try moment.recordedSizes.map { width, height in
      let size = Size(width: width, height: height)
      let record = ScreenRecord(
        unicode: stage.application.frame(size: size, glyphs: .unicode), ascii: stage.application.frame(size: size, glyphs: .ascii),
        dark: try Self.library.theme(named: "dark"), mono: try Self.library.theme(named: "mono"), rows: 1..<height - 1)
      return ("\(moment.rawValue)-\(width)x\(height)", record)
    }
  }

  @Test("each moment matches its recorded screen, status line and footer")
  func golden() throws {
    let screens = try Moment.allCases.flatMap { try self.screens(of: $0) }
    for (name, record) in screens { try Recording.expect(record.text, as: name) }
    try Recording.expect(SharedRows(screens) { _ in 0 }.record.text, as: "status")
    try Recording.expect(SharedRows(screens) { $0.unicode.size.height - 1 }.record.text, as: "keys")
  }

  @Test("every pane, overlay and mode has a recorded screen")
  func complete() throws {
    let stages = try Moment.allCases.map { try stage(at: $0) }
    #expect(Set(stages.compactMap(\.application.nameOnTop)) == Components.names)
    // The logs are never hidden, and a small screen shows one other pane below them.
    let panes = Set(stages.filter { $0.application.nameOnTop == nil }.map(\.application.visiblePane)).union([.logs, .cluster])
    #expect(panes == Set(Pane.allCases))
  }

  @Test("in ASCII nothing but ASCII is drawn", arguments: Moment.allCases)
  func ascii(_ moment: Moment) throws {
    for (width, height) in Self.sizes {
      let stage = try stage(at: moment)
      let text = stage.picture(width, height, glyphs: .ascii)
      let foreign = text.filter { !$0.isASCII }
      #expect(foreign == "")
    }
  }

  @Test("every size from zero to huge is drawn without a crash")
  func sizes() throws {
    for moment in [Moment.contention, .help, .links, .palette] {
      let stage = try stage(at: moment)
      for width in [0, 1, 2, 5, 19, 20, 21, 40, 79, 80, 109, 110, 179, 180, 300] {
        for height in [0, 1, 2, 3, 5, 10, 23, 24, 31, 32, 49, 50, 80] {
          let buffer = stage.application.frame(size: Size(width: width, height: height), glyphs: GlyphSet.unicode)
          #expect(buffer.size == Size(width: width, height: height))
        }
      }
    }
  }

  @Test("every overlay survives a resize to zero and back", arguments: Moment.allCases)
  func resizing(_ moment: Moment) throws {
    let stage = try stage(at: moment)
    let before = stage.picture(80, 24)
    for (width, height) in [(20, 5), (79, 23), (0, 0), (1, 1), (40, 10)] {
      stage.press(.resize(Size(width: width, height: height)))
      _ = stage.picture(width, height)
    }
    #expect(stage.picture(80, 24) == before)
  }

  @Test("values are shown in full while there is room, and shortened as the log grows") func room() throws {
    let stage = try Stage()
    for line in ["propose 2 a-value-that-is-rather-long", "settle"] { stage.command(line) }
    #expect(stage.block(1, 2) == "a-value-that-is-rather-longt1✓" && stage.picture(80, 24).contains("a-value-that-is-rather-long t1 ✓"))
    for _ in 0..<9 { stage.command("propose leader another-long-value") }
    stage.command("settle")
    #expect(stage.block(1, 11) == "anoth…t1✓")
  }

  @Test("the recovery view names the reports that arrived too late to count") func lateReport() throws {
    let stage = try Stage()
    try stage.application.load(
      scenario: try #require(BuiltInScenario.named("leader-dies-after-fast-commit")).text, from: "leader-dies-after-fast-commit")
    stage.type("GR")
    let rows = stage.picture(120, 60).split(separator: "\n")
    #expect(rows.contains { $0.contains("S2  ( x )  self-approved") && $0.contains("too late to count") })
  }

  @Test("a tiny terminal shows the nodes and the required size")
  func small() throws {
    let stage = try Stage()
    let text = stage.picture(40, 10)
    #expect(text.contains("80x24"))
    #expect(text.contains("S5"))
    #expect(stage.picture(20, 5).contains("needs 80x24; q quits"))
    #expect(stage.picture(5, 3).contains("80x24"))
  }
}
