import Simulation
import TextFormats

/// The mean wait of some requests in each mode, and which mode that makes the winner.
package struct ModeRanking: Sendable {
  package let requestCount: Int
  /// The modes that have a bar, quickest first.
  let ranked: [ComparedMode]
  private let means: [ComparedMode: UInt64]
  private let sample: RaceRow
  private let hasEqualLeaders: Bool

  /// Every mode must have answered each request. Returns nil if there is none.
  init?(_ rows: [RaceRow]) {
    guard let first = rows.first else { return nil }
    var means: [ComparedMode: UInt64] = [:]
    for mode in first.modes { means[mode] = rows.reduce(0) { $0 + ($1.progress(in: mode)?.microseconds ?? 0) } / UInt64(rows.count) }
    self.means = means
    requestCount = rows.count
    ranked = first.modes.filter { $0 != .directOnly }.sorted { means[$0] ?? 0 < means[$1] ?? 0 }
    sample = first
    hasEqualLeaders = rows.allSatisfy { row in row.modes.allSatisfy { row.progress(in: $0)?.leader == row.classicProgress.leader } }
  }

  package func mean(in mode: ComparedMode) -> UInt64 { means[mode] ?? 0 }

  /// Nil for a tie.
  package var winner: ComparedMode? { leaders.count == 1 ? leaders[0] : nil }

  /// The quickest mode, and those that only jitter sets apart from it.
  private var leaders: [ComparedMode] {
    ranked.filter { mean(in: $0) - mean(in: ranked[0]) <= tolerance($0, ranked[0]) || text($0) == text(ranked[0]) }
  }

  /// What the leaders are measured against: classic Raft, unless it is one of them.
  private var rival: ComparedMode? {
    guard leaders.contains(.classic) else { return .classic }
    return winner == nil ? nil : ranked[1]
  }

  /// Such as `the recommended settings win: 23 ms against 47 ms in classic Raft`.
  var verdict: String {
    let leaders = leaders
    let names = leaders.count > 2 && leaders.count == ranked.count ? "all modes" : leaders.map { $0.phrase }.joined(separator: " and ")
    let outcome = winner?.says("win") ?? "\(names) tie"
    let best = text(leaders[0])
    let last = text(leaders[leaders.count - 1])
    let figure = (requestCount > 1 ? "mean " : "") + (best == last ? best : "\(best) to \(last)")
    return "\(outcome): \(figure)" + (rival.map { " against \(text($0)) \($0.circumstance)" } ?? "")
  }

  /// What the gain of the recommended settings comes from. Nil if they gain nothing, or if the race cannot tell.
  package var credit: String? {
    guard hasEqualLeaders else { return "The clusters elected different leaders, so part of the difference is chance." }
    guard means[.directOnly] != nil, leaders.contains(.recommended), !leaders.contains(.classic) else { return nil }
    // A lost message decides a single request's wait, whatever the mode.
    let hasWaited = [.directOnly, .recommended, .classic].contains { sample.progress(in: $0)?.wait != nil }
    if requestCount == 1 && hasWaited { return nil }
    let precision = sample.precision
    let credit = Credit(
      classic: precision.roundedDown(mean(in: .classic)), directOnly: precision.roundedDown(mean(in: .directOnly)),
      recommended: precision.roundedDown(mean(in: .recommended)), tolerance: tolerance(.directOnly, .recommended)
    ) { precision.text($0) }
    return credit.sentence
  }

  private func tolerance(_ one: ComparedMode, _ other: ComparedMode) -> UInt64 {
    requestCount == 1 ? sample.tieMicrosecondsMax(between: one, and: other) : sample.jitterMicroseconds
  }

  private func text(_ mode: ComparedMode) -> String { sample.precision.text(mean(in: mode)) }
}
