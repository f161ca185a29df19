import Raft
import Runs
import Simulation
import TextFormats

/// Compares what the same requests waited on the two tracks. Results and the race both show this one.
package struct WaitComparison: Sendable {
  /// The waits of the judged requests, in microseconds and in ascending order.
  package let fastWaits: [UInt64]
  package let classicWaits: [UInt64]
  private let requestCount: Int
  private let slowerCount: Int
  private let fasterCount: Int
  /// The requests that both lanes answered, but one only after an election or a repair. How long that takes is chance.
  private let interrupted: [RaceRow]
  /// The requests that at least one lane has not answered.
  private let unanswered: [RaceRow]
  private let jitter: UInt64
  private let precision: RacePrecision

  /// Returns nil for fewer than two requests.
  package init?(_ rows: [RaceRow]) {
    guard rows.count > 1 else { return nil }
    let answered = rows.filter { $0.isAnswered }
    let judged = answered.filter { !$0.isInterrupted }
    fastWaits = judged.map { $0.fastProgress.microseconds }.sorted()
    classicWaits = judged.map { $0.classicProgress.microseconds }.sorted()
    requestCount = rows.count
    slowerCount = judged.count { $0.fastProgress.microseconds > $0.classicProgress.microseconds + $0.jitterMicroseconds }
    fasterCount = judged.count { $0.classicProgress.microseconds > $0.fastProgress.microseconds + $0.tieMicrosecondsMax }
    interrupted = answered.filter { $0.isInterrupted }
    unanswered = rows.filter { !$0.isAnswered }
    jitter = rows[0].jitterMicroseconds
    precision = rows[0].precision
  }

  /// The track with the shorter mean wait. Nil if the jitter of one message can explain the difference.
  package var winner: CommitTrack? {
    let fast = Self.mean(of: fastWaits)
    let classic = Self.mean(of: classicWaits)
    let isTie = max(fast, classic) - min(fast, classic) <= jitter || precision.text(fast) == precision.text(classic)
    if isTie { return nil }
    return fast < classic ? .fast : .classic
  }

  /// Has no full stop.
  package var verdict: String {
    if fastWaits.isEmpty { return "Over \(requestCount) requests, there is no winner" }
    let scope = fastWaits.count == requestCount ? "\(requestCount)" : "\(fastWaits.count) of \(requestCount)"
    let fast = meanText(fastWaits)
    let classic = meanText(classicWaits)
    let result =
      switch winner {
      case .fast?: "the fast track wins: mean \(fast) against \(classic)"
      case .classic?: "classic Raft wins: mean \(classic) against \(fast)"
      case nil: "the means tie: fast \(fast), classic \(classic)"
      }
    return "Over \(scope) requests, \(result)"
  }

  /// The sentences about what the verdict leaves out, and what a mean hides.
  package var details: [String] {
    var sentences = counts("Requests lost") { $0.isLost } + counts("Unanswered") { !$0.isLost && !$0.isAnswered }
    if !interrupted.isEmpty {
      let fast = meanText(interrupted.map { $0.fastProgress.microseconds })
      let classic = meanText(interrupted.map { $0.classicProgress.microseconds })
      sentences.append("\(interrupted.count) met an outage: mean fast \(fast), classic \(classic).")
    }
    guard let fast = fastWaits.last, let classic = classicWaits.last else { return sentences }
    // The verdict has said all there is about a single request.
    if fastWaits.count == 1 { return sentences }
    let isRest = !sentences.isEmpty
    sentences.append(tally(among: isRest ? " of the other \(fastWaits.count)" : ""))
    return sentences + ["\(isRest ? "Their worst" : "Worst"): fast \(precision.text(fast)), classic \(precision.text(classic))."]
  }

  /// How many requests lost on the fast track, or else how many won.
  private func tally(among scope: String) -> String {
    func subject(_ count: Int) -> String { "\(count)\(scope) \(count == 1 ? "was" : "were")" }
    let margin = jitter == 0 ? "" : "over \(milliseconds(jitter)) "
    if slowerCount > 0 { return "\(subject(slowerCount)) \(margin)slower on the fast track." }
    if fasterCount == 0 { return "Each\(scope) was a tie." }
    if fasterCount == fastWaits.count { return "Each\(scope) was faster on the fast track." }
    return "\(subject(fasterCount)) faster on the fast track, and \(fastWaits.count - fasterCount) tied."
  }

  /// What stands in for the verdict until every request has ended. It has no full stop.
  static func progress(_ count: Int, of total: Int) -> String { "Comparing the tracks: \(count) of \(total) requests made" }

  private func counts(_ name: String, where isCounted: (RaceProgress) -> Bool) -> [String] {
    let fast = unanswered.count { isCounted($0.fastProgress) }
    let classic = unanswered.count { isCounted($0.classicProgress) }
    if fast + classic == 0 { return [] }
    return ["\(name): fast \(fast), classic \(classic)."]
  }

  private func meanText(_ waits: [UInt64]) -> String { precision.text(Self.mean(of: waits)) }

  private static func mean(of waits: [UInt64]) -> UInt64 { waits.reduce(0, +) / UInt64(max(waits.count, 1)) }
}

extension RaceRow {
  var isAnswered: Bool { fast.isAnswered && classic.isAnswered }

  /// Whether the comparison sets the request apart.
  package var isInterrupted: Bool {
    [fastProgress.wait, classicProgress.wait].contains { [.election, .restart, .quorum].contains($0) }
  }
}
