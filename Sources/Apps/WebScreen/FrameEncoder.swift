import Presentation
import TerminalUI
import TextFormats

/// Encodes the rows that have changed since the previous frame, as runs of equally styled cells.
///
/// A run is the JSON array `[text, columns, colour, background, flags]`. Its text is either ASCII, or one other character that is repeated
/// to fill the columns, so that the page can place every character whose width depends on the font.
///
/// It writes bytes, because joining strings took a third of each frame in a browser.
struct FrameEncoder {
  private struct Paint {
    /// The JSON text `,colour,background,`.
    var colors: [UInt8]
    /// 1 for bold, 2 for underlined and 4 for a character that is two columns wide.
    var flags: Int
  }

  var card = CardEncoder()
  var timeline = TimelineEncoder()
  var hosted = HostedPartsEncoder()
  private var previous: CellBuffer?
  private var previousAreas: [PointerArea]?
  private var paints: [Style: Paint] = [:]

  /// Returns a JSON array with the element `[row, runs]` for each changed row. Create a new encoder when the appearance changes.
  mutating func changedRows(of buffer: CellBuffer, _ appearance: Appearance) -> String {
    var json: [UInt8] = []
    for y in 0..<buffer.size.height where previous?.size != buffer.size || previous?.row(y) != buffer.row(y) {
      json.append(ascii: json.isEmpty ? "[[" : ",[")
      json.append(number: y)
      json.append(ascii: ",[")
      appendRuns(of: buffer.row(y), appearance, to: &json)
      json.append(ascii: "]]")
    }
    previous = buffer
    return json.closingArray()
  }

  /// Returns a JSON array with the element `[x, y, width, height, use]` for each area, or `null` if none has changed.
  mutating func changedAreas(_ areas: [PointerArea]) -> String {
    if areas == previousAreas { return "null" }
    previousAreas = areas
    var json: [UInt8] = []
    for area in areas {
      json.append(ascii: json.isEmpty ? "[[" : ",[")
      for number in [area.rect.x, area.rect.y, area.rect.width, area.rect.height] {
        json.append(number: number)
        json.append(ascii: ",")
      }
      json.append(number: Int(area.use.rawValue))
      json.append(ascii: "]")
    }
    return json.closingArray()
  }

  private mutating func appendRuns(of row: ArraySlice<Cell>, _ appearance: Appearance, to json: inout [UInt8]) {
    var start: Int = row.startIndex
    while start < row.endIndex {
      let first: Cell = row[start]
      var end: Int = start
      json.append(ascii: start == row.startIndex ? "[\"" : ",[\"")
      if first.ascii != nil {
        while end < row.endIndex, let byte: UInt8 = row[end].ascii, row[end].style == first.style {
          if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") { json.append(ascii: "\\") }
          json.append(byte)
          end += 1
        }
      } else {
        // A cell never holds a control character, so only ASCII with a combining mark can need an escape.
        if let scalar: Unicode.Scalar = first.scalar, !scalar.isASCII {
          UTF8.encode(scalar) { json.append($0) }
        } else {
          json += JSONText.string(String(first.character)).utf8.dropFirst().dropLast()
        }
        end = first.width == 2 ? min(start + 2, row.endIndex) : row[start...].firstIndex { $0 != first } ?? row.endIndex
      }
      let paint: Paint = paint(of: first.style, appearance)
      json.append(ascii: "\",")
      json.append(number: end - start)
      json += paint.colors
      json.append(number: paint.flags | (first.width == 2 ? 4 : 0))
      json.append(ascii: "]")
      start = end
    }
  }

  private mutating func paint(of style: Style, _ appearance: Appearance) -> Paint {
    if let known: Paint = paints[style] { return known }
    let look: Appearance.Look = appearance.look(of: style)
    let flags: Int = (look.attributes.contains(.bold) ? 1 : 0) | (look.attributes.contains(.underline) ? 2 : 0)
    let paint = Paint(colors: Array(",\(look.color.value),\(look.background.value),".utf8), flags: flags)
    paints[style] = paint
    return paint
  }
}

extension Cell {
  /// The cell's character, if it is printable ASCII.
  fileprivate var ascii: UInt8? { scalar.flatMap { (0x20..<0x7F).contains($0.value) ? UInt8($0.value) : nil } }
}

extension [UInt8] {
  fileprivate mutating func append(ascii text: StaticString) {
    for position in 0..<text.utf8CodeUnitCount { append(text.utf8Start[position]) }
  }

  fileprivate mutating func append(number: Int) {
    if number < 0 { append(ascii: "-") }
    if abs(number) >= 10 { append(number: abs(number) / 10) }
    append(UInt8(ascii: "0") + UInt8(abs(number) % 10))
  }

  /// The text of a JSON array that has been written up to its last element, or not at all if it is empty.
  fileprivate func closingArray() -> String { isEmpty ? "[]" : String(decoding: self, as: UTF8.self) + "]" }
}
