import TextFormats

/// A network, and how it was read from a file.
package struct TableReading: Sendable {
  /// If all round trips are outside this range, the unit is probably not the one that was read.
  private static let usualMicroseconds: ClosedRange<Double> = 1000...1_000_000

  package let network: SiteNetwork
  /// In the order of the file.
  package let sources: [TableSource]
  /// The most samples that one direction of a link has.
  package let sampleCount: Int
  package private(set) var warnings: [RoundTripTable.Problem]

  init(network: SiteNetwork, links: [LinkReading]) throws(RoundTripTable.Problem) {
    self.network = network
    let all = links.flatMap { $0.sources }
    var seen: Set<String> = []
    sources = all.filter { seen.insert($0.text).inserted }.sorted { $0.line < $1.line }
    sampleCount = links.map { $0.sampleCount }.max() ?? 0
    warnings = Array(links.flatMap { $0.warnings }.prefix(1))
    if let source = all.first(where: { $0.quantity.path == .unclear }) {
      let message = "\(source.place) may hold round trips or one-way delays; write \"RTT\" or \"one-way\" in its heading"
      throw RoundTripTable.Problem(message, line: source.line)
    }
    let isAssumed = all.allSatisfy { $0.isUnitAssumed }
    let remedy = "name the unit in the heading, such as \"RTT (ms)\", \"RTT (us)\" or \"RTT (s)\""
    if links.allSatisfy({ $0.microseconds > Self.usualMicroseconds.upperBound }) {
      let problem = RoundTripTable.Problem("in \(all[0].unit), every round trip takes over a second; \(remedy)", line: all[0].line)
      if isAssumed { throw problem }
      warnings.append(problem)
    } else if isAssumed && links.allSatisfy({ $0.microseconds < Self.usualMicroseconds.lowerBound }) {
      warnings.append(RoundTripTable.Problem("every value is below 1, so they may be seconds; \(remedy)", line: all[0].line))
    }
  }

  /// Says which table, column and unit were read.
  package var summary: String {
    let medians = sampleCount > 1 ? " Each is the median of up to \(sampleCount) samples." : ""
    return "Read \(sources.map { $0.text }.joined(separator: "; and ")).\(medians)"
  }
}
