import Simulation
import TextFormats

/// The mean wait of some requests in each mode, and which lane that makes the winner.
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

  /// The lane that wins. Nil for a tie.
  package var winner: ComparedMode? { leaders(among: lanes).count == 1 ? lanes[0] : nil }

  /// The two modes that the race draws, quickest first.
  private var lanes: [ComparedMode] { ranked.filter { $0 == .classic || $0 == sample.fastMode } }

  /// The quickest of some modes, and those that only jitter sets apart from it.
  private func leaders(among modes: [ComparedMode]) -> [ComparedMode] {
    modes.filter { mean(in: $0) - mean(in: modes[0]) <= tolerance($0, modes[0]) || text($0) == text(modes[0]) }
  }

  /// Compares the lanes, as in `Fast Raft wins: 33 ms against 47 ms in classic Raft`.
  var verdict: String {
    let (best, last) = (text(lanes[0]), text(lanes[1]))
    guard let winner else {
      return "\(lanes[0].phrase) and \(lanes[1].phrase) tie: \(average)" + (best == last ? best : "\(best) to \(last)")
    }
    return "\(winner.says("win")): \(average)\(best) against \(last) \(lanes[1].circumstance)"
  }

  /// The sentences after the verdict: how the recommended settings do if they have no lane, and what their gain comes from.
  package var remarks: [String] {
    let wait = text(.recommended)
    let isQuickest = leaders(among: ranked) == [.recommended]
    let figure =
      "The recommended settings " + (isQuickest ? "beat both: \(average)\(wait)." : "take \(wait)\(requestCount > 1 ? " on average" : "").")
    let hasOnlyBar = ranked.contains(.recommended) && !lanes.contains(.recommended)
    return (hasOnlyBar && hasEqualLeaders ? [figure] : []) + (credit.map { [$0] } ?? [])
  }

  private var average: String { requestCount > 1 ? "mean " : "" }

  /// What the gain of the recommended settings comes from. Nil if they gain nothing, or if the race cannot tell.
  package var credit: String? {
    guard hasEqualLeaders else { return "The clusters elected different leaders, so part of the difference is chance." }
    let leaders = leaders(among: ranked)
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
