import TextFormats

/// The round trip between two sites, worked out from all that a file says about it.
struct LinkReading {
  /// Values that differ by more than this factor may not measure the same thing.
  private static let spreadMax: Double = 2
  /// The same for the two halves of a matrix whose title names two quantities.
  private static let mixedSpreadMax: Double = 1.1

  /// The median of each direction's samples, and the mean of both directions.
  private(set) var microseconds: Double = 0
  private(set) var sources: [TableSource] = []
  /// The most samples in one direction.
  private(set) var sampleCount: Int = 0
  private(set) var warnings: [RoundTripTable.Problem] = []
  private let decimalMarks: Set<Unicode.Scalar>

  /// Returns nil if neither direction has a measurement.
  init?(directions: [[RoundTrip]], decimalMarks: Set<Unicode.Scalar>) throws(RoundTripTable.Problem) {
    self.decimalMarks = decimalMarks
    let best = directions.joined().filter { !$0.cell.isMissingValue }.map(Self.preference).max { $0.lexicographicallyPrecedes($1) }
    var medians: [(trip: RoundTrip, value: Double)] = []
    for direction in directions {
      if let found = try median(ofTablesIn: direction, preference: best ?? []) { medians.append(found) }
    }
    guard let first = medians.first, let last = medians.last else { return nil }
    microseconds = (first.value + last.value) / 2
    let ratio = max(first.value, last.value) / min(first.value, last.value)
    let opposite = "line \(last.trip.line) says \(SourceText.excerpt(last.trip.cell.text)) for the way back"
    if first.trip.source.quantity.subject == .mixed && ratio > Self.mixedSpreadMax {
      throw first.trip.problem("\(opposite), and the title names two quantities, so keep only the round trips and title them \"RTT\"")
    }
    if ratio > Self.spreadMax { warnings.append(first.trip.problem("\(opposite), and their mean is used")) }
  }

  /// Orders the tables of a file: one that is known to hold latencies comes first, and typical values before extremes.
  private static func preference(of trip: RoundTrip) -> [Int] {
    let quantity = trip.source.quantity
    return [quantity.statistic != .extreme, quantity.subject == .latency].map { $0 ? 1 : 0 }
  }

  /// A page may repeat its table for earlier dates. Then the first counts.
  private mutating func median(ofTablesIn trips: [RoundTrip], preference: [Int]) throws(RoundTripTable.Problem) -> (RoundTrip, Double)? {
    var tables: [[(trip: RoundTrip, value: Double)]] = []
    for trip in trips where Self.preference(of: trip) == preference {
      guard let value = try trip.microseconds(decimalMarks: decimalMarks) else { continue }
      if tables.last?[0].trip.source.place != trip.source.place { tables.append([]) }
      tables[tables.count - 1].append((trip, value))
    }
    guard let samples = tables.first else { return nil }
    let first = samples[0].trip
    let values = samples.map { $0.value }.sorted()
    let median = (values[(values.count - 1) / 2] + values[values.count / 2]) / 2
    if let other = tables.dropFirst().joined().first(where: { $0.value != median })?.trip {
      let isUnclear = first.source.quantity.subject != .latency && first.source.title != other.source.title
      if isUnclear || first.source.column != other.source.column {
        let message = "the round trips could be in \(first.source.place) or in \(other.source.place); remove one of them"
        throw RoundTripTable.Problem(message, line: other.line)
      }
      let conflict = "line \(first.line) says \(SourceText.excerpt(first.cell.text))"
      warnings.append(other.problem("\(conflict), and the first table counts wherever they differ"))
    }
    let outlierCount = values.count / 4
    if values[values.count - 1 - outlierCount] > Self.spreadMax * values[outlierCount] {
      warnings.append(first.problem("its \(values.count) samples differ widely, so check that they are all round trips"))
    }
    sources += samples.map { $0.trip.source }
    sampleCount = max(sampleCount, samples.count)
    return (first, median)
  }
}
