import TextFormats

/// The ways in which a text can separate the cells of a table.
package enum CellSeparator: Equatable, Sendable {
  case tabs, semicolons, commas
  /// Markdown, and the boxes that command-line tools draw.
  case bars
  /// At least this many spaces, at the same place in every line. Unlike a split at spaces, this finds empty cells.
  case alignment(gap: Int)

  private static let barScalars: [Unicode.Scalar] = Array("│┃║┆┊╎¦".unicodeScalars)

  /// Splits lines into cells. Returns no rows if the separator does not occur.
  package func rows(of lines: [String]) -> [CSV.Row] {
    switch self {
    case .tabs: Self.split(lines, at: "\t")
    case .semicolons: Self.split(lines, at: ";")
    case .commas: Self.split(lines, at: ",")
    case .bars: Self.split(Self.withoutFrames(lines), at: "|")
    case .alignment(let gap): Self.alignedRows(of: lines, gap: gap)
    }
  }

  /// Whether a line only draws a border, as `+---+---+` does.
  package static func isRule(_ line: String) -> Bool {
    line.unicodeScalars.allSatisfy { "-=:+|~_ ".unicodeScalars.contains($0) || (0x2500...0x257F).contains($0.value) }
  }

  private static func split(_ lines: [String], at separator: Unicode.Scalar) -> [CSV.Row] {
    let byte = UInt8(ascii: separator)
    return lines.contains { $0.utf8.contains(byte) } ? CSV.rows(of: lines, separator: byte) : []
  }

  /// The ranges of consecutive lines that satisfy a condition.
  private static func runs(in lines: [String], where isMember: (String) -> Bool) -> [Range<Int>] {
    lines.indices.split { !isMember(lines[$0]) }.map { $0.startIndex..<$0.endIndex }
  }

  /// A bar at the start of only some rows follows an empty cell, and is no frame.
  private static func withoutFrames(_ source: [String]) -> [String] {
    var lines = source.map { line in
      let isASCII = line.utf8.allSatisfy { $0 < 0x80 }
      return SourceText.trimmed(isASCII ? line : SourceText.string(line.unicodeScalars.map { barScalars.contains($0) ? "|" : $0 }[...]))
    }
    for run in runs(in: lines, where: { $0.utf8.contains(UInt8(ascii: "|")) }) where lines[run].allSatisfy({ $0.hasPrefix("|") }) {
      for position in run {
        var scanner = ScalarScanner(lines[position])
        if scanner.take("|") { scanner.takeLast("|") }
        lines[position] = scanner.rest
      }
    }
    return lines
  }

  private static func alignedRows(of lines: [String], gap: Int) -> [CSV.Row] {
    guard lines.contains(where: { $0.contains(text: "  ") }) else { return [] }
    var rows = lines.indices.map { CSV.Row(line: $0 + 1, cells: [SourceText.trimmed(lines[$0])]) }
    let tables = runs(in: lines) { line in line.contains(text: "  ") || (!line.isEmpty && isRule(line)) }
    for table in tables {
      let positions = table.filter { !isRule(lines[$0]) }
      // A line that has no other to line up with would be split at every gap.
      guard positions.count > 1 else { continue }
      let texts = positions.map { Array(lines[$0].unicodeScalars) }
      let starts = columnStarts(in: texts, gap: gap)
      for (position, text) in zip(positions, texts) {
        let own = starts.filter { $0 < text.count }
        rows[position].cells = zip(own, Array(own.dropFirst()) + [text.count]).map { SourceText.trimmed(text[$0..<$1]) }
      }
      // Without an empty cell, the rows may line up by chance, and a short row may lack any of its cells.
      guard positions.dropFirst().contains(where: { rows[$0].cells.contains("") }) else { continue }
      for position in positions { rows[position].cells += [String](repeating: "", count: starts.count - rows[position].cells.count) }
    }
    return rows
  }

  private static func columnStarts(in lines: [[Unicode.Scalar]], gap: Int) -> [Int] {
    var isUsed = [Bool](repeating: false, count: lines.map { $0.count }.max() ?? 0)
    for line in lines {
      for position in line.indices where !SourceText.isSpace(line[position]) { isUsed[position] = true }
    }
    return isUsed.indices.filter { isUsed[$0] && !isUsed[max($0 - gap, 0)..<$0].contains(true) }
  }
}
