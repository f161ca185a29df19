import ClusterView
import Raft
import RaftSession
import RaftSimulation
import TerminalUI

/// Shows each node's key-value store, its applied index and its latest read.
struct StoresPane: Component, Hashable {
  static let place: String = "the stores"
  static let observedAspects: RenderContext.Aspects = []
  static let allKeyHints: [KeyHintSpec] = []

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? { nil }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    Panel(StyledText("Stores", .title, .bold)).draw(in: rect, glyphs: canvas.glyphs, on: &canvas.buffer)
    guard let cluster = context.source.run?.cluster else { return }
    let rows = NodeRows(context.cluster.nodes, in: rect.inset())
    rows.drawNames(highlights: context.ui.highlights, on: &canvas)

    let lastHiddenEvent = context.ui.stage?.lastHiddenReadEvent ?? 0
    let table = StoresTable(cluster, hidingAnswersUpTo: lastHiddenEvent, width: rows.contentWidth, glyphs: canvas.glyphs)
    var x = rows.nameWidth
    for column in table.columns {
      canvas.write(StyledText(column.title, .dim), row: 0, column: x, in: rows.header)
      for (cell, row) in zip(column.cells, rows.rects) { canvas.write(cell, row: 0, column: x, in: row) }
      x += column.width + table.gap
    }
    canvas.writeLegend(rows.notes + table.notes, below: rect)
  }
}
