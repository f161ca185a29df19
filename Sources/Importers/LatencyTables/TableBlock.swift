import Tables

/// One table of a file: a header, if it has one, and the rows below it. Vendors' pages have several, with prose between them.
struct TableBlock {
  private(set) var header: TableRow
  private(set) var rows: [TableRow] = []
  /// The rows of text between the previous table and the header.
  private(set) var preamble: [TableRow]
  private(set) var notes: [TableRow] = []
  /// The title of the previous table of the page.
  private var earlierTitle: TableTitle?
  /// Every name in ``rows``.
  private var names: Set<SiteName> = []
  private let headings: Set<SiteName>
  /// The columns with headings such as "from" and "to".
  private let endpointColumns: [Int]

  init(header: TableRow, rows: [TableRow] = [], preamble: [TableRow] = []) {
    self.header = header
    self.rows = rows
    self.preamble = preamble
    headings = Set(header.names)
    let endpoints = header.cells.map { Endpoint(heading: $0.text) }
    let namesBoth = header.names.count > 2 && endpoints.contains(.source) && endpoints.contains(.destination)
    endpointColumns = namesBoth ? endpoints.indices.filter { endpoints[$0] != nil } : []
  }

  static func blocks(of rows: [TableRow]) -> [TableBlock] {
    var blocks: [TableBlock] = []
    var block = TableBlock(header: TableRow(line: 0, cells: []))
    func start(header: TableRow) {
      if block.rows.isEmpty {
        let preamble = block.preamble + (header.line == block.header.line ? [] : [block.header]) + block.notes
        block = TableBlock(header: header, preamble: preamble.filter { !$0.cells.isEmpty })
        return
      }
      let preamble = block.notes
      block.notes = preamble.filter { !$0.followsGap && $0.line == block.rows[block.rows.count - 1].line + 1 && $0.line + 1 < header.line }
      blocks.append(block)
      block = TableBlock(header: header, preamble: preamble)
    }
    for original in rows.namingMatrixRows().unifyingNames() {
      let row = block.namingNumberedSites(in: original)
      if block.rows.isEmpty && !block.header.cells.isEmpty && row.isUnitRow {
        block.addUnits(row)
      } else if block.isContinued(by: row) {
        // A line such as "# Bandwidth" starts another table, even if no header follows it.
        if block.notes.contains(where: { Self.isTitle($0) }) { start(header: block.headerOfSection(at: row.line)) }
        block.notes = []
        block.rows.append(row)
        block.names.formUnion(row.names)
      } else if row.names.count > 1 {
        let repeatsHeader = !block.endpointColumns.isEmpty && block.notes.isEmpty && row.names == block.header.names
        if !repeatsHeader { start(header: row) }
      } else {
        block.notes.append(row)
      }
    }
    if block.rows.isEmpty && !blocks.isEmpty { blocks[blocks.count - 1].notes = block.preamble + [block.header] + block.notes }
    if !block.rows.isEmpty { blocks.append(block) }
    moveCaptionsUp(in: &blocks)
    for position in blocks.indices.dropFirst() { blocks[position].earlierTitle = blocks[position - 1].title(above: []) }
    return blocks
  }

  /// If the captions are below the tables, each would otherwise be the title of the next.
  private static func moveCaptionsUp(in blocks: inout [TableBlock]) {
    guard let first = blocks.first, let last = blocks.last?.notes.first else { return }
    let captions = blocks.dropFirst().compactMap { $0.preamble.first } + [last]
    let startsWithCaption = first.preamble.last.map(isNumberedCaption) == true
    let areNumbered = captions.allSatisfy(isNumberedCaption) && !startsWithCaption
    let areTitles = blocks.count > 1 && captions.allSatisfy(isTitle) && first.preamble.last.map(isTitle) != true
    guard captions.count == blocks.count, areNumbered || areTitles else { return }
    for position in blocks.indices {
      blocks[position].preamble = blocks[position].preamble.dropFirst(position == 0 ? 0 : 1) + [captions[position]]
    }
  }

  private static func isNumberedCaption(_ row: TableRow) -> Bool {
    let words = HeadingWord.words(of: row.text)
    return words.count > 1 && ["table", "tab", "figure", "fig"].contains(words[0].text) && words[1].isNumber
  }

  private static func isTitle(_ row: TableRow) -> Bool {
    let quantity = Quantity(row.text)
    return quantity.isDescriptive || quantity.unit != nil
  }

  /// A section has the columns of the table before it. A header that is only a line of prose does not carry over.
  private func headerOfSection(at line: Int) -> TableRow {
    let hasColumns = rows.isEmpty || isMatrix || !endpointColumns.isEmpty
    return TableRow(line: rows.isEmpty && header.line > 0 ? header.line : line, cells: hasColumns ? header.cells : [])
  }

  private mutating func addUnits(_ row: TableRow) {
    for column in header.cells.indices where row[column].name != nil && (column > 0 || row[column].bareUnit != nil) {
      let name = header[column].name
      header.cells[column] = TableCell("\(header[column].text) (\(row[column].bareUnit?.name ?? row[column].text))")
      header.cells[column].name = name
    }
  }

  /// Under the headings "from" and "to", a number is the name of a site.
  private func namingNumberedSites(in original: TableRow) -> TableRow {
    let isMatrixRow = original.names.contains(where: headings.contains)
    guard endpointColumns.count == 2, original.cells.count == header.cells.count, !isMatrixRow else { return original }
    var row = original
    for column in endpointColumns where Int(row[column].text) != nil { row.cells[column] = TableCell(name: row[column].text) }
    return row
  }

  /// A row without numbers is usually a header or prose, but its values may also be missing or mistyped.
  private func isContinued(by row: TableRow) -> Bool {
    guard let column = row.labelColumns.first, let label = row[column].name else { return false }
    if !row.numberColumns.isEmpty { return true }
    if row.names == header.names { return false }
    let isCorner = header[column].name == label && row.names.count > 1
    let isMatrixRow = headings.contains(label) && !isCorner && row.names.count(where: headings.contains) == 1
    if isMatrixRow && endpointColumns.isEmpty { return true }
    let isAdjacent = notes.isEmpty && !row.followsGap
    if !endpointColumns.isEmpty && row.cells.count == header.cells.count {
      let hasSites = endpointColumns.count { row[$0].name != nil && Endpoint(heading: row[$0].text) == nil } > 1
      return hasSites && (isAdjacent || (!row[0].isBlank && row.cells.contains { $0.isBlank }))
    }
    guard let last = rows.last, isAdjacent else { return false }
    if last[column].route != nil && row[column].route != nil { return true }
    return last.labelColumns.count > 1 && row.names.contains(where: names.contains)
  }

  var line: Int { header.line > 0 ? header.line : rows.first?.line ?? 0 }

  /// - Parameters:
  ///   - above: Any text of the header that describes the whole table.
  ///   - omitted: How many rows at the end of the preamble are part of the header.
  func title(above: [String], omitting omitted: Int = 0) -> TableTitle {
    var title = TableTitle(above: preamble.dropLast(omitted).map { $0.text } + above, below: notes.map { $0.text })
    if let earlierTitle, earlierTitle.quantity.subject != .other { title.continuePage(after: earlierTitle) }
    return title
  }

  func measurements(wanted: Set<String>) -> [RoundTrip] {
    isMatrix ? MatrixReader.measurements(in: self) : PairReader(self, wanted: wanted).measurements
  }

  private var isMatrix: Bool {
    let valueHeadings = Set(rows.flatMap { $0.numberColumns }).compactMap { header[$0].name }
    let labels = Set(rows.filter { !$0.numberColumns.isEmpty }.flatMap { $0.names })
    if valueHeadings.contains(where: { labels.contains($0) && !Quantity($0.text).isDescriptive }) { return true }
    let pairCount = rows.count { $0.names.count > 1 || $0.cells.contains { $0.route != nil } }
    let namesSites = valueHeadings.count > 1 && valueHeadings.allSatisfy { heading in labels.contains { $0.parts.contains(heading) } }
    return namesSites || (endpointColumns.isEmpty && 2 * pairCount < rows.count)
  }
}
