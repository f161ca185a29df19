import ClusterView
import ClusterViewBuilder
import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing
import UserFiles

@testable import Pictures
@testable import Presentation

@Suite("The four panels") struct PanelsTests {
  private static let small = Size(width: 80, height: 24)
  private static let large = Size(width: 120, height: 36)

  private func shadedGlyphs() throws -> GlyphSet {
    GlyphSet.unicode.painted(in: try ThemeLibrary { _ in nil }.theme(named: "dark"))
  }

  private func driver(_ words: String = "fast", after keys: String) throws -> ScreenDriver {
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster " + words, rules: .current)).run))
    driver.type(keys)
    return driver
  }

  @Test func spaceGoesByImportance() throws {
    var seen: Set<String> = []
    let shaded = try shadedGlyphs()
    for seed in Seeds.chosen(usual: 120, sample: [0, 1, 4]) {
      let mode = ["fast", "recommended", "classic"][Int(seed % 3)]
      let driver = try driver("nodes=\(seed % 5 == 4 ? 3 : 5) seed=\(seed) \(mode)", after: "")
      var keys = EverydayKeys(seed: seed)
      var typed = ""
      for _ in 0..<40 {
        let key = keys.next()
        typed += key
        driver.type(key)
        if driver.application.topOverlayName != nil { driver.press(.escape) }
        let size = seed % 2 == 0 ? Self.small : Self.large
        let tiled = driver.application.frame(size: size, glyphs: shaded)
        let buffer = driver.application.frame(size: size, glyphs: .unicode)
        let reader = try LogsReader(buffer)
        var errors = historyErrors(in: buffer, of: driver.application, seen: &seen)
        errors += try [buffer, tiled].flatMap { try legendErrors(in: $0, reader, seen: &seen) }
        errors += tallyErrors(in: buffer, reader, of: driver.application.run.clusterView(), seen: &seen)
        try #require(errors.isEmpty, "seed \(seed), \(typed.debugDescription)\n\(buffer.picture())\n\(tiled.picture())")
      }
    }
    #expect(seen.isSuperset(of: ["left out", "▶", "▷", "≠", "ø", "rivals"]), "\(seen)")
  }

  /// No history is drawn while a message in flight is left out.
  private func historyErrors(in buffer: CellBuffer, of screen: ClusterScreen, seen: inout Set<String>) -> [String] {
    guard BoardReader(buffer).leftOutCount > 0 else { return [] }
    seen.insert("left out")
    let moving = Set(screen.run.cluster.network.messages.map(\.number))
    let history = (screen.input.columns?.places ?? []).compactMap(\.column).filter { column in
      !column.fans.flatMap(\.messages).contains { moving.contains($0.number) }
    }
    return history.isEmpty ? [] : ["\(history.count) columns of history hide messages in flight"]
  }

  /// The legend has every mark of the nodes' rows.
  private func legendErrors(in buffer: CellBuffer, _ reader: LogsReader, seen: inout Set<String>) throws -> [String] {
    func text(_ y: Int) -> String { String(buffer.row(y).map(\.character)) }
    // Tiles move the rows, so each form is searched for its own.
    let nodeRows = (0..<buffer.size.height).filter { text($0).contains(#/^.{1,2}S\d .* t\d+ /#) }.prefix(reader.nodes.count)
    let below = (try #require(nodeRows.last) + 1..<buffer.size.height).prefix(4).map(text)
    let legend = try #require(below.first { $0.contains("✓ committed") || $0.contains(#/[▶▷] [a-z]+ /#) })
    let logsEnd = try #require(reader.columns.last).span.upperBound
    var marks: Set<Character> = []
    for y in nodeRows {
      marks.formUnion(text(y).prefix(logsEnd).filter("([{✓≠".contains))
      marks.formUnion(text(y).dropFirst(logsEnd).filter("▶▷ø⋮┆✗".contains))
    }
    seen.formUnion(marks.map { String($0) })
    // A fold keeps its brackets among tiles.
    let tiles: [Character: Character] = ["(": "□", "[": "■"]
    return marks.filter { !legend.contains($0) && !legend.contains(tiles[$0] ?? $0) }.map { "the legend lacks \($0)" }
  }

  /// Every value that two running nodes hold at an open index has a row, unless the board says that rows are left out.
  private func tallyErrors(in buffer: CellBuffer, _ reader: LogsReader, of view: ClusterView, seen: inout Set<String>) -> [String] {
    if buffer.picture().contains(/\d tall(y|ies)/) { return [] }
    let running = view.nodes.filter(\.isRunning)
    let committed = running.map(\.commitIndex).max() ?? 0
    var errors: [String] = []
    for (position, column) in view.columns.enumerated() where column.index > committed {
      let held = running.map { $0.cells[position] }.filter(\.hasEntry).map(\.value)
      let shared = Set(held.filter { value in held.count { $0 == value } > 1 })
      if shared.count > 1 { seen.insert("rivals") }
      let rows = reader.tallies.filter { $0.covers(column.index) }
      for value in shared where !rows.contains(where: { $0.names(value) }) { errors.append("\(value) at \(column.index) has no tally") }
    }
    return errors
  }

  @Test func theRecommendedSettingsShowAllThatIsInFlight() throws {
    let buffer = try driver("recommended", after: "3p\n}}").application.frame(size: Self.small, glyphs: .unicode)
    #expect(try BoardReader(buffer).fans().flatMap(\.wires).count { $0.fate == "in flight" } == 11, "\(buffer.picture())")
  }

  @Test func aRivalKeepsItsRowBehindAPartition() throws {
    #expect(try driver(after: "24P}|\n}").words().contains("y S3 S4 S5 3 nodes hold it"))
  }

  @Test func theHistoryShowsACrashAndAHealedPartition() throws {
    #expect(try driver(after: "p\n}5x}").picture(120, 36).contains(/S5 .*▶.*✗/))
    #expect(try driver(after: "|\np\n}C}").picture(120, 36).contains("┆ split or healed"))
  }

  @Test func aNodeSaysByWhichMembersItCounts() throws {
    let driver = try driver(after: ":add 6\n")
    #expect(!driver.shows("counts S1-S5"))
    driver.type("}}")
    #expect(driver.shows("counts S1-S5"), "\(driver.picture(120, 36))")
  }

  @Test func anExperimentLeavesAPageOfLogsItsWidth() throws {
    let driver = try driver(after: ":lesson figure-7\n1x")
    #expect(driver.words().contains("1 2 3 4 5 6 7 8 9 10 11 12"), "\(driver.picture(80, 24))")
  }

  @Test func aRunThatSendsSingleEntriesHasWideLogs() throws {
    let keys = String(repeating: "1p\n}}}}", count: 4)
    let counts = try ["classic", "classic message=0"].map { words in
      try LogsReader(driver(words, after: keys).application.frame(size: Self.large, glyphs: .unicode)).columns.count
    }
    #expect(counts[1] > counts[0] + 1)
  }

  @Test func approvalIsToldByShapeAndWhatIsInFlightByLight() throws {
    let buffer = try driver(after: "24P}").application.frame(size: Self.large, glyphs: shadedGlyphs())
    let picture = buffer.picture()
    #expect(["Logs", "Messages", "Votes", "Results", "│   x    │", "4 to commit fast ┃"].allSatisfy(picture.contains), "\(picture)")
    func styles(of character: Character) -> [Style] { (4..<20).flatMap(buffer.row).filter { $0.character == character }.map(\.style) }
    #expect(Set(styles(of: "▷").map(\.surface)) == [.band])
    #expect(Set(styles(of: "▶").map(\.surface)) == [.panel])
    try Recording.expect(picture + "\n", as: "tiles-120x36")
  }

  @Test(arguments: Sample.take(3, of: [5, 9, 1, 2, 3, 4, 6, 7, 8])) func tilesFitEverySize(nodes: Int) throws {
    let shaded = try shadedGlyphs()
    for keys in ["p\n}", "p\n}v"] {
      let driver = try driver("nodes=\(nodes)", after: keys)
      for (width, height) in [(79, 22), (80, 30), (110, 32), (120, 36), (160, 44), (200, 50)] {
        let picture = driver.picture(width, height, glyphs: shaded)
        #expect(picture.matches(of: /S(\d) (LEADER|follower|x waits) +t1/).map { Int($0.1) } == Array(1...nodes), "\(picture)")
      }
    }
  }

  @Test func panelsAreShadedOnlyWhereTheyCanBeSeen() throws {
    var dark = try ThemeLibrary { _ in nil }.theme(named: "dark")
    let mono = try ThemeLibrary { _ in nil }.theme(named: "mono")
    #expect(ColorDepth.allCases.filter { GlyphSet.unicode.painted(in: dark, at: $0).isShaded } == [.indexed256, .trueColor])
    #expect(!GlyphSet.ascii.painted(in: dark).isShaded && !GlyphSet.unicode.painted(in: mono).isShaded)
    dark[.text].foreground = ThemeColor(RGB(red: 0, green: 0, blue: 0))
    #expect(!GlyphSet.unicode.painted(in: dark).isShaded)
  }
}

extension LogsReader.Tally {
  fileprivate func covers(_ wanted: LogIndex) -> Bool {
    guard let index, let first = title.firstMatch(of: /\d+/).flatMap({ LogIndex($0.0) }) else { return false }
    return (first...index).contains(wanted)
  }

  /// The label of several indexes leaves out the values in the middle.
  fileprivate func names(_ value: String) -> Bool { label.contains("…") || text.split(whereSeparator: " ,".contains).contains(value[...]) }
}
