import RaftLessons
import RaftSimulation
import TerminalUI

/// Which track is ahead over a set of proposals, and by how much. All parts of the race screen use this type, so that they never report
/// different results.
struct RaceLead {
  private let ahead: Int
  private let unit: RaceBars.Unit

  /// Computes the fast track's total lead. Only proposals that both clusters committed without waiting for an election or a retry are
  /// counted. Returns nil if there are no such proposals.
  ///
  /// If the number of message delays is unknown for any counted proposal, the total is measured in milliseconds instead. Omitting those
  /// proposals would hide the worst losses.
  init?(_ rows: [RaceRow], unit: RaceBars.Unit) {
    let margins: [Int] = rows.compactMap { $0.marginMilliseconds }
    let delays: [Int] = rows.compactMap { $0.delaysAhead }
    if margins.isEmpty { return nil }
    if unit == .delays && delays.count == margins.count {
      self.unit = .delays
      ahead = delays.reduce(0, +)
    } else {
      let total: Int = margins.reduce(0, +)
      let jitter: Int = Int(rows[0].jitterMicroseconds / 1000)
      self.unit = .time
      ahead = abs(total) <= jitter ? 0 : total
    }
  }

  /// Returns the most recent proposal's value and lead. If several proposals were made simultaneously, uses the one with the
  /// largest margin. Returns nil until both clusters have committed all of those proposals.
  static func latest(_ rows: [RaceRow], unit: RaceBars.Unit) -> (lead: RaceLead, tag: String)? {
    let last: [RaceRow] = rows.filter { $0.proposedAt == rows.last?.proposedAt }
    guard last.allSatisfy({ $0.marginMilliseconds != nil }) else { return nil }
    guard let row = last.max(by: { abs($0.marginMilliseconds ?? 0) < abs($1.marginMilliseconds ?? 0) }) else { return nil }
    return RaceLead([row], unit: unit).map { ($0, row.tag) }
  }

  /// The leading track, or nil for a tie.
  var track: CommitTrack? { ahead == 0 ? nil : ahead > 0 ? .fast : .classic }

  /// The size of the lead, such as `12 ms` or `1 delay`.
  var amount: String { unit == .time ? "\(abs(ahead)) ms" : counted(abs(ahead), "delay") }

  /// The leading track and the size of its lead, such as `FAST by 12 ms`.
  var text: String { ahead == 0 ? "tie" : "\(ahead > 0 ? "FAST" : "CLASSIC") by \(amount)" }

  var role: StyleRole { ahead == 0 ? .text : ahead > 0 ? .selfApproved : .leaderApproved }

  var style: Style { ahead == 0 ? Style(.dim) : Style(role, .bold) }
}
