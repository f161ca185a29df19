import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

/// The log matrix in one frame.
struct MatrixDrawing {
  let rect: Rect
  let scene: Scene
  @Boxed var view: ClusterView
  let layout: ScreenLayout

  private var fieldsWidth: Int { MatrixColumns.fieldsWidth(layout.kind) }
  private var fields: NodeFields {
    NodeFields(view: view, kind: layout.kind, glyphs: scene.glyphs)
  }
  private var isRoomy: Bool { layout.kind == .medium || layout.kind == .wide }
  /// Whether each node has a second line, for how it is replicated to and how far it has applied.
  private var isTall: Bool { isRoomy && layout.rowStep > 1 }
  private var glyphs: GlyphSet { scene.glyphs }

  func draw(on canvas: inout Canvas) {
    guard rect.width > fieldsWidth, rect.height > 1 else { return }
    canvas.hit(rect, .pane(.matrix))
    let columns = MatrixColumns(view, gap: layout.cellGaps, room: rect.width - fieldsWidth, glyphs)
    drawHeader(columns, on: &canvas)
    let firstRow = isRoomy && !isTall ? 2 : 1
    if isRoomy && !isTall { drawAppliedMark(columns, on: &canvas) }
    let room = (rect.height - firstRow + layout.rowStep - 1) / layout.rowStep
    let position = view.rows.firstIndex { $0.id == scene.selectedNode } ?? 0
    let offset = max(0, min(position - room + 1, view.rows.count - room))
    for (line, row) in view.rows.dropFirst(max(offset, 0)).prefix(room).enumerated() {
      let top = firstRow + line * layout.rowStep
      drawRow(row, at: top, columns, on: &canvas)
      if isTall { drawSecondLine(row, at: top + 1, columns, on: &canvas) }
    }
  }

  private func drawHeader(_ columns: MatrixColumns, on canvas: inout Canvas) {
    let isFocused = scene.isFocused
    canvas.write(StyledText(fields.header, isFocused ? .heading : .dim, isFocused ? .bold : []), row: 0, in: rect)
    canvas.write(StyledText("│", .border), row: 0, column: fieldsWidth - 2, in: rect)
    guard let indexes = view.indexes else { return }
    let selected = view.rows.first { $0.id == scene.selectedNode }
    let undecided = view.tallies.first?.index
    let barrier = view.members.barrier
    // Numbers go on to the right of the last entry, where the next ones are going to stand.
    var (index, position, column) = (indexes.lowerBound + LogIndex(columns.skipped), 0, fieldsWidth)
    while column + columns.cellWidth(at: position) <= rect.width {
      let isApplied = index <= (selected?.applied ?? 0)
      let isHot = index == undecided || index == barrier
      let number = "\(index)\(index == barrier ? "B" : "")".padded(
        toColumns: columns.cellWidth(at: position) - columns.gap, .center)
      let style = Style(isHot ? .heading : isApplied ? .applied : .dim, isHot ? .bold : [])
      canvas.write(StyledText(number, style.role, style.attributes), row: 0, column: column + inset(columns), in: rect)
      column += columns.cellWidth(at: position)
      (index, position) = (index + 1, position + 1)
    }
  }

  /// A thin mark under the header shows how far the selected node has applied.
  private func drawAppliedMark(_ columns: MatrixColumns, on canvas: inout Canvas) {
    guard let selected = view.rows.first(where: { $0.id == scene.selectedNode }) else { return }
    canvas.write(StyledText("│", .border), row: 1, column: fieldsWidth - 2, in: rect)
    canvas.write(StyledText("  applied by \(nodeName(selected.id)): \(selected.applied)", .applied), row: 1, in: rect)
    drawReach(of: selected, at: 1, columns, on: &canvas)
  }

  /// Marks the indexes that a node has applied.
  private func drawReach(of row: NodeRow, at line: Int, _ columns: MatrixColumns, on canvas: inout Canvas) {
    guard let indexes = view.indexes else { return }
    for (position, index) in indexes.dropFirst(columns.skipped).enumerated() where index <= row.applied {
      let mark = String(repeating: glyphs.reach, count: columns.cellWidth(at: position) - columns.gap)
      canvas.write(StyledText(mark, .applied), row: line, column: fieldsWidth + columns.start(of: position), in: rect)
    }
  }

  /// How the leader replicates to a node, and how far it has applied.
  private func drawSecondLine(_ row: NodeRow, at line: Int, _ columns: MatrixColumns, on canvas: inout Canvas) {
    guard line < rect.height else { return }
    canvas.write(fields.secondLine(of: row).cut(toColumns: fieldsWidth - 3, glyphs), row: line, in: rect)
    canvas.write(StyledText("│", .border), row: line, column: fieldsWidth - 2, in: rect)
    drawReach(of: row, at: line, columns, on: &canvas)
  }

  /// The columns between the edge of a tile and its text.
  private func inset(_ columns: MatrixColumns) -> Int { layout.kind == .stage ? columns.gap / 2 : 0 }

  /// On a stage an entry is a block of its colour, which is seen from further away than any letter.
  private func drawTile(_ style: Style, in tile: Rect, on canvas: inout Canvas) {
    canvas.buffer.restyle(tile.row(0)) {
      $0 = Style(style.role, $0.attributes.union(style.attributes.subtracting(.underline)).union(.reverse))
    }
    if glyphs.hasHalfBlocks { canvas.write(StyledText(String(repeating: "▀", count: tile.width), style.role), row: 1, in: tile) }
  }

  private func drawRow(_ row: NodeRow, at line: Int, _ columns: MatrixColumns, on canvas: inout Canvas) {
    let isSelected = row.id == scene.selectedNode
    canvas.hit(rect.row(line), .node(row.id))
    canvas.write(fields.text(of: row, isSelected: isSelected), row: line, in: rect)
    canvas.write(StyledText("│", .border), row: line, column: fieldsWidth - 2, in: rect)
    for (position, cell) in row.cells.dropFirst(columns.skipped).enumerated() {
      let column = fieldsWidth + columns.start(of: position)
      let text = MatrixText(valueWidth: columns.valueWidth(at: position), glyphs: glyphs)
        .text(of: cell, isDown: !row.isAlive)
      canvas.write(text, row: line, column: column + inset(columns), in: rect)
      if layout.kind == .stage, row.isAlive, case .entry = cell, let style = text.spans.first?.style {
        drawTile(style, in: rect.rows(line, count: layout.rowStep).columns(column, count: columns.cellWidth(at: position) - 1), on: &canvas)
      }
      if let first = view.indexes?.lowerBound {
        let area = rect.row(line).columns(column, count: columns.cellWidth(at: position))
        canvas.hit(area, .cell(row.id, first + LogIndex(columns.skipped + position)))
      }
    }
    if isSelected && scene.isFocused { canvas.buffer.select(rect.row(line).columns(1, count: 2)) }
  }
}
