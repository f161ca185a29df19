import ClusterView
import TerminalUI

/// Formats the details of the selected node and message.
package struct InspectorDrawing {
  /// The indent of a wrapped paragraph's later rows.
  package static let indent: Int = 2

  let view: InspectorView

  package init(view: InspectorView) { self.view = view }

  package var paragraphs: [StyledText] {
    var texts: [StyledText] = []
    for section in view.sections {
      if !texts.isEmpty { texts.append(StyledText()) }
      let subtitle = StyledText(section.subtitle.isEmpty ? "" : "  " + section.subtitle)
      texts.append(StyledText(section.title, .heading, .bold) + subtitle)
      texts += section.rows.map(Self.text)
    }
    return texts
  }

  /// Returns the inspector's text, wrapped to `width` and limited to `limit` lines.
  package func lines(width: Int, limit: Int = .max, _ glyphs: GlyphSet) -> [StyledText] {
    var lines: [StyledText] = []
    for text in paragraphs where lines.count < limit {
      lines += glyphs.show(text).wrapped(toColumns: max(width, 1), hangingIndent: Self.indent)
    }
    return Array(lines.prefix(limit))
  }

  /// Draws the inspector as a side panel, truncated to fit.
  package func drawPane(in rect: Rect, on canvas: inout PictureCanvas) {
    let room: Rect = Panel("Inspector").draw(in: rect, glyphs: canvas.glyphs, on: &canvas.buffer)
    for (row, line) in lines(width: room.width, limit: room.height, canvas.glyphs).enumerated() { canvas.write(line, row: row, in: room) }
  }

  private static func text(of row: InspectorView.Row) -> StyledText {
    switch row {
    case .field(let name, let value): StyledText(name + "  ", .dim) + StyledText(value)
    case .remark(let text, let tone): StyledText(text, tone.role)
    }
  }
}
