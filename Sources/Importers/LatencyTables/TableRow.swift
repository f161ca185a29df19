import Tables
import TextFormats

/// A row of a table of round trips.
struct TableRow: Sendable {
  let line: Int
  var cells: [TableCell]
  /// Whether an empty line comes before it.
  var followsGap: Bool = false

  /// A row may end early. Its missing cells are empty.
  subscript(column: Int) -> TableCell { cells.indices.contains(column) ? cells[column] : .empty }

  var names: [SiteName] { cells.compactMap { $0.name } }

  var numberColumns: [Int] { cells.indices.filter { cells[$0].number != nil } }

  /// The row as a line of prose.
  var text: String {
    let joined = cells.map { $0.text }.filter { !$0.isEmpty }.joined(separator: " ")
    return SourceText.trimmed(joined.unicodeScalars.drop { $0 == "#" || $0 == "/" })
  }

  /// The columns of the names that precede the row's values. A row number may come before them.
  var labelColumns: [Int] {
    guard let first = cells.firstIndex(where: { $0.name != nil }) else { return [] }
    return (first..<cells.count).prefix { cells[$0].number == nil }.filter { cells[$0].name != nil }
  }

  /// Whether the row has nothing but units, after a label such as "Unit".
  var isUnitRow: Bool {
    let units = cells.dropFirst().filter { !$0.isBlank }
    let isAllUnits = units.allSatisfy { $0.bareUnit != nil || ($0.number == nil && Quantity($0.text).subject == .other) }
    return isAllUnits && self[0].number == nil && cells.contains { $0.bareUnit != nil }
  }
}

extension [TableRow] {
  /// Gives the rows of a square of numbers the names in its header. Only an empty or zero diagonal shows that both have the same order.
  func namingMatrixRows() -> [TableRow] {
    var rows = self
    for position in indices {
      let header = self[position].cells
      guard header.count > 1, header.allSatisfy({ $0.name != nil }) else { continue }
      let body = self[(position + 1)...].prefix { $0.cells.count == header.count && $0.names.isEmpty }
      guard body.count == header.count else { continue }
      let diagonal = body.enumerated().map { column, row in row[column] }
      guard diagonal.allSatisfy({ $0.isBlank || $0.isZero }) else { continue }
      for (row, name) in zip(body.indices, header) { rows[row].cells.insert(name, at: 0) }
    }
    return rows
  }

  /// Gives `Sao Paulo` and `São Paulo` one name. Spellings that share a row stay apart, as `us-east-1` and `us-east1` may.
  func unifyingNames() -> [TableRow] {
    var firstSpellings: [String: SiteName] = [:]
    var contested: Set<String> = []
    for row in self {
      let names = row.names
      for name in names where firstSpellings[name.looseKey] == nil { firstSpellings[name.looseKey] = name }
      contested.formUnion(Set(names).map { $0.looseKey }.counts().filter { $0.value > 1 }.keys)
    }
    return map { original in
      var row = original
      for column in row.cells.indices {
        guard let key = row.cells[column].name?.looseKey, !contested.contains(key) else { continue }
        row.cells[column].name = firstSpellings[key]
      }
      return row
    }
  }
}
