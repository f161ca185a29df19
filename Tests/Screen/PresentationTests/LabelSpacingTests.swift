import Raft
import RaftSession
import RaftSimulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("The labels in the picture of the cluster keep apart") struct LabelSpacingTests {
  private static let sizes = [Size(width: 80, height: 24), Size(width: 120, height: 36), Size(width: 180, height: 50)]

  /// The rows of the cluster pane, inside its frame.
  private func rows(of buffer: CellBuffer) -> [[Cell]] {
    let all = (0..<buffer.size.height).map { Array(buffer.row($0)) }
    let top = all.firstIndex { String($0.map(\.character)).hasPrefix("╭─ Cluster") } ?? 0
    let right = all[top].firstIndex { $0.character == "╮" } ?? 1
    return all[(top + 1)...].prefix { $0[0].character == "│" }.map { Array($0[1..<right]) }
  }

  /// A token or a client is a block of reversed cells, and a delivered message is dim text with one or two arrows.
  private func problem(in row: [Cell]) -> String? {
    let text = String(row.map(\.character))
    func isBlank(_ x: Int) -> Bool {
      guard row.indices.contains(x) else { return true }
      let hasBackground = row[x].style.attributes.contains(.reverse) || row[x].style.surface != nil
      let isWall = row[x].style.role == .linkCut && "┃━".contains(row[x].character)
      return isWall || (row[x].character == " " && !hasBackground)
    }
    var start = 0
    while start < row.count {
      let end = row[start...].firstIndex { $0.style != row[start].style } ?? row.count
      let words = String(row[start..<end].map(\.character))
      let arrowCount = words.count(where: "←↑→↓↖↗↘↙".contains)
      let isBlock = row[start].style.attributes.contains(.reverse) && (arrowCount > 0 || words.contains("client"))
      let isDots = words.contains("•")
      if (isBlock || isDots) && !(isBlank(start - 1) && isBlank(end)) { return "‘\(words)’ touches something in ‘\(text)’" }
      if isBlock && arrowCount > 2 { return "two tokens touch in ‘\(text)’" }
      start = end
    }
    return text.contains(/[^ ┃━]·|·[^ ┃━]/) ? "a dot touches something in ‘\(text)’" : nil
  }

  @Test func onRandomRuns() throws {
    var arrowCount = 0
    for seed in Seeds.range(usual: 90, sample: 9) {
      let nodeCount = [5, 3, 5, 7, 9][Int(seed % 5)]
      let settings = try ScenarioSettings.parse(
        "cluster nodes=\(nodeCount) seed=\(seed) " + ["direct", "fast", "classic", "fast"][Int(seed % 4)])
      var run = Run(settings: settings)
      for line in ["campaign 1", "settle", "propose 2 x"] { _ = try run.perform(line: line) }
      var inputs = RandomInputs(seed: seed)
      for _ in 0..<8 {
        for _ in 0..<5 { run.apply(inputs.next(run.cluster)) }
        var screen = ClusterScreen(run: run)
        let buffer = screen.frame(size: Self.sizes[Int(seed % 3)], glyphs: .unicode)
        let rows = rows(of: buffer)
        #expect(rows.compactMap(problem) == [], "seed \(seed), event \(run.cursor)\n\(buffer.picture())")
        arrowCount += rows.joined().count { "←↑→↓↖↗↘↙".contains($0.character) }
      }
    }
    #expect(arrowCount > 100)
  }

  @Test func aDirectCommitOnTheSmallestScreen() {
    let driver = ScreenDriver.opening()
    driver.command("direct")
    driver.type("p\n")
    for _ in 0..<12 {
      let buffer = driver.application.frame(size: Self.sizes[0], glyphs: .unicode)
      #expect(rows(of: buffer).count >= 8)
      #expect(rows(of: buffer).compactMap(problem) == [], "\(buffer.picture())")
      driver.type("l")
    }
  }

  @Test func theRestingWaveHasNoTrails() {
    let driver = ScreenDriver.opening()
    let text = String(rows(of: driver.application.frame(size: Self.sizes[0], glyphs: .unicode)).joined().map(\.character))
    #expect(text.ranges(of: "append").count == 4)
    #expect(!text.contains("·"))
  }
}
