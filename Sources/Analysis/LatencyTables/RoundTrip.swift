import TextFormats

/// What a table says about the round trip from one site to another. A flaw in it matters only if the user chooses both sites.
struct RoundTrip: Sendable {
  let from: SiteName
  let to: SiteName
  let cell: TableCell
  /// The unit of the column or the table, if it has one.
  let unit: TimeUnit?
  let line: Int
  /// The line of the table's header, which identifies the table.
  let headerLine: Int
  /// Why the cell may not belong to these sites.
  var flaw: String?

  private static let microsecondsRange: ClosedRange<Double> = 2...10_000_000

  var subject: String { "the round trip from \(from.quoted) to \(to.quoted)" }

  /// Returns nil if there is no measurement. Vendors and spreadsheets also write that as 0.
  func microseconds(decimalMarks: Set<Unicode.Scalar>) throws(RoundTripTable.Problem) -> Double? {
    if let flaw { throw RoundTripTable.Problem(flaw, line: line) }
    if cell.isMissingValue { return nil }
    guard let number = cell.number else { throw problem("expected milliseconds, such as 12.5") }
    let scale = (number.unit ?? unit ?? .milliseconds).rawValue
    let values = number.values(amongMarks: decimalMarks).map { $0 * scale }
    if values == [0] { return nil }
    let plausible = values.filter(Self.microsecondsRange.contains)
    if plausible.isEmpty { throw problem("expected 0.002 to 10000 ms") }
    if plausible.count > 1 { throw problem("its comma may mark decimals or thousands, so write a point or leave it out") }
    return plausible[0]
  }

  func problem(_ cause: String) -> RoundTripTable.Problem {
    RoundTripTable.Problem("\(subject) is \(SourceText.excerpt(cell.text)); \(cause)", line: line)
  }
}
