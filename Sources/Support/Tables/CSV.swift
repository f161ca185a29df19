import TextFormats

/// Reads and writes tables as RFC 4180 describes them, with any one-byte separator.
package enum CSV {
  package struct Row {
    /// The line on which the row starts.
    package let line: Int
    package var cells: [String]

    package init(line: Int, cells: [String] = []) {
      self.line = line
      self.cells = cells
    }

    /// A row may end early. Its missing cells are empty.
    package subscript(column: Int) -> String { column < cells.count ? cells[column] : "" }

    package var filledCount: Int { cells.count { !$0.isEmpty } }
  }

  private static let quote = UInt8(ascii: "\"")
  private static let space = UInt8(ascii: " ")
  private static let lineFeed = UInt8(ascii: "\n")
  /// A spreadsheet shows a longer number with an exponent.
  private static let plainDigitCountMax: Int = 11

  /// Splits lines into trimmed cells. A quote that is not closed properly is ordinary text, so it cannot swallow the rows after it.
  package static func rows(of lines: [String], separator: UInt8) -> [Row] {
    var rest: ArraySlice<UInt8> = Array(lines.joined(separator: "\n").utf8)[...]
    var rows: [Row] = []
    var row = Row(line: 1)
    var line = 1
    while true {
      let cell = takeQuotedCell(from: &rest, separator: separator) ?? takePlainCell(from: &rest, separator: separator)
      line += cell.count { $0 == lineFeed }
      row.cells.append(SourceText.trimmed(String(decoding: cell, as: UTF8.self)))
      guard let end = rest.popFirst() else { return rows + [row] }
      if end == separator { continue }
      rows.append(row)
      line += 1
      row = Row(line: line)
    }
  }

  private static func takePlainCell(from text: inout ArraySlice<UInt8>, separator: UInt8) -> [UInt8] {
    let cell = text.prefix { $0 != separator && $0 != lineFeed }
    text = text[cell.endIndex...]
    return Array(cell)
  }

  private static func takeQuotedCell(from text: inout ArraySlice<UInt8>, separator: UInt8) -> [UInt8]? {
    var rest = text.drop { $0 == space }
    guard rest.popFirst() == quote else { return nil }
    var cell: [UInt8] = []
    while let byte = rest.popFirst() {
      if byte != quote {
        cell.append(byte)
      } else if rest.first == quote {
        cell.append(rest.removeFirst())
      } else {
        rest = rest.drop { $0 == space }
        guard rest.isEmpty || rest.first == separator || rest.first == lineFeed else { return nil }
        text = rest
        return cell
      }
    }
    return nil
  }

  /// A file for spreadsheets. Excel needs the byte order mark to recognize UTF-8.
  package static func text(of rows: [[String]]) -> String {
    "\u{FEFF}" + rows.map { row in row.map { cell($0) }.joined(separator: ",") + "\r\n" }.joined()
  }

  private static func cell(_ value: String) -> String {
    var text = singleLine(value)
    if needsApostrophe(text) { text = "'" + text }
    // In many locales, a spreadsheet splits at semicolons and so does not see the quotes.
    let parts = text.split(atText: ";", omittingEmptySubsequences: false).map { String($0) }
    text = parts.map { startsFormula($0) ? "'" + $0 : $0 }.joined(separator: ";")
    guard text.utf8.contains(where: { "\",;".utf8.contains($0) }) else { return text }
    return "\"" + text.replacing(text: "\"", with: "\"\"") + "\""
  }

  private static func startsFormula(_ text: String) -> Bool {
    guard let first = Keyword.folded(text).utf8.first(where: { $0 != space && $0 != quote }) else { return false }
    return "=+-@".utf8.contains(first)
  }

  /// Whether a spreadsheet would evaluate the text, or rewrite it as it does `007`, `1/2` and `True`.
  private static func needsApostrophe(_ text: String) -> Bool {
    let folded = Keyword.folded(text)
    if startsFormula(text) || folded == "true" || folded == "false" { return true }
    if let number = Int64(text), String(number) == text { return text.utf8.count > plainDigitCountMax }
    let hasDigit = text.utf8.contains { "0123456789".utf8.contains($0) }
    return hasDigit && folded.utf8.allSatisfy { "0123456789.,:/-+e%$".utf8.contains($0) }
  }
}
