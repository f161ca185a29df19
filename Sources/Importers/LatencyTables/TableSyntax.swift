import Tables
import TextFormats

/// The ways in which a text can write the rows of a table of round trips.
enum TableSyntax: Equatable {
  case separated(CellSeparator)
  /// Lines such as `New York -> Lima: 110 ms`.
  case routes
  /// Two or more spaces, so that a name may contain single ones.
  case wideGaps
  case spaces

  /// Of two that read a text equally well, the earlier counts.
  static let all: [TableSyntax] = [
    .separated(.bars), .separated(.tabs), .separated(.semicolons), .separated(.commas), .routes, .separated(.alignment(gap: 2)), .wideGaps,
    .separated(.alignment(gap: 1)), .spaces,
  ]
  private static let commentPrefixes: [String] = ["# ", "##", "//"]
  private static let arrows: Set<String> = [">", "->", "<->", "=>", "=", ":"]

  /// Splits lines into rows, and omits those that are blank.
  func rows(of lines: [String]) -> [TableRow] {
    var rows: [TableRow] = []
    var cache = TableCell.Cache()
    var followsGap = false
    for source in split(lines) {
      let line = lines[source.line - 1]
      if line.hasPrefix("```") || line.hasPrefix("sep=") { continue }
      let isComment = Self.commentPrefixes.contains(where: line.hasPrefix)
      let cells = isComment ? [TableCell(line)] : source.cells.map { cache.cell($0) }
      let row = TableRow(line: source.line, cells: cells, followsGap: followsGap)
      let isLoneValue = row.cells.count == 1 && row[0].name == nil && !row[0].text.isEmpty
      if self == .separated(.tabs) && isLoneValue && !rows.isEmpty {
        // A browser copies some grids, such as cloudping's, with each value on a line of its own.
        if rows.last?.cells.last?.text == "" { rows[rows.count - 1].cells.removeLast() }
        rows[rows.count - 1].cells += row.cells
      } else if !row.cells.allSatisfy({ $0.isBlank }) {
        rows.append(row)
      }
      followsGap = source.filledCount == 0
    }
    return joiningTitles(in: rows, lines: lines)
  }

  private func split(_ lines: [String]) -> [CSV.Row] {
    switch self {
    case .separated(let separator): separator.rows(of: lines)
    case .routes: lines.enumerated().map { CSV.Row(line: $0 + 1, cells: Self.routeAndValue(in: $1)) }
    case .wideGaps:
      CellSeparator.tabs.rows(of: lines.map { $0.replacing(text: "  ", with: "\t") }).map { row in
        CSV.Row(line: row.line, cells: row.cells.filter { !$0.isEmpty })
      }
    case .spaces: lines.enumerated().map { CSV.Row(line: $0 + 1, cells: Self.words(of: $1)) }
    }
  }

  /// A title such as "One-way delays, 2025" looks like a row. Unlike a row, it has no neighbour of the same shape.
  private func joiningTitles(in rows: [TableRow], lines: [String]) -> [TableRow] {
    rows.indices.map { position in
      var row = rows[position]
      guard self == .spaces || (row.cells.count { !$0.isBlank } == 2 && row.names.count == 1) else { return row }
      let neighbours = [position - 1, position + 1].filter(rows.indices.contains).map { rows[$0] }
      let fits = neighbours.contains { $0.cells.count == row.cells.count && $0.numberColumns == row.numberColumns }
      if !fits && !row.numberColumns.isEmpty && Quantity(row.text).subject != nil { row.cells = [TableCell(lines[row.line - 1])] }
      return row
    }
  }

  /// Splits a line before its value, which follows a colon or ends the line.
  private static func routeAndValue(in source: String) -> [String] {
    let line = SourceText.trimmed(source.unicodeScalars.drop { SourceText.isSpace($0) || "-*•".unicodeScalars.contains($0) })
    let scalars = line.unicodeScalars
    guard scalars.count <= Route.lineLengthMax else { return [line] }
    let marks = scalars.indices.filter { scalars[$0] == ":" || scalars[$0] == "=" }
    let spaces = scalars.indices.filter { SourceText.isSpace(scalars[$0]) }
    for cut in marks + spaces {
      let value = SourceText.trimmed(scalars[cut...].dropFirst())
      guard value.unicodeScalars.first.map({ ScalarScanner.isDigit($0) || $0 == "~" }) == true, TableNumber(value) != nil else { continue }
      // What follows a colon, as in "A -> B: jitter 3 ms", is no part of the name.
      let parts = String(scalars[..<cut]).split(atText: ": ").map { String($0) }
      let hasRoute = parts.contains { part in Route(part).map { $0.hasArrow || Quantity(part).subject == nil } ?? false }
      if hasRoute { return parts + [value] }
    }
    let mark = marks.first { mark in
      guard let route = Route(String(scalars[..<mark])) else { return false }
      return route.hasArrow || scalars[mark...].dropFirst().first { !SourceText.isSpace($0) }.map(ScalarScanner.isDigit) == true
    }
    guard let mark else { return [line] }
    return [String(scalars[..<mark]), String(scalars[mark...].dropFirst())]
  }

  /// Splits a line at spaces, except within quotes, and between a number and its unit or its spread.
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
      let last = words.last ?? ""
      let extendsNumber =
        (TimeUnit(word: word) != nil || TableNumber.spreadMarks.contains(where: word.hasPrefix)) && TableNumber(last) != nil
      if extendsNumber || TableNumber.spreadMarks.contains(where: last.hasSuffix) {
        words[words.count - 1] += word
      } else if !arrows.contains(Keyword.folded(word)) {
        words.append(word)
      }
    }
    return words
  }
}
