import Tables
import TextFormats

/// The round trips between named sites, read from a matrix, from lines of pairs or from JSON.
package struct RoundTripTable: Sendable {
  package struct Problem: Error, Hashable, Sendable {
    package let message: String
    package let line: Int?

    init(_ message: String, line: Int? = nil) {
      self.message = message
      self.line = line
    }

    package func text(in file: String) -> String { file + (line.map { ":\($0)" } ?? "") + ": " + message }
  }

  /// The rows and columns that spreadsheets add, which are not sites.
  private static let summaryLabels: [String] = ["total", "grand total", "sum", "average", "avg", "mean", "median", "min", "max"]

  private static let expectedForm: String =
    "expected a matrix in CSV with the sites' names in its first row and column, or lines such as: Paris Tokyo 218"
  /// The syntax of a large file is chosen by this much of its start, provided that it has enough round trips.
  private static let sampleBytes: Int = 24 << 10
  private static let sampleTripCountMin: Int = 100

  /// The sites that have a measurement, in the order of the file.
  let sites: [SiteName]
  private let trips: [SiteName: [RoundTrip]]
  private let decimalMarks: Set<Unicode.Scalar>

  /// - Parameter sites: The sites that the user chose, if any. They decide between several columns of names.
  package init(bytes: [UInt8], sites: [String]? = nil) throws(Problem) {
    if let form = ForeignForm.name(ofBytes: bytes) { throw Self.problem(unreadForm: form) }
    if bytes.count > InputLimits.fileBytes { throw Problem("is larger than \(InputLimits.fileBytes >> 20) MiB; \(Self.expectedForm)") }
    let text: String
    do throws(SourceText.DecodingError) { text = try SourceText.decode(bytes) } catch { throw Problem(error.problem, line: error.line) }
    try self.init(SourceText.withoutColours(text), sites: sites)
  }

  package init(_ text: String, sites chosen: [String]? = nil) throws(Problem) {
    let lines = SourceText.lines(of: text)
    let all = try Self.measurements(in: lines, wanted: Set((chosen ?? []).map { SiteName($0).looseKey }))
    let latencies = Self.unifyingNames(in: all.filter { $0.source.quantity.subject != .other })
    let measured = latencies.filter { $0.cell.number != nil }
    if measured.isEmpty { throw Self.problem(withoutRoundTripsIn: lines, others: all) }
    var seen = Set(Self.summaryLabels.map { SiteName($0) })
    sites = (measured.map { $0.from } + measured.map { $0.to }).filter { seen.insert($0).inserted }
    trips = Dictionary(grouping: latencies) { $0.from }
    decimalMarks = Set(measured.compactMap { $0.cell.number?.decimalMark })
    if latencies.linked.isEmpty { throw Self.problem(unlinked: measured, lines: lines) }
  }

  /// Reads the text with each syntax, and keeps the reading that looks most like a network.
  private static func measurements(in lines: [String], wanted: Set<String>) throws(Problem) -> [RoundTrip] {
    do throws(JSONDocument.Problem) {
      if let document = try JSONDocument.root(in: lines) { return JSONReader(document).measurements(wanted: wanted) }
    } catch { throw Problem(error.cause, line: error.line) }
    func read(_ lines: [String], as syntax: TableSyntax) -> [RoundTrip] {
      TableBlock.blocks(of: syntax.rows(of: lines)).flatMap { $0.measurements(wanted: wanted) }
    }
    if let form = ForeignForm.name(ofLines: lines) {
      // A Markdown page may have some HTML beside its table.
      let trips = read(lines, as: .separated(.bars))
      if score(trips).linked == 0 { throw problem(unreadForm: form) }
      return trips
    }
    func bestReading(of lines: [String]) -> (syntax: TableSyntax, trips: [RoundTrip]) {
      let readings = TableSyntax.all.map { read(lines, as: $0) }
      let scores = readings.map(score)
      let best = scores.indices.max { scores[$0] < scores[$1] } ?? 0
      return (TableSyntax.all[best], readings[best])
    }
    let sampleLineCount = lines.joined(separator: "\n").utf8.prefix(sampleBytes).count { $0 == UInt8(ascii: "\n") }
    if 2 * sampleLineCount < lines.count - 1 {
      let sample = bestReading(of: Array(lines.prefix(sampleLineCount)))
      if score(sample.trips).linked >= sampleTripCountMin { return read(lines, as: sample.syntax) }
    }
    return bestReading(of: lines).trips
  }

  /// A wrong separator may find numbers too, but their names rarely occur as both a source and a destination.
  private static func score(_ trips: [RoundTrip]) -> (linked: Int, sound: Int, measured: Int) {
    let measured = trips.filter { $0.cell.number != nil }
    let linked = trips.linked.filter { $0.cell.number != nil }
    return (linked.count, linked.count { $0.flaw == nil }, measured.count)
  }

  /// The two names of a route are in one cell, so the rows have not unified them.
  private static func unifyingNames(in trips: [RoundTrip]) -> [RoundTrip] {
    let rows = trips.map { TableRow(line: $0.line, cells: [TableCell(site: $0.from), TableCell(site: $0.to)]) }
    return zip(trips, rows.unifyingNames()).map { original, row in
      var trip = original
      trip.from = row[0].name ?? trip.from
      trip.to = row[1].name ?? trip.to
      return trip
    }
  }

  package var siteNames: [String] { sites.map { $0.text } }

  func link(between one: SiteName, and other: SiteName) throws(Problem) -> LinkReading {
    let directions = [trips(from: one, to: other), trips(from: other, to: one)]
    if let link = try LinkReading(directions: directions, decimalMarks: decimalMarks) { return link }
    let cells = directions.joined()
    let hint = cells.contains { $0.cell.number != nil } ? " (0 counts as missing)" : ""
    throw Problem(
      "no round trip between \(one.quoted) and \(other.quoted) in either direction\(hint); add it, or choose other sites with --sites",
      line: cells.first?.line)
  }

  private func trips(from: SiteName, to: SiteName) -> [RoundTrip] { trips[from, default: []].filter { $0.to == to } }
}

// Saying why a file has no network.
extension RoundTripTable {
  private static func problem(unreadForm form: String) -> Problem { Problem("cannot read \(form); \(expectedForm)") }

  private static func problem(withoutRoundTripsIn lines: [String], others: [RoundTrip]) -> Problem {
    if let source = others.first(where: { $0.cell.number != nil })?.source {
      return Problem("no round trips found: \(source.place) holds something else; if it does not, call it \"RTT\"", line: source.line)
    }
    if let trip = others.first(where: { $0.cell.name != nil && $0.source.quantity.subject == .latency }) {
      return trip.problem("expected milliseconds, such as 12.5")
    }
    if let problem = problem(withFormOf: lines) { return problem }
    if let document = try? JSONDocument.root(in: lines) {
      let example = #"{"Paris": {"Tokyo": 218}}"#
      return Problem("this JSON has no numeric round trips between named sites; expected a form such as \(example)", line: document.line)
    }
    let gridRowCount = lines.count { line in
      let words = line.unicodeScalars.split { SourceText.isSpace($0) || ",;|[]".unicodeScalars.contains($0) }
      return words.count > 2 && words.allSatisfy { TableNumber(String($0)) != nil }
    }
    return Problem("no round trips found\(gridRowCount > 1 ? ": the rows of numbers do not name their sites" : ""); \(expectedForm)")
  }

  private static func problem(unlinked trips: [RoundTrip], lines: [String]) -> Problem {
    if let problem = problem(withFormOf: lines) { return problem }
    var seen: Set<SiteName> = []
    let sources = list(trips.map { $0.from }.filter { seen.insert($0).inserted }.map { $0.text })
    let destinations = list(trips.map { $0.to }.filter { seen.insert($0).inserted }.map { $0.text })
    let cause = "the table only goes from \(sources) to \(destinations), but every two sites need a round trip"
    return Problem("\(cause); \(expectedForm)", line: trips[0].source.line)
  }

  /// Looks for YAML, for metrics and logs, and for rows whose values are more than a number, such as `40 (3)` or `39/40/41 ms`.
  private static func problem(withFormOf lines: [String]) -> Problem? {
    if lines.contains(where: { $0.contains(text: "\"resultType\"") }) { return problem(unreadForm: "a Prometheus result") }
    // Indented JSON would pass for each of the forms below.
    if (try? JSONDocument.root(in: lines)) != nil { return nil }
    if isYAML(lines) { return problem(unreadForm: "YAML") }
    for syntax in [TableSyntax.routes, .separated(.bars), .separated(.tabs), .separated(.semicolons), .separated(.commas)] {
      let odd: [(line: Int, text: String)] = syntax.rows(of: lines).filter { $0.numberColumns.isEmpty }.compactMap { row in
        let value = row.cells.dropFirst().first { cell in
          let digit = cell.text.unicodeScalars.firstIndex(where: ScalarScanner.isDigit)
          return digit != nil && (syntax == .routes || digit == cell.text.unicodeScalars.startIndex)
        }
        return value.map { (row.line, $0.text) }
      }
      guard odd.count > 1 else { continue }
      return Problem("\(SourceText.excerpt(odd[0].text)) is not one number; keep only the round trip, such as 12.5 ms", line: odd[0].line)
    }
    let assignmentCount = lines.count { line in line.utf8.count { $0 == UInt8(ascii: "=") } > 1 && !line.contains(text: "==") }
    return assignmentCount > 1 ? problem(unreadForm: "lines of key=value pairs") : nil
  }

  private static func isYAML(_ lines: [String]) -> Bool {
    let content = lines.map { SourceText.trimmed($0) }.filter { !$0.isEmpty && !$0.hasPrefix("#") }
    let keyCount = content.count { $0.hasSuffix(":") || $0.contains(text: ": ") || $0.hasPrefix("- ") }
    return 2 * keyCount > content.count && lines.contains { $0.hasPrefix("  ") }
  }
}
