import RaftLessons
import RaftSimulation
import TerminalUI

/// Which track is ahead with some proposals, and by how much. Badges, the standing and the banner all come from it, so they cannot disagree.
struct RaceLead {
  private let ahead: Int
  private let unit: RaceBars.Unit

  /// The lead with those of the proposals that both tracks have committed; nil where there is none. A proposal that has waited for something has no
  /// number of delays. To leave it out would hide the worst losses, so then time is counted.
  init?(_ rows: [RaceRow], unit: RaceBars.Unit) {
    let (times, delays) = (rows.compactMap(\.millisecondsAhead), rows.compactMap(\.delaysAhead))
    if times.isEmpty { return nil }
    self.unit = delays.count == times.count ? unit : .time
    ahead = (self.unit == .time ? times : delays).reduce(0, +)
  }

  /// The largest lead among the proposals that were made last, at one time; nil until both tracks have committed all of them.
  static func latest(_ rows: [RaceRow], unit: RaceBars.Unit) -> RaceLead? {
    let last = rows.filter { $0.proposedAt == rows.last?.proposedAt }
    guard last.allSatisfy({ $0.millisecondsAhead != nil }) else { return nil }
    return last.max { abs($0.millisecondsAhead ?? 0) < abs($1.millisecondsAhead ?? 0) }.flatMap { RaceLead([$0], unit: unit) }
  }

  /// Who is ahead; nil where they are level.
  var track: CommitTrack? { ahead == 0 ? nil : ahead > 0 ? .fast : .classic }

  /// `12 ms`, or `1 delay`.
  var amount: String { unit == .time ? "\(abs(ahead)) ms" : counted(abs(ahead), "delay") }

  /// `FAST by 12 ms`.
  var text: String { ahead == 0 ? "level" : "\(ahead > 0 ? "FAST" : "CLASSIC") by \(amount)" }

  var style: Style { ahead == 0 ? Style(.dim) : Style(ahead > 0 ? .selfApproved : .leaderApproved, .bold) }
}
