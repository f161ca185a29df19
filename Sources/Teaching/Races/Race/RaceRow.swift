import Raft
import Simulation
import TextFormats

/// The results of one proposal in both clusters of a race: the one with the fast track and the one without.
package struct RaceRow: Hashable, Sendable {
  /// The ID of the proposal's first attempt in the fast-track cluster.
  package var request: RequestID
  /// A short form of the proposed value.
  package var tag: String
  /// The simulated time at which the value was proposed, in microseconds.
  package var proposedAt: UInt64
  // The results are boxed, because a comparison copies thousands of rows.
  @Boxed package var fast: ProposalResult
  @Boxed package var classic: ProposalResult
  package var fastProgress: RaceProgress
  package var classicProgress: RaceProgress
  /// The mode of the lane that has the fast track.
  package var fastMode: ComparedMode
  /// Every mode of the race, including those without a lane.
  package var modes: [ComparedMode]
  /// The progress in the modes without a lane. A cluster that could not take the proposal has none.
  var hiddenProgress: [ComparedMode: RaceProgress]
  /// The most that jitter can add to one message's latency.
  package var jitterMicroseconds: UInt64
  package var precision: RacePrecision
  /// The event of the original run that made the proposal. Nil if it was made in the race.
  package var originalEvent: Int?

  package func progress(in mode: ComparedMode) -> RaceProgress? {
    if mode == .classic { return classicProgress }
    return mode == fastMode ? fastProgress : hiddenProgress[mode]
  }

  /// Whether the proposal waited for an election or a retry in either cluster. Such a proposal has no winner.
  package var hasWaited: Bool { fastProgress.wait != nil || classicProgress.wait != nil }

  /// Describes what the proposal waited for, as in `both lanes waited for an election`. Nil if it did not wait.
  package var waitText: String? {
    if let wait = fastProgress.waitText, wait == classicProgress.waitText, fastProgress.isWaiting == classicProgress.isWaiting {
      return "both lanes \(fastProgress.isWaiting ? "are waiting" : "waited") for \(wait)"
    }
    // Both lanes have the same faults, but a lane records a repair only for some ways of waiting.
    if isAnswered && [fastProgress.wait, classicProgress.wait].contains(.quorum) { return "the request met an outage" }
    var parts: [String] = []
    for (name, progress) in [("fast", fastProgress), ("classic", classicProgress)] {
      guard let wait = progress.waitText else { continue }
      parts.append("the \(name) lane \(progress.isWaiting ? "is waiting" : "waited") for \(wait)")
    }
    return parts.isEmpty ? nil : parts.joined(separator: " and ")
  }

  /// How much sooner the fast-track cluster answered: negative if it was slower, and 0 if jitter can explain the difference. Each time is
  /// rounded first, so that the numbers on the screen add up. Nil if either cluster waited for an election or a retry, or has not answered.
  package var marginMicroseconds: Int64? {
    guard !hasWaited, let one = fast.microsecondsAtProposer, let other = classic.microsecondsAtProposer else { return nil }
    let isTie = max(one, other) - min(one, other) <= tieMicrosecondsMax(between: fastMode, and: .classic)
    return isTie ? 0 : precision.roundedDown(other) - precision.roundedDown(one)
  }

  /// The largest difference that jitter can explain: that of each message delay if both answers took as many, and otherwise that of one.
  func tieMicrosecondsMax(between one: ComparedMode, and other: ComparedMode) -> UInt64 {
    guard let delays = progress(in: one)?.answeredAfter, delays == progress(in: other)?.answeredAfter else { return jitterMicroseconds }
    return jitterMicroseconds * UInt64(max(delays, 1))
  }

  /// The outcome in the two lanes as a sentence, or nil until both clusters have answered the proposal.
  package var verdict: String? {
    guard fast.isAnswered && classic.isAnswered else { return nil }
    if let waitText { return "No winner: \(waitText)." }
    guard let lead = RaceLead(self, unit: .time), lead.track != nil else { return "It is a tie." }
    return lead.text.asOpening + "."
  }

  /// The number of message delays that the fast track saved, negative if it needed more. Nil if either cluster waited for an election or a
  /// retry, or has no delay count.
  package var delaysAhead: Int? {
    guard !hasWaited, let one = fastProgress.answeredAfter, let other = classicProgress.answeredAfter else { return nil }
    return other - one
  }

  static func words(ahead delays: Int) -> String {
    if delays == 0 { return "tie" }
    return "\(delays > 0 ? "fast" : "classic") leads by \(counted(abs(delays), "message delay"))"
  }
}

/// The overall score of a race, summed over its proposals.
package struct RaceScore: Hashable, Sendable {
  package var proposalCount: Int
  package var fastCommitCount: Int
  package var classicCommitCount: Int
  /// The number of proposals whose message delays can be compared: both clusters measured the delays, and the proposal did not wait for an
  /// election or a retry.
  package var comparedCount: Int
  /// The total number of message delays that the fast track saved on the proposals counted in ``comparedCount``.
  package var delaysAhead: Int
  /// The number of proposals that fell back to the classic track.
  package var fallBackCount: Int

  package init(_ rows: [RaceRow]) {
    let compared = rows.compactMap { $0.delaysAhead }
    proposalCount = rows.count
    fastCommitCount = rows.count { $0.fast.isCommitted }
    classicCommitCount = rows.count { $0.classic.isCommitted }
    comparedCount = compared.count
    delaysAhead = compared.reduce(0, +)
    fallBackCount = rows.count { !$0.fast.fallBacks.isEmpty }
  }

  /// A one-line description.
  package var text: String {
    if proposalCount == 0 { return "no proposals yet" }
    let counts = "the fast lane committed \(fastCommitCount) of \(proposalCount), the classic lane \(classicCommitCount)"
    let delays = comparedCount == 0 ? "" : "; " + RaceRow.words(ahead: delaysAhead) + " over \(counted(comparedCount, "proposal"))"
    let fallBacks = fallBackCount == 0 ? "" : "; \(counted(fallBackCount, "fallback"))"
    return counts + delays + fallBacks
  }
}
