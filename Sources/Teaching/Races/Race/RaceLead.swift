import Simulation
import TextFormats

/// What a race's bars and margins measure.
package enum RaceUnit: Hashable, Sendable {
  case time, delays
}

/// Which lane answered one proposal first, and by how much.
package struct RaceLead {
  /// Nil for a tie.
  package private(set) var track: CommitTrack?
  /// Such as `12 ms` or `1 delay`.
  private let amount: String
  private let fastMode: ComparedMode

  /// Returns nil unless both clusters answered without waiting for an election or a retry. Unknown delays give way to the time.
  package init?(_ row: RaceRow, unit: RaceUnit) {
    guard var ahead = row.marginMicroseconds else { return nil }
    fastMode = row.fastMode
    if unit == .delays, let delays = row.delaysAhead {
      ahead = Int64(delays)
      amount = counted(abs(delays), "delay")
    } else {
      amount = row.precision.text(ahead.magnitude)
    }
    if ahead != 0 { track = ahead > 0 ? .fast : .classic }
  }

  /// Such as `Fast Raft wins by 12 ms`.
  package var text: String { track.map { "\(($0 == .fast ? fastMode : .classic).says("win")) by \(amount)" } ?? "tie" }
}
