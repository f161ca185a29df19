import ClusterView
import ClusterViewBuilder
import Raft
import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

@Suite("Messages move as tokens") struct TokenTests {
  /// The rows on which a proposal's token is drawn.
  private func tokenRows(_ buffer: CellBuffer) -> [Int] {
    (0..<buffer.size.height).filter { y in
      buffer.row(y).contains { $0.character == "x" && $0.style == Style(.selfApproved, [.bold, .reverse]) }
    }
  }

  @Test("a broadcast spreads from its sender's row to the outermost rows", arguments: [GlyphSet.unicode, .ascii])
  func broadcast(glyphs: GlyphSet) throws {
    let size = Size(width: 120, height: 36)
    let driver = ScreenDriver.opening()
    driver.application.isAnimationEnabled = true
    driver.type("3p\n")
    let nodes = BoardReader(driver.application.frame(size: size, glyphs: .unicode)).nodes.map(\.y)
    var frames: [[Int]] = []
    driver.type("}")
    driver.wait(1000) { _ in frames.append(tokenRows(driver.application.frame(size: size, glyphs: glyphs))) }
    let tops = frames.compactMap(\.first)
    let bottoms = frames.compactMap(\.last)
    #expect(tops == tops.sorted(by: >))
    #expect(bottoms == bottoms.sorted())
    #expect([tops.last, tops.first, bottoms.last] == [nodes[0], nodes[2], nodes[4]])
  }

  @Test("without motion there are no tokens") func still() {
    let driver = ScreenDriver.opening()
    driver.type("p\n ")
    var frameCount = 0
    driver.wait(3000) { _ in
      frameCount += 1
      #expect(tokenRows(driver.application.frame(size: Size(width: 80, height: 24), glyphs: .unicode)).isEmpty)
    }
    #expect(frameCount > 0)
  }

  @Test("on the stage's ring, several messages on one link share a token") func merging() throws {
    let driver = ScreenDriver.opening()
    driver.type("p\np\np\n")
    let tokens = driver.application.run.clusterView().tokens
    // The link to the leader also carries the proposer's three votes.
    #expect(tokens.map { $0.message.content.word + $0.countText } == ["x and 5 more", "x and 2 more", "x and 2 more", "x and 2 more"])
  }
}
