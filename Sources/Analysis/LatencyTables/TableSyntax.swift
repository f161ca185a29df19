import Tables
import TextFormats

/// The ways in which a file can separate the cells of a table.
enum TableSyntax: CaseIterable {
  case markdown, tabs, semicolons, commas
  /// Two or more spaces, so that a name may contain single ones.
  case wideGaps
  case spaces

  private static let commentPrefixes: [String] = ["# ", "##", "//"]
  private static let arrows: Set<String> = [">", "->", "<->", "=>", "=", ":"]

  /// Splits lines into rows, and omits those that are blank.
  func rows(of lines: [String]) -> [TableRow] {
    var rows: [TableRow] = []
    for source in split(lines) {
      let line = lines[source.line - 1]
      let isComment = Self.commentPrefixes.contains(where: line.hasPrefix)
      let row = TableRow(line: source.line, cells: isComment ? [TableCell(line)] : source.cells.map { TableCell($0) })
      let isLoneValue = row.cells.count == 1 && row[0].name == nil && !row[0].text.isEmpty
      if self == .tabs && isLoneValue && !rows.isEmpty {
        // A browser copies some grids, such as cloudping's, with each value on a line of its own.
        if rows.last?.cells.last?.text == "" { rows[rows.count - 1].cells.removeLast() }
        rows[rows.count - 1].cells += row.cells
      } else if !row.cells.allSatisfy({ $0.isBlank }) {
        rows.append(row)
      }
    }
    return rows
  }

  private func split(_ lines: [String]) -> [CSV.Row] {
    switch self {
    case .markdown: Self.split(lines.map(Self.withoutOuterBars), at: "|")
    case .tabs: Self.split(lines, at: "\t")
    case .semicolons: Self.split(lines, at: ";")
    case .commas: Self.split(lines, at: ",")
    case .wideGaps:
      Self.split(lines.map { $0.replacing(text: "  ", with: "\t") }, at: "\t").map { row in
        CSV.Row(line: row.line, cells: row.cells.filter { !$0.isEmpty })
      }
    case .spaces: lines.enumerated().map { CSV.Row(line: $0 + 1, cells: Self.words(of: $1)) }
    }
  }

  private static func split(_ lines: [String], at separator: Unicode.Scalar) -> [CSV.Row] {
    let byte = UInt8(ascii: separator)
    return lines.contains { $0.utf8.contains(byte) } ? CSV.rows(of: lines, separator: byte) : []
  }

  private static func withoutOuterBars(_ line: String) -> String {
    var scanner = ScalarScanner(SourceText.trimmed(line))
    if scanner.take("|") { scanner.takeLast("|") }
    return scanner.rest
  }

  /// Splits a line at spaces, except within quotes and between a number and its unit.
  private static func words(of line: String) -> [String] {
    var scanner = ScalarScanner(SourceText.trimmed(line))
    var words: [String] = []
    while !scanner.isAtEnd && !scanner.take("# ") {
      let isQuoted = scanner.take(oneOf: "\"“") != nil
      let word = scanner.take { isQuoted ? $0 != "\"" && $0 != "”" : !SourceText.isSpace($0) }
      _ = scanner.take(oneOf: "\"”")
      _ = scanner.take(while: SourceText.isSpace)
      // Such a line has another syntax, in which numbers within names would not be mistaken for values.
      let hasSeparator = word.utf8.contains { "|;,".utf8.contains($0) } && TableNumber(word) == nil
      if !isQuoted && (hasSeparator || word.hasSuffix(",")) { return [line] }
      if TimeUnit(word: word) != nil, let last = words.last, TableNumber(last) != nil {
        words[words.count - 1] += word
      } else if !arrows.contains(Keyword.folded(word)) {
        words.append(word)
      }
    }
    return words
  }
}
