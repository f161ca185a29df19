import TextFormats

/// The round trips between named sites, read from a matrix or from lines of pairs.
public struct RoundTripTable: Sendable {
  public struct Problem: Error, Hashable, Sendable {
    public let message: String
    public let line: Int?

    init(_ message: String, line: Int? = nil) {
      self.message = message
      self.line = line
    }

    public func text(in file: String) -> String { file + (line.map { ":\($0)" } ?? "") + ": " + message }
  }

  /// The rows and columns that spreadsheets add, which are not sites.
  private static let summaryLabels: [String] = ["total", "grand total", "sum", "average", "avg", "mean", "median", "min", "max"]

  /// The sites that have a measurement, in the order of the file.
  let sites: [SiteName]
  private let trips: [SiteName: [RoundTrip]]
  private let decimalMarks: Set<Unicode.Scalar>

  /// Reads the text with each separator, and keeps the reading that looks most like a network.
  public init(_ text: String) throws(Problem) {
    let lines = SourceText.lines(of: text)
    let readings = TableSyntax.allCases.map { syntax in TableBlock.blocks(of: syntax.rows(of: lines)).flatMap { $0.measurements } }
    let scores = readings.map(Self.score)
    let best = scores.indices.max { scores[$0] < scores[$1] } ?? 0
    let measured = readings[best].filter { $0.cell.number != nil }
    if measured.isEmpty {
      throw Problem(
        "no round trips found; expected a matrix with the sites' names in its first row and column, or lines such as: Paris Tokyo 218")
    }
    var seen = Set(Self.summaryLabels.map { SiteName($0) })
    sites = (measured.map { $0.from } + measured.map { $0.to }).filter { seen.insert($0).inserted }
    trips = Dictionary(grouping: readings[best]) { $0.from }
    decimalMarks = Set(measured.compactMap { $0.cell.number?.decimalMark })
  }

  /// A wrong separator may find numbers too, but their names rarely occur as both a source and a destination.
  private static func score(_ trips: [RoundTrip]) -> (linked: Int, measured: Int) {
    let measured = trips.filter { $0.cell.number != nil }
    let linked = Set(trips.map { $0.from }).intersection(trips.map { $0.to })
    let linkedCount = measured.count { $0.flaw == nil && (linked.contains($0.from) || linked.contains($0.to)) }
    return (linkedCount, measured.count)
  }

  public var siteNames: [String] { sites.map { $0.text } }

  /// The round trip between two sites: the mean of both directions, if the table has both.
  func microseconds(between one: SiteName, and other: SiteName, warnings: inout [Problem]) throws(Problem) -> Double {
    let directions = [trips(from: one, to: other), trips(from: other, to: one)]
    var values: [Double] = []
    for direction in directions {
      if let value = try microseconds(of: direction, warnings: &warnings) { values.append(value) }
    }
    if !values.isEmpty { return values.reduce(0, +) / Double(values.count) }
    let cells = directions.joined()
    let hint = cells.contains { $0.cell.number != nil } ? " (0 counts as missing)" : ""
    throw Problem("no round trip between \(one.quoted) and \(other.quoted) in either direction\(hint)", line: cells.first?.line)
  }

  private func trips(from: SiteName, to: SiteName) -> [RoundTrip] { trips[from, default: []].filter { $0.to == to } }

  /// A page may repeat its table for earlier dates, but one table must not contradict itself.
  private func microseconds(of trips: [RoundTrip], warnings: inout [Problem]) throws(Problem) -> Double? {
    var first: (trip: RoundTrip, value: Double)?
    for trip in trips {
      guard let value = try trip.microseconds(decimalMarks: decimalMarks) else { continue }
      if first == nil { first = (trip, value) }
      guard let first, first.value != value else { continue }
      let conflict = "line \(first.trip.line) says \(SourceText.excerpt(first.trip.cell.text))"
      if trip.headerLine == first.trip.headerLine { throw trip.problem("\(conflict), so remove one of them") }
      warnings.append(trip.problem("\(conflict), and the first table counts wherever they differ"))
      break
    }
    return first?.value
  }
}
