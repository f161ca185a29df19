import TerminalUI
import TextFormats

/// The SVG elements of one screen. Backgrounds are separate so that they can all be painted first.
struct SVGFrame {
  private(set) var backgrounds: [String] = []
  private(set) var foregrounds: [String] = []

  /// Adjacent terminal cells that become one SVG element: either words separated by single spaces, or a repeated shape.
  private struct Span {
    var column: Int
    var width: Int
    var text: String
    var shape: SVGGlyph?
    var color: RGB
    var attributes: Attributes
  }

  private static let baseline: Int = 13

  init(_ buffer: CellBuffer, theme: Theme, ground: SVGExport.DefaultColors) {
    for row in 0..<buffer.size.height {
      var fills: [(column: Int, width: Int, color: RGB)] = []
      var spans: [Span] = []
      for (column, cell) in buffer.row(row).enumerated() where !cell.isContinuation {
        let style: ResolvedStyle = theme.resolve(cell.style, at: .trueColor)
        var color: RGB = style.foreground.trueColor ?? ground.foreground
        var fill: RGB? = style.background.trueColor
        if style.attributes.contains(.reverse) { (color, fill) = (fill ?? ground.background, color) }
        let width = Int(cell.width)
        if let last = fills.last, last.color == fill, last.column + last.width == column {
          fills[fills.count - 1].width += width
        } else if let fill {
          fills.append((column, width, fill))
        }
        guard cell.character != " " || style.attributes.contains(.underline) else { continue }
        let span = Span(
          column: column, width: width, text: String(cell.character), shape: SVGGlyph(cell.character), color: color,
          attributes: style.attributes)
        Self.append(span, to: &spans)
      }
      let y: Int = row * SVGGlyph.cellHeight
      // Crisp edges prevent seams between neighbouring rectangles at any scale.
      backgrounds += fills.map { fill in
        "<rect x=\"\(fill.column * SVGGlyph.cellWidth)\" y=\"\(y)\" width=\"\(fill.width * SVGGlyph.cellWidth)\""
          + " height=\"\(SVGGlyph.cellHeight)\" shape-rendering=\"crispEdges\" fill=\"\(fill.color.svgColor)\"/>"
      }
      foregrounds += spans.map { Self.element($0, y: y) }
    }
  }

  private static func append(_ span: Span, to spans: inout [Span]) {
    if let last = spans.last, last.shape == span.shape, last.color == span.color, last.attributes == span.attributes {
      let gap: Int = span.column - last.column - last.width
      if gap == 0 || (gap == 1 && span.shape == nil && !span.attributes.contains(.underline)) {
        spans[spans.count - 1].text += String(repeating: " ", count: gap) + span.text
        spans[spans.count - 1].width += gap + span.width
        return
      }
    }
    spans.append(span)
  }

  private static func element(_ span: Span, y: Int) -> String {
    let x: Int = span.column * SVGGlyph.cellWidth
    var attributes: String = span.attributes.contains(.dim) ? " opacity=\"0.6\"" : ""
    if let shape = span.shape {
      return "<path \(shape.attributes(count: span.width, x: x, y: y, color: span.color.svgColor))\(attributes)/>"
    }
    if span.attributes.contains(.bold) { attributes += " font-weight=\"bold\"" }
    if span.attributes.contains(.underline) { attributes += " text-decoration=\"underline\" xml:space=\"preserve\"" }
    // Set the text length explicitly, so that the columns stay aligned in any font.
    return "<text x=\"\(x)\" y=\"\(y + baseline)\" textLength=\"\(span.width * SVGGlyph.cellWidth)\" lengthAdjust=\"spacingAndGlyphs\""
      + " fill=\"\(span.color.svgColor)\"\(attributes)>\(MarkupText.escaped(span.text))</text>"
  }
}
