import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("The board holds still") struct SteadyFrameTests {
  @Test(arguments: Sample.take(1, of: [Size(width: 80, height: 24), Size(width: 120, height: 36)])) func everydayKeys(size: Size) throws {
    var scrollCount = 0
    // In these two, a follower learns of a commit whose index has been folded.
    for seed in Seeds.range(usual: 60, sample: 0) + Sample.take(1, of: [735, 744]) {
      let driver = ScreenDriver.opening(nodes: seed % 3 == 0 ? 7 : 5, seed: seed)
      var keys = EverydayKeys(seed: seed)
      var earlier = try LogsReader(driver.application.frame(size: size, glyphs: .unicode))
      let legend = try #require(earlier.legendLine)
      for _ in 0..<50 {
        driver.type(keys.next())
        if driver.application.topOverlayName != nil { driver.press(.escape) }
        let buffer = driver.application.frame(size: size, glyphs: .unicode)
        let now = try LogsReader(buffer)
        var screen: Comment { "seed \(seed)\n\(earlier.rows.map { String($0) }.joined(separator: "\n"))\n\(buffer.picture())" }
        let places = try [now, earlier].map(landmarks)
        try #require(places[0] == places[1], screen)
        try #require(now.rows.last == earlier.rows.last, screen)
        // The legend gives its line to a third tally, and takes the one above.
        try #require([legend, legend - 1].contains(now.legendLine), screen)
        if now.columns[0].index != earlier.columns[0].index {
          scrollCount += 1
          try #require(now.columns[0].index > earlier.columns[0].index, screen)
          try #require(now.columns.allSatisfy { $0.index <= driver.application.run.indexLast }, screen)
        }
        earlier = now
      }
    }
    #expect(scrollCount > 0)
  }

  /// The rows can move, because the results take theirs from the board.
  @Test(arguments: Sample.take(1, of: [Size(width: 80, height: 24), Size(width: 120, height: 36)])) func presenting(size: Size) throws {
    for seed in Seeds.range(usual: 15, sample: 1) {
      let driver = ScreenDriver.opening(nodes: seed % 3 == 0 ? 7 : 5, seed: seed)
      driver.type("v")
      func columnsOfNodes() -> [Range<Int>] {
        _ = driver.picture(size.width, size.height)
        let hits = driver.application.input.hits.filter { $0.owner == .pane(.cluster) }
        return driver.application.run.nodeIDs.flatMap { node in hits.filter { $0.target == .node(node) }.map { $0.rect.x..<$0.rect.maxX } }
      }
      let first = columnsOfNodes()
      try #require(!first.isEmpty)
      var keys = EverydayKeys(seed: seed)
      for _ in 0..<50 {
        driver.type(keys.next())
        if driver.application.topOverlayName != nil { driver.press(.escape) }
        try #require(columnsOfNodes() == first, "seed \(seed)\n\(driver.picture(size.width, size.height))")
      }
    }
  }

  private func landmarks(of reader: LogsReader) throws -> [Point] {
    try reader.nodes.map(\.place) + ["log index", "✓ safe"].map { try #require(reader.place(of: $0)) }
  }

  @Test func aMessageIsHandledWhereItIsDrawn() throws {
    let size = Size(width: 80, height: 24)
    let driver = ScreenDriver.opening()
    driver.type("p\n}")
    let before = try landmarks(of: LogsReader(driver.application.frame(size: size, glyphs: .unicode)))
    driver.press(.tab)
    #expect(try landmarks(of: LogsReader(driver.application.frame(size: size, glyphs: .unicode))) == before)
    #expect(driver.picture(80, 24).contains(/S\d → S1  vote/))
    driver.type("i")
    #expect(driver.words(120, 60).contains("on disk ▸S1"))
    driver.press(.escape)
    driver.type("ddd")
    #expect(!driver.application.run.messagesInFlight.contains { $0.message.kind == .fastVote })
  }

  @Test(arguments: [
    ("classic", "classic Raft"), ("fast", "Fast Raft"), ("recommended", "recommended"), ("tuned", "Fast Raft +tuned"),
    ("recommended direct off", "recommended -direct"),
  ])
  func theStatusLineNamesTheMode(words: String, name: String) throws {
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster " + words, rules: .current)).run))
    driver.type("|\n")
    let status = driver.picture(80, 24).prefix { $0 != "\n" }
    #expect(status.contains("  \(name)  "))
    #expect(status.contains("✓ safe"))
  }
}
