import Presentation
import TerminalUI
import TextFormats

/// Encodes the rows that have changed since the previous frame, as runs of equally styled cells.
///
/// A run is the JSON array `[text, columns, colour, background, flags]`. Its text is either ASCII, or one other character that is repeated
/// to fill the columns, so that the page can place every character whose width depends on the font.
struct FrameEncoder {
  private struct Paint: Equatable {
    var color: UInt32
    var background: UInt32
    /// 1 for bold, 2 for underlined and 4 for a character that is two columns wide.
    var flags: UInt8
  }

  private var previous: CellBuffer?
  private var previousAreas: [PointerArea]?
  private var paints: [Style: Paint] = [:]

  /// Returns a JSON array with the element `[row, runs]` for each changed row. Create a new encoder when the appearance changes.
  mutating func changedRows(of buffer: CellBuffer, _ appearance: Appearance) -> String {
    var rows: [String] = []
    for y in 0..<buffer.size.height where previous?.size != buffer.size || previous?.row(y) != buffer.row(y) {
      rows.append("[\(y),\(runs(of: buffer.row(y), appearance))]")
    }
    previous = buffer
    return JSONText.array(rows)
  }

  /// Returns a JSON array with the element `[x, y, width, height, use]` for each area, or `null` if none has changed.
  mutating func changedAreas(_ areas: [PointerArea]) -> String {
    if areas == previousAreas { return "null" }
    previousAreas = areas
    return JSONText.array(areas.map { "[\($0.rect.x),\($0.rect.y),\($0.rect.width),\($0.rect.height),\($0.use.rawValue)]" })
  }

  private mutating func runs(of row: ArraySlice<Cell>, _ appearance: Appearance) -> String {
    var runs: [String] = []
    var rest: ArraySlice<Cell> = row
    while let first: Cell = rest.first {
      var paint: Paint = paint(of: first.style, appearance)
      let cells: ArraySlice<Cell>
      let text: String
      if first.isASCII {
        cells = rest.prefix { $0.isASCII && $0.style == first.style }
        text = String(decoding: cells.map { UInt8(truncatingIfNeeded: $0.scalar?.value ?? 0) }, as: UTF8.self)
      } else {
        cells = first.width == 2 ? rest.prefix(2) : rest.prefix { $0 == first }
        text = String(first.character)
        if first.width == 2 { paint.flags |= 4 }
      }
      runs.append("[\(JSONText.string(text)),\(cells.count),\(paint.color),\(paint.background),\(paint.flags)]")
      rest = rest[cells.endIndex...]
    }
    return JSONText.array(runs)
  }

  private mutating func paint(of style: Style, _ appearance: Appearance) -> Paint {
    if let known: Paint = paints[style] { return known }
    let resolved: ResolvedStyle = appearance.theme.resolve(style, at: .trueColor)
    var color: RGB = resolved.foreground.rgb ?? appearance.ground.foreground
    var background: RGB = resolved.background.rgb ?? appearance.ground.background
    if resolved.attributes.contains(.reverse) { swap(&color, &background) }
    if resolved.attributes.contains(.dim) { color = color.dimmed(towards: background) }
    let flags: UInt8 = (resolved.attributes.contains(.bold) ? 1 : 0) | (resolved.attributes.contains(.underline) ? 2 : 0)
    let paint: Paint = Paint(color: color.value, background: background.value, flags: flags)
    paints[style] = paint
    return paint
  }
}

extension Cell {
  fileprivate var isASCII: Bool { scalar?.isASCII == true }
}

extension ResolvedColor {
  fileprivate var rgb: RGB? { if case .rgb(let color) = self { color } else { nil } }
}

extension RGB {
  /// This colour at 60% opacity on `background`, as in exported pictures.
  fileprivate func dimmed(towards background: RGB) -> RGB {
    func mix(_ own: UInt8, _ other: UInt8) -> UInt8 { UInt8((Int(own) * 3 + Int(other) * 2) / 5) }
    return RGB(red: mix(red, background.red), green: mix(green, background.green), blue: mix(blue, background.blue))
  }
}
