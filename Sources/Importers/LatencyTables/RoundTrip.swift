import TextFormats

/// What a table says about the round trip from one site to another. A flaw in it matters only if the user chooses both sites.
struct RoundTrip: Sendable {
  var from: SiteName
  var to: SiteName
  let cell: TableCell
  let line: Int
  fileprivate(set) var source: TableSource
  /// Why the cell may not belong to these sites.
  var flaw: String?

  private static let microsecondsRange: ClosedRange<Double> = 2...10_000_000

  init(from: SiteName, to: SiteName, cell: TableCell, line: Int, source: TableSource) {
    self.from = from
    self.to = to
    self.cell = cell
    self.line = line
    self.source = source
    if let unit = cell.number?.unit { self.source.quantity.unit = unit }
  }

  var subject: String { "the round trip from \(from.quoted) to \(to.quoted)" }

  /// Returns nil if there is no measurement. Vendors and spreadsheets also write that as 0.
  func microseconds(decimalMarks: Set<Unicode.Scalar>) throws(RoundTripTable.Problem) -> Double? {
    if let flaw { throw RoundTripTable.Problem(flaw, line: line) }
    if cell.isMissingValue { return nil }
    guard let number = cell.number else { throw problem("expected milliseconds, such as 12.5") }
    let scale = (source.quantity.unit ?? .milliseconds).rawValue * (source.isOneWay ? 2 : 1)
    let values = number.values(amongMarks: decimalMarks).map { $0 * scale }
    if values == [0] { return nil }
    let plausible = values.filter(Self.microsecondsRange.contains)
    if plausible.isEmpty { throw problem("expected 0.002 to 10000 ms, or another unit in the heading, such as \"RTT (us)\"") }
    if plausible.count > 1 { throw problem("its comma may mark decimals or thousands, so write a point or leave it out") }
    return plausible[0]
  }

  func problem(_ cause: String) -> RoundTripTable.Problem {
    RoundTripTable.Problem("\(subject) is \(SourceText.excerpt(cell.text)); \(cause)", line: line)
  }
}

extension [RoundTrip] {
  /// Those that look like part of a network, in which some site is both a source and a destination.
  var linked: [RoundTrip] {
    if allSatisfy({ $0.from == self[0].from }) { return [] }
    let hubs = Set(map { $0.from.looseKey }).intersection(map { $0.to.looseKey })
    let sites = Set(
      filter { hubs.contains($0.from.looseKey) || hubs.contains($0.to.looseKey) }.flatMap { [$0.from.looseKey, $0.to.looseKey] })
    return filter { sites.contains($0.from.looseKey) || sites.contains($0.to.looseKey) }
  }

  /// Keeps the values of the column of one table that is likeliest to hold round trips. If there is a tie, they all have a flaw.
  ///
  /// - Parameter title: What the table's title says, which holds unless the column says otherwise.
  func ofBestColumn(title: Quantity) -> [RoundTrip] {
    var seen: Set<String?> = []
    let numeric = filter { $0.cell.number != nil }.map { $0.source }.filter { seen.insert($0.column).inserted }
    let sources = numeric + map { $0.source }.filter { seen.insert($0.column).inserted }
    guard let best = sources.max(by: { $0.quantity.rank.lexicographicallyPrecedes($1.quantity.rank) }) else { return [] }
    let rivals = numeric.filter { $0.quantity.rivals(best.quantity) }
    let names = RoundTripTable.list(rivals.map { $0.column ?? "" })
    return filter { $0.source.column == best.column }.map { original in
      var trip = original
      trip.source.quantity = trip.source.quantity.or(title)
      if rivals.count > 1 { trip.flaw = "the round trips could be in any of \(names); remove all but one of them" }
      return trip
    }
  }
}
