import RaftSession
import RaftSimulation

/// Judges all the proposals that both clusters of a race have answered, by the median and the longest wait.
package struct RaceVerdict: Sendable {
  /// A wait on each track.
  struct Comparison: Sendable {
    let fast: String
    let classic: String
    /// Nil if the jitter of one message can explain the difference.
    private(set) var winner: CommitTrack?

    init(fast: UInt64, classic: UInt64, like row: RaceRow) {
      self.fast = row.precision.text(fast)
      self.classic = row.precision.text(classic)
      let isTie = max(fast, classic) - min(fast, classic) <= row.jitterMicroseconds || self.fast == self.classic
      if !isTie { winner = fast < classic ? .fast : .classic }
    }

    func text(adverb: String = "") -> String {
      switch winner {
      case .fast?: "the fast track \(adverb)wins: \(fast) against \(classic)"
      case .classic?: "classic Raft \(adverb)wins: \(classic) against \(fast)"
      case nil: "the tracks \(adverb)tie: \(both)"
      }
    }

    var both: String { "fast \(fast), classic \(classic)" }
  }

  /// In microseconds and in ascending order.
  package let fastWaits: [UInt64]
  package let classicWaits: [UInt64]
  let typical: Comparison
  /// The sentence about the longest waits.
  let worstText: String

  /// Returns nil until there are two proposals to judge.
  init?(_ rows: [RaceRow]) {
    let judged = rows.filter { $0.fast.isAnswered && $0.classic.isAnswered }
    guard judged.count > 1,
      let slowestFast = judged.max(by: { $0.fastProgress.microseconds < $1.fastProgress.microseconds }),
      let slowestClassic = judged.max(by: { $0.classicProgress.microseconds < $1.classicProgress.microseconds })
    else { return nil }
    fastWaits = judged.map { $0.fastProgress.microseconds }.sorted()
    classicWaits = judged.map { $0.classicProgress.microseconds }.sorted()
    typical = Comparison(fast: Self.median(of: fastWaits), classic: Self.median(of: classicWaits), like: slowestFast)
    worstText = Self.worstText(fast: slowestFast, classic: slowestClassic)
  }

  /// Of many waits it is the lower middle one, as in the results' summary. Of a few, that would hide the loser of a collision.
  private static func median(of waits: [UInt64]) -> UInt64 {
    let lower = waits[(waits.count - 1) / 2]
    return waits.count > Run.fewRequestsMax ? lower : (lower + waits[waits.count / 2]) / 2
  }

  private static func worstText(fast: RaceRow, classic: RaceRow) -> String {
    let worst = Comparison(fast: fast.fastProgress.microseconds, classic: classic.classicProgress.microseconds, like: fast)
    let longer = worst.winner == .fast ? classic.classicProgress : fast.fastProgress
    // The length of an outage is chance, and no merit of a track.
    if let wait = longer.wait, wait != .retry { return "The worst wait is for \(wait.text): \(worst.both)." }
    var cause = longer.waitText
    if worst.winner == .classic && fast.fast.fallBacks.contains(where: { $0.lostIndex != nil }) { cause = "a collision" }
    return "At worst, " + worst.text() + (cause.map { ", because of " + $0 } ?? "") + "."
  }
}
