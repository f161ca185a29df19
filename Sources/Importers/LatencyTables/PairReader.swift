import Tables
import TextFormats

/// Reads a table in which each row has two sites and their round trip, perhaps among other columns.
struct PairReader {
  private struct Link {
    let from: SiteName
    let to: SiteName
    let columns: [Int]
  }

  private let block: TableBlock
  /// The heading of each column. It is empty if the table has no header that fits its rows.
  private let headings: [String]
  private let siteColumns: SiteColumns?
  private let title: TableTitle
  /// Whether the rows come from JSON, where the cells without a heading are the keys that lead to the last cell.
  private let isJSON: Bool

  init(_ block: TableBlock, wanted: Set<String>, isJSON: Bool = false) {
    self.block = block
    self.isJSON = isJSON
    let header = block.header
    let isAligned = block.rows.prefix(2).contains { $0.cells.count == header.cells.count }
    let groups = isAligned ? Self.groupHeadings(of: block) : nil
    let own = isAligned ? header.cells.map { $0.text } : []
    let whole = own.indices.map { SourceText.trimmed((groups?[$0] ?? "") + " " + own[$0]) }
    // Two columns with one heading are rivals, and not samples.
    headings = whole.indices.map { whole[$0].isEmpty || !whole[..<$0].contains(whole[$0]) ? whole[$0] : "\(whole[$0]) #\($0 + 1)" }
    siteColumns = SiteColumns(headings: headings, rows: block.rows, wanted: wanted)
    // Without columns of its own, the header is a title. It may also be one that happens to have as many words as a row.
    let firstNumber = block.rows.first?.numberColumns.first ?? 0
    let prose = isAligned ? own.prefix(min(firstNumber, 2)).joined(separator: " ") : header.text
    let isTitle = !prose.isEmpty && !isJSON && (!isAligned || Quantity(prose).isDescriptive)
    title = block.title(above: isTitle ? [prose] : [], omitting: groups == nil ? 0 : 1)
  }

  /// The upper row of a header such as `RTT,,Jitter,` above `avg,max,avg,max`. A merged cell is saved in its first column.
  private static func groupHeadings(of block: TableBlock) -> [String]? {
    guard let row = block.preamble.last, row.cells.count == block.header.cells.count, !block.header.followsGap else { return nil }
    let hasGroups = Set(row.names).count < row.cells.count && row.cells.dropFirst().contains { !$0.isBlank }
    guard hasGroups else { return nil }
    return row.cells.indices.map { column in row.cells[...column].last { !$0.isBlank }?.text ?? "" }
  }

  /// The values of the column that is likeliest to hold round trips.
  var measurements: [RoundTrip] {
    var quantities = QuantityCache()
    let links = rowsWithSources.compactMap { row in link(in: row).map { (row: row, link: $0) } }
    let numberColumns = Set(links.flatMap { $0.row.numberColumns }).sorted()
    var trips: [RoundTrip] = []
    for (row, link) in links {
      let columns = valueColumns(in: row, link: link, among: numberColumns, quantities: &quantities)
      for column in columns {
        let source = source(ofColumn: column, in: row, link: link, quantities: &quantities)
        var trip = RoundTrip(from: link.from, to: link.to, cell: row[column], line: row.line, source: source)
        trip.flaw = flaw(of: trip, in: row, link: link)
        trips.append(trip)
      }
    }
    return (isJSON ? Self.withoutStrayNumbers(trips) : trips).ofBestColumn(title: title.quantity)
  }

  /// Merged cells and pandas' groups name a source only in its first row. A table that repeats its sources has no such cells.
  private var rowsWithSources: [TableRow] {
    guard let column = siteColumns?.source, !isJSON else { return block.rows }
    let sources = block.rows.compactMap { $0[column].name }
    guard Set(sources).count == sources.count else { return block.rows }
    var rows = block.rows
    for position in rows.indices.dropFirst() where rows[position].cells.indices.contains(column) && rows[position][column].text.isEmpty {
      rows[position].cells[column] = rows[position - 1][column]
    }
    return rows
  }

  /// A document may have coordinates or settings at the same depth as its round trips.
  private static func withoutStrayNumbers(_ trips: [RoundTrip]) -> [RoundTrip] {
    let columns = Dictionary(grouping: trips) { $0.source.column }
    let sites = columns.mapValues { Set($0.linked.map { $0.from }) }
    let kept = trips.filter { sites[$0.source.column]?.contains($0.from) == true }
    return kept.isEmpty ? trips : kept
  }

  private func link(in row: TableRow) -> Link? {
    if let siteColumns {
      guard let from = row[siteColumns.source].name, let to = row[siteColumns.destination].name else { return nil }
      return Link(from: from, to: to, columns: [siteColumns.source, siteColumns.destination])
    }
    let routes = row.cells.indices.compactMap { column in row[column].route.map { (column: column, route: $0) } }
    let labels = row.labelColumns
    if let found = routes.first(where: { $0.route.hasArrow }) ?? (labels.count == 1 || isJSON ? routes.last : nil) {
      return Link(from: found.route.from, to: found.route.to, columns: [found.column])
    }
    guard !isJSON, labels.count > 1, let from = row[labels[0]].name, let to = row[labels[1]].name else { return nil }
    return Link(from: from, to: to, columns: [labels[0], labels[1]])
  }

  private func valueColumns(in row: TableRow, link: Link, among numberColumns: [Int], quantities: inout QuantityCache) -> [Int] {
    if isJSON { return [row.cells.count - 1] }
    let next = (link.columns.max() ?? 0) + 1
    if headings.isEmpty {
      return [row.numberColumns.first { $0 >= next } ?? (next < row.cells.count ? next : row.numberColumns.last ?? next)]
    }
    // A latency column counts even if it has no numbers, so that an unknown column cannot take its place.
    return headings.indices.filter { column in
      let quantity = quantities.quantity(of: headings[column], isColumn: true)
      let isLatency = quantity.subject == .latency && quantity.isPlain
      let isRowNumber = column < next - 1 && headings[column].isEmpty
      return !link.columns.contains(column) && !isRowNumber && (isLatency || numberColumns.contains(column))
    }
  }

  private func flaw(of trip: RoundTrip, in row: TableRow, link: Link) -> String? {
    let numbers = row.cells.dropFirst((link.columns.max() ?? 0) + 1).filter { cell in
      cell.number != nil || (cell.text.hasSuffix(",") && TableNumber(String(cell.text.unicodeScalars.dropLast())) != nil)
    }
    let isBeyondHeader = row.cells.count > headings.count && block.rows.contains { $0.cells.count == headings.count }
    let isUnlabelled = headings.isEmpty || isBeyondHeader
    guard isUnlabelled, numbers.count > 1 else { return nil }
    return "\(trip.subject) has \(numbers.count) numbers; expected one, or a header that calls one of them \"rtt\""
  }

  /// Other cells of the row may say what the value is, as in `Oslo,Lima,jitter,3,ms`.
  private func source(ofColumn column: Int, in row: TableRow, link: Link, quantities: inout QuantityCache) -> TableSource {
    let heading = headings.indices.contains(column) ? headings[column] : ""
    var quantity = quantities.quantity(of: heading, isColumn: true)
    let namesSubject = quantity.subject != nil
    var labels: [String] = []
    for other in row.cells.indices.reversed() where other != column && !link.columns.contains(other) {
      let otherHeading = headings.indices.contains(other) ? headings[other].lowercased() : ""
      let isKey = isJSON && otherHeading.isEmpty
      let isPercentile = ["percentile", "quantile"].contains(otherHeading)
      guard row[other].name != nil || isPercentile else { continue }
      var text = row[other].text
      if let level = Double(text), isPercentile { text = level == 0.5 ? "p50" : "p" + text }
      var label = quantities.quantity(of: text, isColumn: isKey && other == column - 1)
      // A cell "940 Mbps" is a value of its own.
      if label.subject == .other && text.unicodeScalars.first.map(ScalarScanner.isDigit) == true { continue }
      // A cell "us" may be a country.
      let isUnitColumn = otherHeading.contains(text: "unit") || (otherHeading.isEmpty && abs(other - column) == 1)
      if row[other].bareUnit != nil && !isUnitColumn { continue }
      if isUnitColumn && row[other].bareUnit != nil { label.unit = row[other].bareUnit }
      if label.isPlain && label.subject == .other { quantity.subject = .other }
      if labels.isEmpty && isKey {
        quantity.isPlain = label.isPlain
        quantity.qualifiers = label.qualifiers
      }
      if isKey || (label.isDescriptive && (label.isPlain || !namesSubject)) { labels.insert(text, at: 0) }
      quantity = quantity.or(label)
    }
    if headings.isEmpty {
      // As in `Oslo -> Lima: 105 ms each way`.
      let remark = row.cells.dropFirst(column + 1).compactMap { $0.name?.text }.joined(separator: " ")
      quantity.path = quantity.path ?? quantities.quantity(of: remark, isColumn: false).path
    }
    let name = (heading.isEmpty ? labels : [heading] + labels).joined(separator: isJSON ? "." : ": ")
    return TableSource(line: block.line, title: title.text, column: name.isEmpty ? nil : name, quantity: quantity)
  }
}

/// Headings and labels repeat in every row.
private struct QuantityCache {
  private var known: [Bool: [String: Quantity]] = [:]

  mutating func quantity(of text: String, isColumn: Bool) -> Quantity {
    if let quantity = known[isColumn]?[text] { return quantity }
    let quantity = Quantity(text, isColumn: isColumn)
    known[isColumn, default: [:]][text] = quantity
    return quantity
  }
}
