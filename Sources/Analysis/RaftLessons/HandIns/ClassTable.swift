import Tables
import TextFormats

/// A table from a form or a course system, with one row for each student.
struct ClassTable {
  /// In order of preference. Names often contain commas, so those come last.
  private static let separators: [UInt8] = Array("\t;|,".utf8)
  /// A longer cell is more likely a sentence of an email than a heading.
  private static let headingWordCountMax: Int = 3

  private let header: CSV.Row?
  private let columns: [ColumnKind]
  private let rows: [CSV.Row]
  private let tokenRows: [CSV.Row]

  /// Returns nil if the lines are not such a table, but one student's email or list of tasks, for example.
  ///
  /// - Parameter isExpected: Whether the file's name says that it is a table.
  init?(lines: [String], isExpected: Bool) {
    let readings = Self.separators.map { CSV.rows(of: lines, separator: $0) }
    let tables = readings.compactMap { ClassTable(rows: $0) }.filter { $0.isPlausible(isExpected: isExpected) }
    guard let best = tables.max(by: { $0.fit < $1.fit }) else { return nil }
    self = best
  }

  private init?(rows all: [CSV.Row]) {
    let filled = all.filter { !Self.isDecoration($0) }
    guard let first = filled.firstIndex(where: { Self.hasToken($0) }) else { return nil }
    let tokenColumn = filled[first].cells.firstIndex { TokenSearch.hasToken($0) } ?? 0
    let candidates = filled[..<first].filter { row in
      let isWideEnough = row.filledCount > 1 || !row[tokenColumn].isEmpty
      return isWideEnough && row.cells.contains { ColumnKind(heading: $0) != .other }
    }
    // A title above the header has fewer cells.
    let header = candidates.max { $0.filledCount < $1.filledCount }
    self.header = header
    columns = (header?.cells ?? []).map { ColumnKind(heading: $0) }
    rows = filled.filter { $0.line > (header?.line ?? 0) && $0.cells != header?.cells }
    tokenRows = rows.filter { Self.hasToken($0) }
  }

  func handIns(file: String) -> [HandIn] {
    rows.map { row in
      // The full stops keep a damaged token from running into the next cell.
      var handIn = HandIn(file: file, text: row.cells.joined(separator: "\n.\n"))
      handIn.line = row.line
      handIn.identifier = value(.address, in: row) ?? value(.identifier, in: row)
      let known = name(in: row) ?? handIn.student
      handIn.student = known ?? handIn.identifier ?? label(of: row)
      if header == nil && row.line == rows[0].line {
        handIn.warnings.append("the table has no heading such as Name, so every row is graded as a student")
      }
      return handIn
    }
  }

  private static func hasToken(_ row: CSV.Row) -> Bool { row.cells.contains { TokenSearch.hasToken($0) } }

  /// Whether a row is empty, a rule, a comment, a code fence, or Excel's declaration of the separator.
  private static func isDecoration(_ row: CSV.Row) -> Bool {
    if row.cells.allSatisfy({ cell in cell.utf8.allSatisfy { "-=:+ ".utf8.contains($0) } }) { return true }
    return row.filledCount == 1 && !hasToken(row) && ["#", "```", "sep="].contains { row[0].hasPrefix($0) }
  }
}

// Choosing the separator, and telling a table from other text.
extension ClassTable {
  /// Grows with the share of rows that have a name, and that are as wide as the first row.
  private var fit: Double {
    let width = (header ?? tokenRows[0]).cells.count
    let regularCount = tokenRows.count { width > 1 && $0.cells.count == width }
    return Double(regularCount + labelledCount) / Double(tokenRows.count) + (hasHeader ? 1 : 0)
  }

  private var hasHeader: Bool { (header?.filledCount ?? 0) > 1 }
  private var labelledCount: Int { tokenRows.count { !Self.texts(in: $0).isEmpty } }

  private func isPlausible(isExpected: Bool) -> Bool {
    let names = tokenRows.compactMap { name(in: $0) ?? value(.address, in: $0) ?? label(of: $0) }
    let listsTasks = !names.isEmpty && names.allSatisfy { isTaskLabel($0) }
    let isSavedHandIn = (header ?? rows[0])[0] == HandIn.firstLine
    if listsTasks || isSavedHandIn { return false }
    let isLabelled = labelledCount * 2 > tokenRows.count
    if isExpected { return isLabelled || tokenRows.count > 1 }
    guard isLabelled else { return isSeparatedBySpaces }
    guard hasHeader, let header else {
      return tokenRows.count > 1 && rows[0].filledCount > 1 && rows.allSatisfy { $0.cells.count > 1 }
    }
    if tokenRows.count > 1 && !columns.allSatisfy({ $0 == .answer || $0 == .other }) { return true }
    return zip(header.cells, columns).contains { heading, kind in
      if kind == .name && heading.hasSuffix("?") { return true }
      return kind != .other && ColumnKind.words(of: heading).count <= Self.headingWordCountMax
    }
  }

  /// Whether there is only one column, with a heading such as `name token`.
  private var isSeparatedBySpaces: Bool {
    guard let header, header.cells.count == 1 else { return false }
    let kinds = ColumnKind.words(of: header[0]).map { ColumnKind(heading: $0) }
    return kinds.first == .name && kinds.last == .answer && tokenRows.allSatisfy { TokenSearch.label(in: $0[0]) != nil }
  }

  /// Whether the text is like `Task 2`, and not like the surnames Page and Link.
  private func isTaskLabel(_ text: String) -> Bool {
    let hasDigit = text.unicodeScalars.contains { ("0"..."9").contains($0) }
    return ColumnKind(heading: text) == .answer && (hasDigit || !hasNameColumn)
  }

  private var hasNameColumn: Bool { columns.contains(.name) || columns.contains(.lastName) }
}

// Finding a row's student.
extension ClassTable {
  private func value(_ kind: ColumnKind, in row: CSV.Row) -> String? {
    let cells = columns.indices.filter { columns[$0] == kind }.map { singleLine(row[$0]) }
    return cells.first { !$0.isEmpty && !TokenSearch.hasToken($0) }
  }

  private func name(in row: CSV.Row) -> String? {
    let first = value(.firstName, in: row)
    let last = value(.lastName, in: row)
    // Beside a column for one part of the name, "Name" may be either the other part or the whole.
    guard first == nil || last == nil, let name = value(.name, in: row) else {
      let parts = [first, last].compactMap { $0 }
      return parts.isEmpty ? nil : parts.joined(separator: " ")
    }
    if let first, !name.contains(text: first) { return "\(first) \(name)" }
    if let last, !name.contains(text: last) { return "\(name) \(last)" }
    return name
  }

  /// The likeliest name if no heading says where it is. Dates and numbers come last.
  private func label(of row: CSV.Row) -> String? {
    if hasNameColumn { return nil }
    let texts = Self.texts(in: row)
    if let text = texts.first(where: { $0.unicodeScalars.first?.properties.isAlphabetic == true }) ?? texts.first { return text }
    // The columns may be separated by spaces.
    return TokenSearch.label(in: row[0])
  }

  private static func texts(in row: CSV.Row) -> [String] {
    row.cells.filter { !$0.isEmpty && !TokenSearch.hasToken($0) }.map { singleLine($0) }
  }
}
