import Tables
import TextFormats

/// A table from a form or a course system, with one row for each student, or else one column.
struct ClassTable {
  /// In order of preference. Names often contain commas, so those come late.
  private static let separators: [CellSeparator] = [.tabs, .semicolons, .bars, .commas, .alignment(gap: 2)]
  /// A longer cell is more likely a sentence of an email than a heading.
  private static let headingWordCountMax: Int = 3

  private let header: ClassHeader?
  private let rows: [CSV.Row]
  private let tokenRows: [CSV.Row]
  /// For each column, the number of rows that have a token in it.
  private let tokenCounts: [Int: Int]
  private let students: StudentColumns
  /// Where the names are, if that is not a column.
  var nameSource: String?

  /// Returns nil if the lines are not such a table, but one student's email or list of tasks, for example.
  ///
  /// - Parameter isExpected: Whether the file's name says that it is a table.
  init?(lines: [String], isExpected: Bool) {
    let tables: [ClassTable] = Self.separators.compactMap { separator in
      guard let table = ClassTable(rows: separator.rows(of: lines)), table.isPlausible(isExpected: isExpected) else { return nil }
      // Spaces also indent the lines of an email.
      return table.hasHeader || separator != .alignment(gap: 2) ? table : nil
    }
    let singleColumn = ClassTable(rows: CSV.rows(of: lines, separator: 0)).flatMap { $0.isPlausible(isExpected: isExpected) ? $0 : nil }
    guard let best = tables.max(by: { $0.fit < $1.fit }) ?? singleColumn else { return nil }
    self = best
  }

  init?(rows all: [CSV.Row]) {
    var filled = all.filter { !Self.isDecoration($0) }
    if let turned = Self.transposed(filled) {
      filled = turned
      nameSource = "the headings on line \(turned[0].line), as each student has a column"
    }
    guard let first = filled.firstIndex(where: { Self.hasToken($0) }) else { return nil }
    let tokenColumn = filled[first].cells.firstIndex { TokenSearch.hasToken($0) } ?? 0
    let header = ClassHeader(rows: Array(filled[..<first]), tokenColumn: tokenColumn)
    self.header = header
    rows = filled.dropFirst(header?.end ?? 0).filter { $0.cells != header?.row.cells }
    tokenRows = rows.filter { Self.hasToken($0) }
    tokenCounts = tokenRows.flatMap { row in row.cells.indices.filter { TokenSearch.hasToken(row[$0]) } }.counts()
    students = StudentColumns(columns: header?.columns ?? [], rows: rows)
  }

  func handIns(file: String) -> [HandIn] {
    var handIns = rows.map { handIn(of: $0, file: file) }
    if header == nil {
      handIns[0].warnings.append("the table has no heading such as Name, so every row is graded as a student")
    }
    let usesColumns = handIns.contains { $0.student == nil || $0.nameSource != nil }
    if let warning = students.warning, usesColumns { handIns[0].warnings.append(warning) }
    return handIns
  }

  private func handIn(of row: CSV.Row, file: String) -> HandIn {
    // The full stops keep a damaged token from running into the next cell.
    var handIn = HandIn(file: file, text: row.cells.joined(separator: "\n.\n"))
    handIn.line = row.line
    handIn.identifier = students.identifier(in: row)
    let named = students.student(in: row)
    if let named, let signed = handIn.student, Self.shareNoWord(named, signed) {
      handIn.warnings.append("the row of \(SourceText.excerpt(named)) holds a hand-in that is signed \(SourceText.excerpt(signed))")
    }
    handIn.warnings += warnings(about: row)
    if named != nil || handIn.student == nil {
      handIn.student = named ?? handIn.identifier ?? students.guessedStudent(in: row) ?? spacedLabel(of: row)
      handIn.nameSource = nameSource ?? students.source
    }
    let answerColumns = row.cells.indices.filter { TokenSearch.hasToken(row[$0]) }
    let unknownColumns = answerColumns.filter { !isTaskColumn($0) }
    handIn.mayBeSeveralStudents = unknownColumns.count > 1
    if let warning = warning(aboutGroupIn: unknownColumns) { handIn.warnings.append(warning) }
    if handIn.student == nil && !students.isEmpty && !answerColumns.isEmpty {
      handIn.warnings.append("the row has no name; if it continues the row above, repeat the name")
    }
    return handIn
  }

  /// Students share their tasks. Columns that only one row fills may instead be the students of a tutor or a section.
  private func warning(aboutGroupIn columns: [Int]) -> String? {
    guard let header, columns.count > 1, columns.allSatisfy(header.columns.indices.contains) else { return nil }
    guard columns.allSatisfy({ tokenCounts[$0] == 1 }) else { return nil }
    let headings = columns.map { header.columns[$0].heading }
    guard tokenRows.count > 1 || headings.allSatisfy(HandIn.looksLikeName) else { return nil }
    let examples = "\(SourceText.excerpt(headings[0])) and \(SourceText.excerpt(headings[1]))"
    return "\(examples) are graded as this student's tasks; if they are students, give each a row"
  }

  private func warnings(about row: CSV.Row) -> [String] {
    guard let header else { return [] }
    if !Self.hasToken(row) && ClassHeader.hasHeadings(row, tokenColumn: 0) {
      return ["the row looks like another header, but the first one applies below it too; put each table in a file of its own"]
    }
    if students.isShifted(row) { return ["the row has more cells than the header, so check its name"] }
    let foreign = zip(header.columns, row.cells).first { TokenSearch.hasToken($1) && header.mayHoldOthersWork($0) }
    guard let heading = foreign?.0.heading else { return [] }
    return ["the work in the column \(SourceText.excerpt(heading)) counts for this student; if it is someone else's, remove the column"]
  }

  /// The columns may be separated by single spaces.
  private func spacedLabel(of row: CSV.Row) -> String? { students.isEmpty ? TokenSearch.label(in: row[0]) : nil }

  private func isTaskColumn(_ column: Int) -> Bool {
    guard let header, header.columns.indices.contains(column) else { return false }
    return Self.namesTask(header.columns[column].heading)
  }

  private static func namesTask(_ text: String) -> Bool { ClassColumn(heading: text).kind == .answer || ClassColumn.isTaskLabel(text) }

  private static func shareNoWord(_ one: String, _ other: String) -> Bool {
    Set(HeadingWord.words(of: one).map { $0.text }).isDisjoint(with: HeadingWord.words(of: other).map { $0.text })
  }

  private static func hasToken(_ row: CSV.Row) -> Bool { row.cells.contains { TokenSearch.hasToken($0) } }

  /// Whether a row is empty, a rule, a comment, a code fence, Excel's declaration of the separator, or a count such as `(2 rows)`.
  private static func isDecoration(_ row: CSV.Row) -> Bool {
    if row.cells.allSatisfy({ CellSeparator.isRule($0) }) { return true }
    let isCount = row[0].hasPrefix("(") && (row[0].hasSuffix(" rows)") || row[0].hasSuffix(" row)"))
    return row.filledCount == 1 && !hasToken(row) && (isCount || ["#", "```", "sep="].contains { row[0].hasPrefix($0) })
  }

  /// If the rows are tasks and the columns are students, returns a table with a row for each student.
  private static func transposed(_ rows: [CSV.Row]) -> [CSV.Row]? {
    guard let first = rows.firstIndex(where: { hasToken($0) }) else { return nil }
    let tokenRows = rows.filter { hasToken($0) }
    let start = tokenRows.compactMap { $0.cells.firstIndex { TokenSearch.hasToken($0) } }.min() ?? 0
    let above = rows[..<first].filter { row in row.cells.dropFirst(start).contains { !$0.isEmpty } }
    let widest = above.max { $0.filledCount < $1.filledCount }
    guard let names = above.first(where: { ClassColumn(heading: $0[0]).isName }) ?? widest else { return nil }
    let listsTasks = names.cells.indices.contains { column in
      guard tokenRows.allSatisfy({ !$0[column].isEmpty && !TokenSearch.hasToken($0[column]) }) else { return false }
      return ClassColumn(heading: names[column]).listsTasks || tokenRows.allSatisfy { namesTaskAlone($0[column]) }
    }
    // An empty column is that of a student who handed in nothing.
    let columns = names.cells.indices.filter { column in
      let isEmpty = tokenRows.allSatisfy { $0[column].isEmpty }
      return !names[column].isEmpty && (isEmpty || tokenRows.contains { TokenSearch.hasToken($0[column]) })
    }
    let hasStudentColumn = names.cells.indices.contains { column in
      let isFilled = tokenRows.contains { !$0[column].isEmpty && !namesTaskAlone($0[column]) && !TokenSearch.hasToken($0[column]) }
      return isFilled && ClassColumn(heading: names[column]).identifiesStudent
    }
    guard listsTasks, !hasStudentColumn, columns.count > 1, !columns.contains(where: { namesTaskAlone(names[$0]) }) else { return nil }
    let header = CSV.Row(line: names.line, cells: ["Name"] + tokenRows.map { _ in "Task" })
    return [header] + columns.map { column in CSV.Row(line: names.line, cells: [names[column]] + tokenRows.map { $0[column] }) }
  }

  /// Unlike ``namesTask(_:)``, this is false for "Anna Link".
  private static func namesTaskAlone(_ text: String) -> Bool {
    if ClassColumn.isTaskLabel(text) { return true }
    let words = HeadingWord.words(of: text)
    let isPersonal = words.count > 1 && words.allSatisfy { !$0.isNumber && $0.spelling != $0.text } && !namesTask(words[0].text)
    return namesTask(text) && !isPersonal
  }
}

// Choosing the separator, and telling a table from other text.
extension ClassTable {
  /// Grows with the share of rows that have a name, and that are as wide as the first row.
  private var fit: Double {
    let width = (header?.row ?? tokenRows[0]).cells.count
    let regularCount = tokenRows.count { width > 1 && $0.cells.count == width }
    return Double(regularCount + labelledCount) / Double(tokenRows.count) + (hasHeader ? 1 : 0)
  }

  private var hasHeader: Bool { (header?.row.filledCount ?? 0) > 1 }
  private var labelledCount: Int { tokenRows.count { !Self.texts(in: $0).isEmpty } }

  var listsTasks: Bool {
    let columns = header?.columns ?? []
    let hasTaskColumn = columns.indices.contains { column in
      columns[column].listsTasks && !tokenRows.contains { TokenSearch.hasToken($0[column]) }
    }
    let labels = tokenRows.compactMap { Self.texts(in: $0).first ?? TokenSearch.label(in: $0[0]) }
    return students.isEmpty && !labels.isEmpty && (hasTaskColumn || labels.allSatisfy { Self.namesTask($0) })
  }

  private func isPlausible(isExpected: Bool) -> Bool {
    let isSavedHandIn = (header?.row ?? rows[0])[0] == HandIn.firstLine
    if listsTasks || isSavedHandIn { return false }
    let isLabelled = labelledCount * 2 > tokenRows.count
    let hasUnknownHeadings = header == nil && rows[0].filledCount > 1 && !Self.hasToken(rows[0])
    if isExpected { return isLabelled || tokenRows.count > 1 || hasUnknownHeadings }
    guard isLabelled else { return isSeparatedBySpaces }
    guard hasHeader, let header else {
      return tokenRows.count > 1 && rows[0].filledCount > 1 && rows.allSatisfy { $0.cells.count > 1 }
    }
    if tokenRows.count > 1 && header.columns.contains(where: { $0.identifiesStudent }) { return true }
    return header.columns.contains { column in
      if column.kind == .name && column.heading.hasSuffix("?") { return true }
      let isShort = HeadingWord.words(of: column.heading).count { !$0.isNumber } <= Self.headingWordCountMax
      return isShort && (column.identifiesStudent || column.kind == .answer)
    }
  }

  /// Whether there is only one column, with a heading such as `name token`.
  private var isSeparatedBySpaces: Bool {
    guard let header, header.row.cells.count == 1 else { return false }
    let kinds = HeadingWord.words(of: header.row[0]).map { ClassColumn(heading: $0.text).kind }
    return kinds.first == .name && kinds.last == .answer && tokenRows.allSatisfy { TokenSearch.label(in: $0[0]) != nil }
  }

  private static func texts(in row: CSV.Row) -> [String] {
    row.cells.filter { !$0.isEmpty && !TokenSearch.hasToken($0) }.map { singleLine($0) }
  }
}
