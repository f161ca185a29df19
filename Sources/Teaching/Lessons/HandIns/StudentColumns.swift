import Tables
import TextFormats

/// The columns of a class's table that say who a row's student is.
struct StudentColumns {
  private let columns: [ClassColumn]
  private let rows: [CSV.Row]
  private var name: Int?
  private var firstName: Int?
  private var lastName: Int?
  private var address: Int?
  private var identifier: Int?
  /// The likeliest column of names, if no heading says where they are.
  private var guess: Int?
  /// The columns that could have been chosen instead.
  private var rivals: [Int] = []

  init(columns: [ClassColumn], rows: [CSV.Row]) {
    self.columns = columns
    self.rows = rows
    let names = ranked(.name)
    name = names.first
    firstName = ranked(.firstName).first
    lastName = ranked(.lastName).first
    address = ranked(.address).first
    identifier = ranked(.identifier).first
    if chosen.contains(where: { columns[$0].isPlain }) {
      // Beside "Your name", a column such as "Emergency contact's last name" adds nothing.
      name = name.flatMap { columns[$0].isPlain ? $0 : nil }
      firstName = firstName.flatMap { columns[$0].isPlain ? $0 : nil }
      lastName = lastName.flatMap { columns[$0].isPlain ? $0 : nil }
    }
    if firstName != nil && lastName != nil { name = nil }
    for column in chosen { rivals += ranked(columns[column].kind).dropFirst().filter { isRival($0, of: column) } }
    guard chosen.isEmpty && address == nil && identifier == nil else { return }
    let guesses = guesses()
    guess = guesses.first
    rivals = Array(guesses.dropFirst().filter { isWords($0) })
  }

  private var chosen: [Int] { [firstName, name, lastName].compactMap { $0 } }

  var isEmpty: Bool { chosen.isEmpty && address == nil && identifier == nil && guess == nil }

  func student(in row: CSV.Row) -> String? {
    let first = value(firstName, in: row)
    let last = value(lastName, in: row)
    // Beside a column for one part of the name, "Name" may be either the other part or the whole.
    guard let name = value(name, in: row) else {
      let parts = [first, last].compactMap { $0 }
      return parts.isEmpty ? nil : parts.joined(separator: " ")
    }
    if let first, !name.contains(text: first) { return "\(first) \(name)" }
    if let last, !name.contains(text: last) { return "\(name) \(last)" }
    return name
  }

  func identifier(in row: CSV.Row) -> String? { value(address, in: row) ?? value(identifier, in: row) }

  func guessedStudent(in row: CSV.Row) -> String? { value(guess, in: row) }

  /// Such as `the column "Your name"`.
  var source: String? {
    let used = chosen.isEmpty ? [address ?? identifier ?? guess].compactMap { $0 } : chosen
    if used.isEmpty { return nil }
    return (used.count > 1 ? "the columns " : "the column ") + used.map { title($0) }.joined(separator: " and ")
  }

  /// Why the names may be someone else's.
  var warning: String? {
    let remedy = "if that is wrong, call the students' column \"Name\""
    guard let source else { return "no column names the students; add one that is called \"Name\"" }
    if let rival = rivals.first { return "the names are from \(source), not \(title(rival)); \(remedy), and rename the other" }
    let isDoubtful = chosen.contains { !columns[$0].isPlain } || (guess != nil && !columns.isEmpty)
    if isDoubtful { return "the names are from \(source), which may not be the students'; \(remedy)" }
    var identifiers: [String: String] = [:]
    for row in rows {
      guard let student = student(in: row), let identifier = identifier(in: row).map({ Keyword.folded($0) }) else { continue }
      if identifiers[student, default: identifier] != identifier {
        return "\(SourceText.excerpt(student)) in \(source) has several addresses or IDs, and may be several people"
      }
      identifiers[student] = identifier
    }
    return nil
  }

  /// Whether a separator within a cell may have moved other text into the column of names.
  func isShifted(_ row: CSV.Row) -> Bool {
    let isLong = !columns.isEmpty && row.cells.dropFirst(columns.count).contains { !$0.isEmpty }
    let hasMisplacedText = columns.indices.contains { columns[$0].kind == .answer && value($0, in: row) != nil }
    return isLong && (hasMisplacedText || chosen.contains { $0 > 0 })
  }

  private func title(_ column: Int) -> String {
    let heading = columns.indices.contains(column) ? columns[column].heading : ""
    if heading.isEmpty { return "\(column + 1)" }
    let isRepeated = columns.count { $0.heading == heading } > 1
    return SourceText.excerpt(heading) + (isRepeated ? " (column \(column + 1))" : "")
  }

  private func value(_ column: Int?, in row: CSV.Row) -> String? {
    guard let column, !TokenSearch.hasToken(row[column]) else { return nil }
    let text = singleLine(row[column])
    return text.isEmpty ? nil : text
  }

  private func values(_ column: Int) -> [String] { rows.compactMap { value(column, in: $0) } }

  /// The columns of a kind that have values. Students have more different names than their tutors.
  private func ranked(_ kind: ClassColumn.Kind) -> [Int] {
    let filled = columns.indices.filter { columns[$0].kind == kind && !values($0).allSatisfy { ClassColumn.isTaskLabel($0) } }
    let varied = byVariety(filled)
    return varied.filter { columns[$0].isPlain } + varied.filter { !columns[$0].isPlain }
  }

  private func byVariety(_ candidates: [Int]) -> [Int] {
    let counted = candidates.map { (column: $0, count: Set(values($0)).count) }
    return counted.sorted { $0.count > $1.count }.map { $0.column }
  }

  private func isRival(_ other: Int, of column: Int) -> Bool {
    let differs = rows.contains { row in value(other, in: row).map { $0 != value(column, in: row) } ?? false }
    return differs && columns[other].isPlain == columns[column].isPlain
  }

  /// The columns of text that may be names. Dates and numbers come last.
  private func guesses() -> [Int] {
    let width = rows.map { $0.cells.count }.max() ?? 0
    let candidates = (0..<width).filter { column in
      let kind = columns.indices.contains(column) ? columns[column].kind : .other
      let hasTokens = rows.contains { TokenSearch.hasToken($0[column]) }
      return kind == .other && !hasTokens
        && !values(column).allSatisfy { ClassColumn(heading: $0).kind == .answer || ClassColumn.isTaskLabel($0) }
    }
    let varied = byVariety(candidates)
    return varied.filter { isWords($0) } + varied.filter { !isWords($0) }
  }

  private func isWords(_ column: Int) -> Bool { values(column).contains { $0.unicodeScalars.first?.properties.isAlphabetic == true } }
}
