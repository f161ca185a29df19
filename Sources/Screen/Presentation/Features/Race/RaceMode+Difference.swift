import ClusterView
import Races
import Raft
import Runs
import Simulation

// A race delivers every message on time, so it may contradict the run that it repeats.
extension RaceMode {
  /// How the user's run differed in the request that the lanes show.
  var latestDifference: String? { report.shownRow.flatMap(difference) }

  /// A sentence with the result in the user's run. Nil if it agrees with the race's.
  func difference(in row: RaceRow) -> String? {
    guard let original = differingOriginal(of: row) else { return nil }
    let time = original.isAnswered ? ", " + original.timeText : ""
    return "Your run differed: \(original.outcome.rawValue), \(original.counts[0])\(time)."
  }

  /// The result in the user's run if, as far as it has come, it contradicts the race's.
  private func differingOriginal(of row: RaceRow) -> RequestResult? {
    // Under other rules, a difference is what the race is meant to show.
    guard script.options.rules == nil else { return nil }
    guard let original = script.originalResult(of: row), original.outcome != .waiting else { return nil }
    guard let lane = script.laneLikeOriginal(of: row) else { return nil }
    guard let raced = race.result(of: row, on: lane), raced.committedAfter != nil else { return nil }
    guard raced.isAnswered else { return original.committedAfter == raced.committedAfter ? nil : original }
    if original.outcome != raced.outcome || original.committedAfter != raced.committedAfter { return original }
    guard original.isAnswered else { return nil }
    return original.answeredAfter != raced.answeredAfter || differsInTime(original, from: row, on: lane) ? original : nil
  }

  /// The same delays can take a different time, if a timer was on the way.
  private func differsInTime(_ original: RequestResult, from row: RaceRow, on lane: CommitTrack) -> Bool {
    guard script.options == RaceOptions(for: script.origin.settings) else { return false }
    let own = original.steps.reduce(0) { $0 + $1.microseconds }
    let raced = (lane == .fast ? row.fastProgress : row.classicProgress).microseconds
    return max(own, raced) - min(own, raced) > row.jitterMicroseconds * UInt64(original.steps.count)
  }
}
