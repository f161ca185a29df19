/// A row of a table of round trips.
struct TableRow: Sendable {
  let line: Int
  var cells: [TableCell]

  /// A row may end early. Its missing cells are empty.
  subscript(column: Int) -> TableCell { cells.indices.contains(column) ? cells[column] : .empty }

  var names: [SiteName] { cells.compactMap { $0.name } }

  var numberColumns: [Int] { cells.indices.filter { cells[$0].number != nil } }

  /// The columns of the names that precede the row's values. A row number may come before them.
  var labelColumns: [Int] {
    guard let first = cells.firstIndex(where: { $0.name != nil }) else { return [] }
    return (first..<cells.count).prefix { cells[$0].number == nil }.filter { cells[$0].name != nil }
  }

  /// The unit, if the row has nothing but the same unit under several headings.
  var repeatedUnit: TimeUnit? {
    let units = cells.dropFirst().filter { !$0.isBlank }.map { $0.unit ?? TimeUnit(word: $0.text) }
    return Set(units).count == 1 && (units.count > 1 || self[0].isBlank) ? units[0] : nil
  }
}
