import TerminalUI

/// A compact text representation of a screen for golden files. It contains the screen's Unicode text, its styles in the dark and monochrome
/// themes, and the rows that look different in ASCII mode.
///
/// The first and last rows are nearly the same on all screens, so ``SharedRows`` records them instead.
///
/// Each style is a letter, and each row is run-length encoded, such as `.2A13B`. Unstyled rows are omitted. An ASCII row is recorded only
/// if it differs from the Unicode row by more than single-column substitutions.
struct ScreenRecord {
  var unicode: CellBuffer
  var ascii: CellBuffer
  var dark: Theme
  var mono: Theme
  /// The range of screen rows to include in the record.
  var rows: Range<Int>

  var text: String {
    var parts = rows.map { text(of: unicode, row: $0) }
    parts.append("-- dark --")
    parts += looks(dark, at: .indexed256)
    parts.append("-- mono --")
    parts += looks(mono, at: .monochrome)
    parts.append("-- ascii --")
    parts += asciiRows
    return parts.joined(separator: "\n") + "\n"
  }

  /// Describes the screen's styles in a theme: a legend that gives each style a letter, followed by the run-length encoded rows.
  private func looks(_ theme: Theme, at depth: ColorDepth) -> [String] {
    var names: [String] = []
    var namesByStyle: [Style: String] = [:]
    var lines: [String] = []
    for y in rows {
      var runs: [(letter: Character, count: Int)] = []
      for cell in unicode.row(y) {
        let name = namesByStyle[cell.style] ?? Self.name(of: theme.resolve(cell.style, at: depth))
        namesByStyle[cell.style] = name
        var letter: Character = "."
        if !name.isEmpty {
          if !names.contains(name) { names.append(name) }
          letter = Self.letters[names.firstIndex(of: name) ?? 0]
        }
        if runs.last?.letter == letter { runs[runs.count - 1].count += 1 } else { runs.append((letter, 1)) }
      }
      if runs.last?.letter == "." { runs.removeLast() }
      if !runs.isEmpty { lines.append("\(y) " + runs.map { "\($0.letter)\($0.count == 1 ? "" : String($0.count))" }.joined()) }
    }
    return names.enumerated().map { "\(Self.letters[$0.offset])=\($0.element)" } + lines
  }

  private static let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz")

  /// Formats a style as `74`, `231 bold` or `253 on 236`. The terminal's default style gives an empty string.
  private static func name(of style: ResolvedStyle) -> String {
    var words: [String] = []
    if style.foreground != .terminalDefault { words.append(name(of: style.foreground)) }
    if style.background != .terminalDefault { words += ["on", name(of: style.background)] }
    words += Attributes.named.filter { style.attributes.contains($0.attribute) }.map(\.name)
    return words.joined(separator: " ")
  }

  private static func name(of color: ResolvedColor) -> String {
    switch color {
    case .terminalDefault: "default"
    case .ansi(let color): color.name
    case .indexed(let number): "\(number)"
    case .rgb(let color): "#" + String(color.value, radix: 16)
    }
  }

  private var asciiRows: [String] {
    rows.compactMap { y in
      let plain = text(of: unicode, row: y)
      let expected = plain.map { character in
        let shown = GlyphSet.ascii.show(String(character))
        return shown.count == 1 ? shown : String(character)
      }.joined()
      let actual = text(of: ascii, row: y)
      return actual == expected ? nil : "\(y) \(actual)"
    }
  }

  private func text(of buffer: CellBuffer, row: Int) -> String {
    var line = buffer.row(row).map { $0.isContinuation ? "" : String($0.character) }.joined()
    while line.last == " " { line.removeLast() }
    return line
  }
}
