/// One table of a file: a header, if it has one, and the rows below it. Vendors' pages have several, with prose between them.
struct TableBlock {
  let header: TableRow
  private(set) var rows: [TableRow] = []
  /// The unit that the title or a row of units gives.
  private(set) var unit: TimeUnit?
  /// Every name in ``rows``.
  private(set) var names: Set<SiteName> = []
  private let headings: Set<SiteName>
  /// Whether the header has columns such as "from" and "to".
  private let namesEndpoints: Bool

  private init(header: TableRow, title: TableRow?) {
    self.header = header
    headings = Set(header.names)
    namesEndpoints = header.names.count > 2 && PairReader.siteColumns(in: header, among: Set(header.cells.indices)) != nil
    unit = title.flatMap(Self.unit(inTitle:))
  }

  static func blocks(of rows: [TableRow]) -> [TableBlock] {
    var blocks: [TableBlock] = []
    var block = TableBlock(header: TableRow(line: 0, cells: []), title: rows.first)
    var previous: TableRow?
    for row in rows {
      if let unit = row.repeatedUnit, Set(row.names).count <= 2, block.rows.isEmpty {
        block.unit = unit
      } else if block.isContinued(by: row) {
        block.rows.append(row)
        block.names.formUnion(row.names)
      } else if row.names.count > 1 {
        blocks.append(block)
        block = TableBlock(header: row, title: previous)
      }
      previous = row
    }
    return (blocks + [block]).filter { !$0.rows.isEmpty }
  }

  static func unit(inTitle row: TableRow) -> TimeUnit? {
    guard row.numberColumns.isEmpty else { return nil }
    return TimeUnit(heading: row.cells.filter { !$0.isBlank }.map { $0.text }.joined(separator: " "))
  }

  /// A row without numbers is usually a header or prose, but its values may also be missing or mistyped.
  private func isContinued(by row: TableRow) -> Bool {
    guard let column = row.labelColumns.first, let label = row[column].name else { return false }
    if !row.numberColumns.isEmpty { return true }
    let isCorner = header[column].name == label && row.names.count > 1
    let isMatrixRow = headings.contains(label) && !isCorner && row.names.count(where: headings.contains) == 1
    if isMatrixRow { return true }
    let isAdjacent = row.line <= (rows.last ?? header).line + 1
    if namesEndpoints && isAdjacent && row.cells.count == header.cells.count { return true }
    guard let last = rows.last, last.labelColumns.count > 1, isAdjacent else { return false }
    return row.names.contains(where: names.contains)
  }

  var measurements: [RoundTrip] { isMatrix ? MatrixReader(self).measurements : PairReader(self).measurements }

  private var isMatrix: Bool {
    let valueHeadings = Set(rows.flatMap { $0.numberColumns }).compactMap { header[$0].name }
    let labels = Set(rows.filter { !$0.numberColumns.isEmpty }.flatMap { $0.names })
    let pairCount = rows.count { $0.labelColumns.count > 1 }
    return valueHeadings.contains(where: labels.contains) || 2 * pairCount < rows.count
  }
}
