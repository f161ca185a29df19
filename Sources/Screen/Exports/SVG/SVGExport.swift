import TerminalUI
import TextFormats

/// Exports screen contents as SVG 1.1.
package enum SVGExport {
  /// The text and background colours to use where a theme relies on the terminal's defaults.
  package struct DefaultColors: Hashable, Sendable {
    package var foreground: RGB
    package var background: RGB

    package init(foreground: RGB, background: RGB) {
      self.foreground = foreground
      self.background = background
    }

    package static let dark: DefaultColors = DefaultColors(
      foreground: RGB(red: 0xD4, green: 0xD8, blue: 0xDC), background: RGB(red: 0x10, green: 0x14, blue: 0x18))
    package static let light: DefaultColors = DefaultColors(
      foreground: RGB(red: 0x20, green: 0x24, blue: 0x28), background: RGB(red: 0xFF, green: 0xFF, blue: 0xFF))
  }

  package static func text(of buffer: CellBuffer, theme: Theme, ground: DefaultColors, title: String) -> String {
    let frame = SVGFrame(buffer, theme: theme, ground: ground)
    return document(frame.backgrounds + frame.foregrounds, cells: buffer.size, ground: ground, title: title)
  }

  static func document(_ elements: [String], cells: Size, ground: DefaultColors, title: String) -> String {
    document(
      elements, width: cells.width * SVGGlyph.cellWidth, height: cells.height * SVGGlyph.cellHeight, fontSize: "13.29", ground: ground,
      title: title)
  }

  static func document(_ elements: [String], width: Int, height: Int, fontSize: String, ground: DefaultColors, title: String) -> String {
    let head: [String] = [
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"\(width)\" height=\"\(height)\" viewBox=\"0 0 \(width) \(height)\">",
      "<title>\(MarkupText.escaped(title))</title>",
      "<rect width=\"100%\" height=\"100%\" fill=\"\(ground.background.svgColor)\"/>",
      "<g font-family=\"'DejaVu Sans Mono', Menlo, Consolas, 'Liberation Mono', monospace\" font-size=\"\(fontSize)\" fill=\"none\">",
    ]
    return (head + elements + ["</g>", "</svg>\n"]).joined(separator: "\n")
  }
}

extension RGB {
  var svgColor: String { "#" + String(value | 0x100_0000, radix: 16).dropFirst() }
}

extension ResolvedColor {
  var trueColor: RGB? { if case .rgb(let color) = self { color } else { nil } }
}
