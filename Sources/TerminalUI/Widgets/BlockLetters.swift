/// Large banner text, readable from across a room. Supports letters, digits and a few symbols. Other characters are drawn as spaces.
///
/// Uses the first of these forms that fits: two-column pixels, half blocks (not available in ASCII), one-column pixels, letter-spaced text,
/// and plain text.
public struct BlockLetters: Hashable, Sendable {
  /// Lowercase letters are drawn as capitals.
  public var text: String
  public var style: Style

  public init(_ text: String, _ style: Style) {
    self.text = text
    self.style = style
  }

  /// Draws the text left-aligned, as large as will fit.
  /// - Returns: The number of columns used.
  @discardableResult
  public func draw(in rect: Rect, glyphs: GlyphSet, on buffer: inout CellBuffer) -> Int {
    let rows = Self.pixels(of: text)
    let width = rows.first?.count ?? 0
    if rect.height >= Self.pixelRows && 2 * width <= rect.width {
      draw(rows.map { row in row.map { $0 ? glyphs.barFull + glyphs.barFull : "  " }.joined() }, in: rect, on: &buffer)
      return 2 * width
    }
    if !glyphs.isASCII && rect.height >= 3 && width <= rect.width {
      draw(Self.halfBlocks(rows), in: rect, on: &buffer)
      return width
    }
    if rect.height >= Self.pixelRows && width <= rect.width {
      draw(rows.map { row in row.map { $0 ? glyphs.barFull : " " }.joined() }, in: rect, on: &buffer)
      return width
    }
    let spaced = text.uppercased().map(String.init).joined(separator: " ")
    let line = spaced.columns <= rect.width ? spaced : text
    buffer.write(StyledText(glyphs.show(line), style), row: rect.height / 2, in: rect, ellipsis: glyphs.ellipsis)
    return line.columns
  }

  private func draw(_ lines: [String], in rect: Rect, on buffer: inout CellBuffer) {
    let top = (rect.height - lines.count) / 2
    for (row, line) in lines.enumerated() { buffer.write(line, style, row: top + row, in: rect) }
  }

  private static let pixelRows = 5

  /// Rasterizes the text into rows of pixels. Letters vary in width and are separated by one pixel.
  private static func pixels(of text: String) -> [[Bool]] {
    let shapes = text.uppercased().map { letters[$0] ?? blank }
    return (0..<pixelRows).map { row in
      Array(shapes.map { shape in shape[row] }.joined(separator: [false]))
    }
  }

  /// Packs two rows of pixels into each row of cells.
  private static func halfBlocks(_ rows: [[Bool]]) -> [String] {
    stride(from: 0, to: pixelRows, by: 2).map { top in
      rows[top].indices.map { column in
        let below = top + 1 < pixelRows && rows[top + 1][column]
        return switch (rows[top][column], below) {
        case (true, true): "█"
        case (true, false): "▀"
        case (false, true): "▄"
        case (false, false): " "
        }
      }.joined()
    }
  }

  private static let blank = Array(repeating: [false, false, false], count: pixelRows)

  /// The bitmap font: five rows per letter, from top to bottom.
  private static let letters: [Character: [[Bool]]] = {
    let shapes: [(Character, String)] = [
      ("A", "010 101 111 101 101"), ("B", "110 101 110 101 110"), ("C", "011 100 100 100 011"), ("D", "1100 1010 1001 1010 1100"),
      ("E", "111 100 110 100 111"), ("F", "111 100 110 100 100"), ("G", "0110 1000 1011 1001 0110"), ("H", "101 101 111 101 101"),
      ("I", "1 1 1 1 1"), ("J", "001 001 001 101 010"), ("K", "1001 1010 1100 1010 1001"), ("L", "100 100 100 100 111"),
      ("M", "10001 11011 10101 10001 10001"), ("N", "10001 11001 10101 10011 10001"), ("O", "0110 1001 1001 1001 0110"),
      ("P", "110 101 110 100 100"), ("Q", "0110 1001 1001 1010 0101"), ("R", "110 101 110 101 101"), ("S", "011 100 010 001 110"),
      ("T", "111 010 010 010 010"), ("U", "101 101 101 101 111"), ("V", "10001 10001 01010 01010 00100"),
      ("W", "10001 10001 10101 11011 10001"), ("X", "101 101 010 101 101"), ("Y", "101 101 010 010 010"), ("Z", "111 001 010 100 111"),
      ("0", "111 101 101 101 111"), ("1", "010 110 010 010 111"), ("2", "110 001 010 100 111"), ("3", "110 001 010 001 110"),
      ("4", "101 101 111 001 001"), ("5", "111 100 110 001 110"), ("6", "011 100 111 101 111"), ("7", "111 001 010 010 010"),
      ("8", "111 101 111 101 111"), ("9", "111 101 111 001 110"), ("-", "000 000 111 000 000"), ("+", "000 010 111 010 000"),
      (":", "0 1 0 1 0"), ("!", "1 1 1 0 1"),
    ]
    return Dictionary(
      uniqueKeysWithValues: shapes.map { letter, rows in (letter, rows.split(separator: " ").map { row in row.map { $0 == "1" } }) })
  }()
}
