import ClusterView
import Raft
import TerminalUI

/// Draws the columns that ``LogColumns`` has fitted, for the pane and the stage.
struct LogGrid {
  let columns: [LogColumns.Column]
  /// Where each column starts, counted from the left end of a row.
  private(set) var offsets: [Int] = []
  /// The offset after the last column.
  private(set) var end: Int

  init(_ columns: [LogColumns.Column], startingAt start: Int) {
    self.columns = columns
    end = start - 1
    for column in columns {
      offsets.append(end + 1)
      end += 1 + column.width
    }
  }

  /// Draws the log of the node at `position`.
  ///
  /// - Parameter area: The rows that the blocks fill. Their text is in the middle one.
  func drawLog(
    at position: Int, of view: ClusterView, highlights: Set<Highlight>, colouring: LogColouring, in area: Rect,
    on canvas: inout PictureCanvas
  ) {
    let node = view.nodes[position]
    let row = area.row(area.height / 2)
    drawSnapshot(at: position, of: view, highlights: highlights, in: area, on: &canvas)
    for (column, x) in zip(columns, offsets) {
      let block = column.blocks[position]
      let index = view.columns[column.position].index
      let place = area.columns(x, count: column.width)
      canvas.hit(place, .cell(node.id, index))
      if block.cell.state == .compacted { continue }
      let text = block.text(width: column.width, isRunning: node.isRunning, coloursByTerm: colouring.showsTerm(of: block.cell))
      if area.height > 1, var style = text.spans.first?.style {
        style.attributes.remove(.underline)
        canvas.buffer.fill(place, style)
      }
      canvas.buffer.write(text, row: area.height / 2, in: place)
      if !highlights.isEmpty, highlights.contains(.cell(node.id, index)) { canvas.point(at: x..<x + column.width, in: row) }
    }
  }

  /// Draws the indexes that a node has compacted as one block.
  private func drawSnapshot(
    at position: Int, of view: ClusterView, highlights: Set<Highlight>, in area: Rect, on canvas: inout PictureCanvas
  ) {
    let node = view.nodes[position]
    let covered = columns.prefix { $0.blocks[position].cell.state == .compacted }
    let indexes = covered.map { view.columns[$0.position].index }
    guard let last = indexes.last, let x = offsets.first else { return }
    let width = covered.reduce(-1) { $0 + $1.width + 1 }
    let block = area.columns(x, count: width)
    var forms = ["snapshot", "snap", "sn."]
    // The snapshot may go on beyond the indexes that are shown.
    let hasEnd = covered.count < columns.count || last == view.lastIndex
    if hasEnd { forms = ["snapshot up to index \(last)", "snapshot to \(last)"] + forms }
    let text = forms.first { $0.count <= block.width } ?? ""
    let style = node.isRunning ? Style(.dim, .reverse) : Style(.crashed)
    canvas.buffer.fill(block, style)
    canvas.buffer.write(StyledText(text, style), row: block.height / 2, aligned: .center, in: block)
    let isPointedAt = indexes.contains { highlights.contains(.cell(node.id, $0)) }
    if isPointedAt { canvas.point(at: x..<x + width, in: area.row(area.height / 2)) }
  }
}
