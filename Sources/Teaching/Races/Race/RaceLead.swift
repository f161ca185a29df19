import Simulation
import TextFormats

/// What a race's bars and margins measure.
package enum RaceUnit: Hashable, Sendable {
  case time, delays
}

/// Which track answered one proposal first, and by how much.
package struct RaceLead {
  /// Nil for a tie.
  package private(set) var track: CommitTrack?
  /// Such as `12 ms` or `1 delay`.
  let amount: String

  /// Returns nil unless both clusters answered without waiting for an election or a retry. Unknown delays give way to the time.
  package init?(_ row: RaceRow, unit: RaceUnit) {
    guard var ahead = row.marginMicroseconds else { return nil }
    if unit == .delays, let delays = row.delaysAhead {
      ahead = Int64(delays)
      amount = counted(abs(delays), "delay")
    } else {
      amount = row.precision.text(ahead.magnitude)
    }
    if ahead != 0 { track = ahead > 0 ? .fast : .classic }
  }

  /// Such as `FAST by 12 ms`.
  package var text: String { track.map { "\($0 == .fast ? "FAST" : "CLASSIC") by \(amount)" } ?? "tie" }
}
