import Tables
import TextFormats

/// The rows of headings above a class's table. A survey's export has several, such as `Q1` above `Your name`.
struct ClassHeader {
  /// The row with the most headings.
  let row: CSV.Row
  /// The number of rows up to the last row of headings.
  let end: Int
  let columns: [ClassColumn]

  /// - Parameters:
  ///   - rows: The rows before the first token. They may include titles, and students who handed in nothing.
  ///   - tokenColumn: The column of the first token.
  init?(rows: [CSV.Row], tokenColumn: Int) {
    let candidates = rows.indices.filter { position in
      let isWideEnough = rows[position].filledCount > 1 || !rows[position][tokenColumn].isEmpty
      return isWideEnough && rows[position].cells.contains { ClassColumn(heading: $0).kind != .other }
    }
    // A title above the header has fewer cells.
    guard let main = candidates.max(by: { rows[$0].filledCount < rows[$1].filledCount }) else { return nil }
    row = rows[main]
    let width = row.cells.count
    // Unlike "Teacher, Dr Reed", a row that groups the columns has only headings.
    let above = rows[..<main].suffix(1).filter { row in
      row.filledCount > 1 && row.cells.count == width && row.cells.allSatisfy { $0.isEmpty || ClassColumn(heading: $0).kind != .other }
    }
    let beforeImportRow = rows.firstIndex { Self.isImportRow($0) } ?? 0
    let below = rows.indices.dropFirst(main + 1).prefix { $0 <= beforeImportRow || Self.hasHeadings(rows[$0], tokenColumn: tokenColumn) }
    end = (below.last ?? main) + 1
    let own = [row] + below.map { rows[$0] }.filter { !Self.isImportRow($0) }
    columns = (0..<width).map { column in
      // A merged cell is saved in its first column.
      let spanning = own[0][column].isEmpty ? own[0].cells[..<column].filter { !$0.isEmpty }.suffix(1) : []
      let owners = spanning.map { ClassColumn(heading: $0) }.filter { $0.isAboutOtherPerson }
      let groups = above.compactMap { group in group.cells[...column].last { !$0.isEmpty } }.map { ClassColumn(heading: $0) }
      return Self.merged(own.map { ClassColumn(heading: $0[column]) }, groups: groups + owners)
    }
  }

  /// A quiz's export may also have the question, with the link that it starts from, beside the answer.
  func mayHoldOthersWork(_ column: ClassColumn) -> Bool {
    if column.mayHoldOthersWork { return true }
    return column.firstWord == "question" && columns.contains { $0.firstWord == "answer" || $0.firstWord == "response" }
  }

  /// Qualtrics ends its headings with a row such as `{"ImportId":"QID1"}`.
  private static func isImportRow(_ row: CSV.Row) -> Bool { row.cells.contains { $0.hasPrefix("{") && $0.contains(text: "ImportId") } }

  static func hasHeadings(_ row: CSV.Row, tokenColumn: Int) -> Bool {
    let columns = row.cells.filter { cell in !cell.unicodeScalars.contains { ScalarScanner.isDigit($0) } }.map { ClassColumn(heading: $0) }
    let asksForName = columns.contains { $0.isName && $0.isPlain } && !row[tokenColumn].isEmpty
    return asksForName || row.cells.contains("Open-Ended Response")
  }

  private static func merged(_ headings: [ClassColumn], groups: [ClassColumn]) -> ClassColumn {
    let telling = headings.last { $0.identifiesStudent } ?? headings.first { $0.kind != .other }
    guard let telling else { return groups.first { $0.identifiesStudent && headings[0].heading.isEmpty } ?? headings[0] }
    let owner = (groups + headings).first { $0.kind == .unrelated && $0.isAboutOtherPerson }
    guard let owner, telling.identifiesStudent else { return telling }
    return ClassColumn(heading: "\(owner.heading) \(telling.heading)")
  }
}
