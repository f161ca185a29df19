import Simulation
import TextFormats

/// Reads a table that has a row and a column for each site.
struct MatrixReader {
  /// Which cells the rows omit altogether, as they must if spaces separate the cells.
  private enum Shape: CaseIterable {
    case lowerTriangle, lowerWithDiagonal, upperTriangle, upperWithDiagonal, withoutDiagonal

    func columns(ofRow own: Int, count: Int) -> [Range<Int>] {
      switch self {
      case .lowerTriangle: [0..<own]
      case .lowerWithDiagonal: [0..<own + 1]
      case .upperTriangle: [own + 1..<count]
      case .upperWithDiagonal: [own..<count]
      case .withoutDiagonal: [0..<own, own + 1..<count]
      }
    }
  }

  private struct Row {
    let site: SiteName
    let values: [TableCell]
    let line: Int
    /// The other labels, which may say what the row holds.
    let labels: [String]
  }

  /// A longer round trip within one site means that the row is shifted.
  private static let diagonalMicrosecondsMax: Double = 25_000

  private let rows: [Row]
  private let headings: [TableCell]
  private let columnSites: [SiteName?]
  private let columnOfSite: [SiteName: Int]
  /// The columns of the sites that also have a row, in ascending order.
  private let requiredColumns: [Int]
  private let title: TableTitle
  private let headerLine: Int
  /// The header's cell above the rows' names, if it was taken for a title but could be the name of a site.
  private let doubtfulCorner: SiteName?

  /// The first site of a lower triangle has no row. So if the header has no corner, that site's name looks like one.
  static func measurements(in block: TableBlock) -> [RoundTrip] {
    let reader = MatrixReader(block, cornerIsSite: false)
    let withDiagonal = reader.measurements
    guard let corner = reader.doubtfulCorner, reader.isLowerTriangle else { return withDiagonal }
    var withoutDiagonal = MatrixReader(block, cornerIsSite: true).measurements
    if withDiagonal.contains(where: { $0.flaw != nil }) { return withoutDiagonal }
    let isDiagonalZero = withDiagonal.allSatisfy { $0.from != $0.to || $0.cell.isZero }
    if isDiagonalZero { return withDiagonal }
    let remedy = "start that line with an empty cell, and then name only the sites"
    let flaw = "\(corner.quoted) on line \(block.line) may be a site or a title; \(remedy)"
    for position in withoutDiagonal.indices { withoutDiagonal[position].flaw = flaw }
    return withoutDiagonal
  }

  private init(_ block: TableBlock, cornerIsSite: Bool) {
    let labelColumn = Self.labelColumn(of: block)
    rows = block.rows.compactMap { row in
      let labels = row.labelColumns.filter { $0 != labelColumn }.map { row[$0].text }.filter { Quantity($0).isDescriptive }
      return row[labelColumn].name.map { Row(site: $0, values: Array(row.cells[(labelColumn + 1)...]), line: row.line, labels: labels) }
    }
    let sites = Set(rows.map { $0.site })
    let corner = block.header[labelColumn]
    let lacksCorner = cornerIsSite || corner.name.map(sites.contains) == true
    let cells = block.header.cells.dropFirst(lacksCorner ? labelColumn : labelColumn + 1)
    headings = cells.reversed().drop { $0.isBlank }.reversed()
    columnSites = Self.sites(of: headings, among: sites)
    let positions = columnSites.enumerated().compactMap { column, site in site.map { ($0, column) } }
    columnOfSite = Dictionary(positions, uniquingKeysWith: min)
    requiredColumns = positions.filter { sites.contains($0.0) }.map { $0.1 }
    let cornerText = TableRow(line: 0, cells: Array(block.header.cells.prefix(lacksCorner ? labelColumn : labelColumn + 1))).text
    let cornerQuantity = Quantity(cornerText)
    let isCornerTitle = cornerQuantity.isDescriptive || cornerQuantity.unit != nil
    title = block.title(above: isCornerTitle ? [cornerText] : [])
    headerLine = block.line
    let mayBeSite = !lacksCorner && !isCornerTitle && Endpoint(heading: corner.text) == nil
    doubtfulCorner = mayBeSite ? corner.name : nil
  }

  /// Whether the rows follow the order of the columns, and each has one number more than the row above.
  private var isLowerTriangle: Bool {
    guard rows.count > 1 else { return false }
    return rows.enumerated().allSatisfy { position, row in
      let isInOrder = position == headings.count || columnOfSite[row.site] == position
      return isInOrder && row.values.lastIndex { $0.number != nil } == position
    }
  }

  /// The column that names the rows. Other columns may number or group them.
  private static func labelColumn(of block: TableBlock) -> Int {
    let headings = Set(block.header.names)
    let matching = block.rows.flatMap { row in row.labelColumns.filter { row[$0].name.map(headings.contains) == true } }
    return matching.min() ?? block.rows.first?.labelColumns.first ?? 0
  }

  /// The headings may abbreviate the rows' names, as `eu-west-3` does `EU (Paris) eu-west-3`.
  private static func sites(of headings: [TableCell], among sites: Set<SiteName>) -> [SiteName?] {
    var owners: [SiteName: Set<SiteName>] = [:]
    for site in sites {
      for part in site.parts { owners[part, default: []].insert(site) }
    }
    let isAbbreviated = sites.isDisjoint(with: headings.compactMap { $0.name })
    return headings.map { heading in
      guard isAbbreviated, let name = heading.name, let found = owners[name], found.count == 1 else { return heading.name }
      return found.first
    }
  }

  private var measurements: [RoundTrip] {
    let shape = Shape.allCases.first { shape in rows.allSatisfy { columns(of: $0, in: shape) != nil } }
    let trips = rows.flatMap { row in
      if let shape, let columns = columns(of: row, in: shape) { return measurements(in: row, columns: columns, flaw: nil) }
      return measurements(in: row, columns: Array(headings.indices.prefix(row.values.count)), flaw: lengthFlaw(of: row))
    }
    return trips.ofBestColumn(title: title.quantity)
  }

  /// The column of each of the row's values, or nil if the row does not have that shape.
  private func columns(of row: Row, in shape: Shape) -> [Int]? {
    guard let own = columnOfSite[row.site] else { return row.values.count == headings.count ? Array(headings.indices) : nil }
    let ranges = shape.columns(ofRow: own, count: headings.count)
    return ranges.reduce(0) { $0 + $1.count } == row.values.count ? Array(ranges.joined()) : nil
  }

  private func lengthFlaw(of row: Row) -> String? {
    let lastRequired = requiredColumns.last { $0 != columnOfSite[row.site] } ?? 0
    let isShort = row.values.count <= lastRequired
    let isLong = row.values.dropFirst(headings.count).contains { $0.number != nil }
    // A decimal comma without quotes also pushes an empty cell beyond the last column.
    let isShifted = row.values.count > headings.count && rows.first?.values.count == headings.count && row.values.last?.isBlank == true
    guard isShort || isLong || isShifted else { return nil }
    return "the row of \(row.site.quoted) has \(counted(row.values.count, "value")), but line \(headerLine) names "
      + counted(headings.count, "column")
  }

  private func measurements(in row: Row, columns: [Int], flaw: String?) -> [RoundTrip] {
    let label = row.labels.joined(separator: " ")
    let source = TableSource(line: headerLine, title: title.text, column: label.isEmpty ? nil : label, quantity: Quantity(label))
    var trips: [RoundTrip] = zip(columns, row.values).compactMap { column, cell in
      guard let site = columnSites[column] else { return nil }
      var own = source
      own.quantity.unit = headings[column].unit ?? source.quantity.unit ?? title.quantity.unit
      var trip = RoundTrip(from: row.site, to: site, cell: cell, line: row.line, source: own)
      if columnOfSite[site] != column { trip.flaw = "line \(headerLine) names \(site.quoted) twice; expected one column for each site" }
      return trip
    }
    let flaw = flaw ?? trips.first { $0.from == $0.to }.flatMap(Self.diagonalFlaw)
    for position in trips.indices { trips[position].flaw = flaw ?? trips[position].flaw }
    return trips
  }

  private static func diagonalFlaw(_ trip: RoundTrip) -> String? {
    guard let microseconds = try? trip.microseconds(decimalMarks: []), microseconds > diagonalMicrosecondsMax else { return nil }
    return trip.problem("check that the row lines up with the names on line \(trip.source.line)").message
  }
}
