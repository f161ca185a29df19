import Pictures
import Raft
import TerminalUI

/// Draws any dialog in cells.
struct CellRenderer {
  /// What the corners and the padding take from the bottom of the frame.
  private static let noteMargin: Int = 6

  let layout: DialogLayout
  /// False for a view whose keys go elsewhere.
  let isFocused: Bool

  private var content: DialogContent { layout.content }

  func render(on canvas: inout Canvas, _ context: RenderContext) {
    if let logs = layout.logs {
      let drawing = BoardDrawing(view: context.cluster, contents: .logs)
      canvas.cover(logs)
      canvas.paint { drawing.draw(in: logs, on: &$0) }
    }
    if let chosen = content.chosenNodes { takeOverNodes(marking: chosen, on: &canvas) }
    if layout.isPrompt {
      canvas.buffer.fill(layout.footer)
      canvas.hit(layout.box, .nothing)
      if !layout.body.isEmpty { canvas.cover(layout.body) }
    } else {
      drawFrame(on: &canvas)
    }
    draw(content.header[...], in: layout.header, on: &canvas)
    if content.scrolling == .list { drawList(on: &canvas) } else { drawText(on: &canvas) }
    draw(content.footer[...], in: layout.footer, on: &canvas)
  }

  private func drawFrame(on canvas: inout Canvas) {
    let box = layout.box
    canvas.cover(box)
    canvas.hit(box, .nothing)
    var hints = isFocused ? layout.frameHints : []
    // The way out comes last, and is the last to be left out.
    while hints.count > 1 && canvas.hintText(hints).columns > box.width - Self.noteMargin { hints.removeFirst() }
    let note = content.frameNote ?? canvas.hintText(hints)
    let panel = Panel(StyledText(content.title, .title, .bold), note: StyledText(note, .dim), isFocused: isFocused)
    let inside = panel.draw(in: box, glyphs: canvas.glyphs, on: &canvas.buffer)
    if let tabs = layout.frameTabs {
      let width: Int = tabs.text.columns
      draw([tabs], in: box.row(0).columns(box.width - DialogPlacement.frame.width / 2 - width, count: width), on: &canvas)
    }
    if layout.shape == .copyable { canvas.buffer.fill(layout.body) }
    let start = Point(x: inside.maxX - 1 - canvas.glyphs.show(note).columns, y: box.maxY - 1)
    if content.frameNote == nil && start.x > inside.x { canvas.hitHints(hints, separator: ", ", at: start) }
  }

  private func drawList(on canvas: inout Canvas) {
    let lines = content.body
    let list = ScrollingList(count: lines.count, cursor: layout.cursor) { lines[$0].text }
    let visible = list.draw(in: layout.body, glyphs: canvas.glyphs, on: &canvas.buffer)
    for (row, position) in visible.enumerated() { canvas.hit(layout.body.row(row), .choice(position)) }
  }

  private func drawText(on canvas: inout Canvas) {
    let rest = content.body.dropFirst(layout.cursor.offset)
    draw(rest, in: layout.body, on: &canvas)
    if layout.shape == .copyable {
      guard rest.count > layout.body.height else { return }
      let more = StyledText(" \(canvas.glyphs.arrowDown) more ", .borderFocused, .bold)
      canvas.write(more, row: layout.body.maxY, column: 2, in: canvas.bounds)
    } else if content.scrolling != .unmarked {
      canvas.drawMore(first: layout.cursor.offset, count: content.body.count, beside: layout.body)
    }
  }

  private func draw(_ lines: ArraySlice<DialogLine>, in area: Rect, on canvas: inout Canvas) {
    for (position, line) in lines.prefix(area.height).enumerated() {
      let row = area.row(position).columns(line.margin)
      switch line.kind {
      case .hints(let hints): canvas.writeHints(hints, row: 0, in: row)
      case .input(let editor, let suggestion):
        editor.draw(prompt: line.text.plain, suggestion: suggestion, in: row, glyphs: canvas.glyphs, on: &canvas.buffer)
      default: canvas.write(line.text, row: 0, in: row)
      }
      if let target = line.target { canvas.hit(row, target) }
      for link in line.links {
        let place = row.columns(link.column, count: link.width)
        if let target = link.target { canvas.hit(place, target) }
        if link.isSelected { canvas.buffer.select(place) }
      }
    }
  }

  /// Makes the nodes that the panes have drawn clickable through the dialog, and marks the chosen ones.
  private func takeOverNodes(marking chosen: [NodeID], on canvas: inout Canvas) {
    canvas.hosted.markedNodes += chosen
    for area in canvas.hits {
      guard case .node(let node) = area.target else { continue }
      canvas.hit(area.rect, area.target)
      guard chosen.contains(node) else { continue }
      canvas.buffer.restyle(area.rect) { $0 = NodeEditor.chosenStyle }
    }
  }
}
