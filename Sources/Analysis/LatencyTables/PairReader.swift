import TextFormats

/// Reads a table in which each row has two sites and their round trip.
struct PairReader {
  private static let sourceWords: [String] = ["from", "source", "src", "origin"]
  private static let destinationWords: [String] = ["to", "destination", "dest", "dst", "target"]
  /// The words that single out one of several columns of numbers, best first.
  private static let valueWords: [String] = ["median", "p50", "avg", "average", "mean", "rtt", "latency", "ping", "trip", "ms"]

  private let block: TableBlock
  private let siteColumns: [Int]?
  private let valueColumn: Int?
  private let unit: TimeUnit?

  init(_ block: TableBlock) {
    self.block = block
    let header = block.header
    let numberColumns = Set(block.rows.flatMap { $0.numberColumns })
    let nameColumns = Set(header.cells.indices).subtracting(numberColumns)
    let isAligned = block.rows.first?.cells.count == header.cells.count
    siteColumns = isAligned ? Self.siteColumns(in: header, among: nameColumns) : nil
    valueColumn = isAligned ? Self.column(headed: Self.valueWords, in: header, among: numberColumns) : nil
    unit = valueColumn.flatMap { TimeUnit(heading: header[$0].text) } ?? TableBlock.unit(inTitle: header) ?? block.unit
  }

  /// The columns of the source and the destination, if the header names them.
  static func siteColumns(in header: TableRow, among columns: Set<Int>) -> [Int]? {
    let named = [sourceWords, destinationWords].compactMap { column(headed: $0, in: header, among: columns) }
    return Set(named).count == 2 ? named : nil
  }

  private static func column(headed words: [String], in header: TableRow, among columns: Set<Int>) -> Int? {
    let headings = header.cells.map { cell in
      cell.text.lowercased().unicodeScalars.split { !$0.properties.isAlphabetic && !ScalarScanner.isDigit($0) }.map { String($0) }
    }
    for word in words {
      let matching = headings.indices.filter { columns.contains($0) && headings[$0].contains(word) }
      if matching.count == 1 { return matching[0] }
    }
    return nil
  }

  var measurements: [RoundTrip] { block.rows.compactMap(measurement) }

  private func measurement(in row: TableRow) -> RoundTrip? {
    let columns = siteColumns ?? row.labelColumns
    guard columns.count > 1, let from = row[columns[0]].name, let to = row[columns[1]].name else { return nil }
    let numberColumns = row.numberColumns.filter { $0 > columns[1] }
    let column = valueColumn ?? numberColumns.first ?? columns[1] + 1
    var cell = row[column]
    if TimeUnit(word: row[column + 1].text) != nil && cell.number != nil { cell = TableCell(cell.text + row[column + 1].text) }
    var trip = RoundTrip(from: from, to: to, cell: cell, unit: unit, line: row.line, headerLine: block.header.line)
    let isChosenByHeader = valueColumn != nil && numberColumns.allSatisfy(block.header.cells.indices.contains)
    if numberColumns.count > 1 && !isChosenByHeader {
      trip.flaw = "\(trip.subject) has \(numberColumns.count) numbers; expected one, or a header that calls one of them \"rtt\""
    }
    return trip
  }
}
