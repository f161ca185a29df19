import ClusterView
import Raft
import TerminalUI

/// Draws the columns that ``LogColumns`` has fitted.
struct LogGrid {
  let columns: [LogColumns.Column]
  /// Where each column starts, counted from the left end of a row.
  private(set) var offsets: [Int] = []
  /// The offset after the last column.
  private(set) var end: Int
  /// Whether the entries that the last event wrote light up.
  var isFlashing: Bool = false

  init(_ columns: [LogColumns.Column], startingAt start: Int) {
    self.columns = columns
    end = start - 1
    for column in columns {
      offsets.append(end + 1)
      end += 1 + column.width
    }
  }

  /// Draws the log of the node at `position`.
  func drawLog(
    at position: Int, of view: ClusterView, highlights: Set<Highlight>, colouring: LogColouring, in row: Rect,
    on canvas: inout PictureCanvas
  ) {
    let node = view.nodes[position]
    drawSnapshot(at: position, of: view, highlights: highlights, in: row, on: &canvas)
    for (column, x) in zip(columns, offsets) {
      let block = column.blocks[position]
      let index = view.columns[column.position].index
      let place = row.columns(x, count: column.width)
      canvas.hit(place, .cell(node.id, index))
      if block.cell.state == .compacted { continue }
      var text = block.text(width: column.width, isRunning: node.isRunning, coloursByTerm: colouring.showsTerm(of: block.cell))
      if isFlashing && block.cell.isNew { text = text.restyled { _ in Style(.title, [.bold, .reverse]) } }
      if node.hasGap(at: column.position) { text = StyledText("gap", .warning) }
      canvas.buffer.write(text, row: 0, aligned: .center, in: place)
      if !highlights.isEmpty, highlights.contains(.cell(node.id, index)) {
        canvas.point(at: place.x..<place.maxX, in: canvas.bounds.row(row.y))
      }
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
    canvas.buffer.write(StyledText(text, style), row: 0, aligned: .center, in: block)
    let isPointedAt = indexes.contains { highlights.contains(.cell(node.id, $0)) }
    if isPointedAt { canvas.point(at: block.x..<block.maxX, in: canvas.bounds.row(area.y)) }
  }
}

extension NodeView {
  /// Whether the node has nothing in this column, but a self-approved entry in a later one.
  fileprivate func hasGap(at position: Int) -> Bool {
    let cell = cells[position]
    return cell.state == .empty && cell.isKnown && !cell.isViolation && cells[position...].contains { $0.hasEntry }
  }
}
