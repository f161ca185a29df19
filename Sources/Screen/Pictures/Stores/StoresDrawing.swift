import ClusterView
import TerminalUI

/// Draws each node's key-value store, its applied index and its latest read.
package struct StoresDrawing {
  private let nodes: [NodeView]
  private let stores: StoresView
  private let lastHiddenReadEvent: Int
  private let highlights: Set<Highlight>

  package init(nodes: [NodeView], stores: StoresView, stage: StageLook?, highlights: Set<Highlight>) {
    self.nodes = nodes
    self.stores = stores
    lastHiddenReadEvent = stage?.lastHiddenReadEvent ?? 0
    self.highlights = highlights
  }

  package func drawPane(in rect: Rect, on canvas: inout PictureCanvas) {
    Panel(StyledText("Stores", .title, .bold)).draw(in: rect, glyphs: canvas.glyphs, on: &canvas.buffer)
    let rows = NodeRows(nodes, in: rect.inset())
    rows.drawNames(highlights: highlights, on: &canvas)
    let table = StoresTable(stores, hidingAnswersUpTo: lastHiddenReadEvent, width: rows.contentWidth, glyphs: canvas.glyphs)
    var x = rows.nameWidth
    for column in table.columns {
      canvas.write(StyledText(column.title, .dim), row: 0, column: x, in: rows.header)
      for (cell, row) in zip(column.cells, rows.rects) { canvas.write(cell, row: 0, column: x, in: row) }
      x += column.width + table.gap
    }
    canvas.writeLegend(rows.notes + table.notes, below: rect)
  }
}
