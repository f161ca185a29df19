import ClusterView
import Raft
import TerminalUI
import Testing

@testable import Pictures

@Suite("The board fits its room") struct BoardLayoutTests {
  @Test("every node is named in a place of its own", arguments: 1...9) func nodes(count: Int) throws {
    let view = ClusterView.cluster(nodeCount: NodeID(count))
    for size in [Size(width: 80, height: 14), Size(width: 120, height: 24), Size(width: 200, height: 40)] {
      var canvas = PictureCanvas(size: size, glyphs: .unicode)
      BoardDrawing(view: view).draw(in: canvas.bounds, on: &canvas)
      var rows: Set<Int> = []
      for node in view.nodes {
        let place = try #require(canvas.places.first { $0.element == .node(node.id) })
        #expect(canvas.buffer.part(place.rect).picture().contains(node.name))
        rows.insert(place.rect.y)
      }
      #expect(rows.count == count)
    }
  }

  @Test("the rows of the logs keep the selected node, and stay above the footer") func logRows() {
    let view = ClusterView.partitioned
    for height in 4...40 {
      let rows = NodeRows(
        view, in: Rect(x: 0, y: 0, width: 80, height: height), NodeRows.Limits(headerMax: 3, footerMin: 2, stepMax: 10), selected: 5)
      let lines = rows.lines + rows.walls
      #expect(rows.ids.last == 5)
      #expect(Set(lines).count == lines.count)
      #expect(lines.allSatisfy { (rows.header.maxY..<rows.footer.y).contains($0) })
    }
  }

  @Test("the pictures of a race fill its height", arguments: [false, true]) func race(prefersLogs: Bool) {
    for height in 18...60 {
      let layout = RaceLayout(
        in: Rect(x: 0, y: 0, width: 120, height: height), nodeCount: 5, prefersLogs: prefersLogs,
        resultsHeight: false ? RaceLayout.summaryHeight : nil)
      let rects = [layout.boards, layout.logs, layout.results].filter { !$0.isEmpty }
      #expect(rects.map(\.y) + [height] == [0] + rects.map(\.maxY))
      #expect(!(prefersLogs ? layout.logs : layout.boards).isEmpty)
    }
  }
}
