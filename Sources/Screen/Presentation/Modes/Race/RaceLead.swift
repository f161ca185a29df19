import Races
import RaftSimulation
import TerminalUI
import TextFormats

/// Which track is ahead over a set of proposals, and by how much. All parts of the race screen use this type, so that they never report
/// different results.
struct RaceLead {
  private let ahead: Int64
  private let precision: RacePrecision
  private let unit: RaceUnit

  /// Computes the fast track's total lead. Only proposals that both clusters answered without waiting for an election or a retry are
  /// counted. Returns nil if there are no such proposals.
  ///
  /// If the number of message delays is unknown for any counted proposal, the total is measured in milliseconds instead. Omitting those
  /// proposals would hide the worst losses.
  init?(_ rows: [RaceRow], unit: RaceUnit) {
    let margins: [Int64] = rows.compactMap { $0.marginMicroseconds }
    let delays: [Int] = rows.compactMap { $0.delaysAhead }
    if margins.isEmpty { return nil }
    precision = rows[0].precision
    if unit == .delays && delays.count == margins.count {
      self.unit = .delays
      ahead = Int64(delays.reduce(0, +))
    } else {
      let total: Int64 = margins.reduce(0, +)
      self.unit = .time
      ahead = total.magnitude <= rows[0].jitterMicroseconds ? 0 : total
    }
  }

  /// Returns the most recent proposal's value and lead. If several proposals were made simultaneously, uses the one with the
  /// largest margin. Returns nil until both clusters have answered all of those proposals.
  static func latest(_ rows: [RaceRow], unit: RaceUnit) -> (lead: RaceLead, tag: String)? {
    let last: [RaceRow] = rows.filter { $0.proposedAt == rows.last?.proposedAt }
    guard last.allSatisfy({ $0.marginMicroseconds != nil }) else { return nil }
    guard let row = last.max(by: { abs($0.marginMicroseconds ?? 0) < abs($1.marginMicroseconds ?? 0) }) else { return nil }
    return RaceLead([row], unit: unit).map { ($0, row.tag) }
  }

  /// The leading track, or nil for a tie.
  var track: CommitTrack? { ahead == 0 ? nil : ahead > 0 ? .fast : .classic }

  /// The size of the lead, such as `12 ms` or `1 delay`.
  var amount: String { unit == .time ? precision.text(ahead.magnitude) : counted(Int(clamping: ahead.magnitude), "delay") }

  /// The leading track and the size of its lead, such as `FAST by 12 ms`.
  var text: String { ahead == 0 ? "tie" : "\(ahead > 0 ? "FAST" : "CLASSIC") by \(amount)" }

  var role: StyleRole { ahead == 0 ? .text : ahead > 0 ? .selfApproved : .leaderApproved }

  var style: Style { ahead == 0 ? Style(.dim) : Style(role, .bold) }
}
