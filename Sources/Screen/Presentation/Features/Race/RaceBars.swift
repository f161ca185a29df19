import Pictures
import Races
import Simulation
import TerminalUI
import TextFormats

/// A bar for each mode of a race. They show the figures of its verdict or, until it has one, the wait of the latest request.
struct RaceBars {
  let mode: RaceMode
  /// The time that has been played since the last event.
  let timeSinceEvent: UInt64

  private var report: RaceReport { mode.report }

  /// Before the first request, they keep their place.
  var bars: [RaceBar] {
    mode.race.modes.filter { $0 != .directOnly }.map { compared in
      guard let row = report.shownRow else { return RaceBar(name: compared.name, role: compared.role, amount: 0, text: "") }
      let wait = delays(in: compared, for: row) ?? wait(in: compared, for: row)
      let messages = counted(report.messageCounts[compared] ?? 0, "message") + (report.rows.count > 1 ? " in all" : "")
      return RaceBar(name: compared.name, role: compared.role, amount: wait.amount, text: "\(wait.text), \(messages)")
    }
  }

  /// While the race plays, the longest wait that it will end with.
  var scaleMin: UInt64 {
    guard let row = mode.finish?.row, report.ranking == nil else { return 0 }
    if let shown = report.shownRow, delays(in: .classic, for: shown) != nil { return 0 }
    let answered = row.modes.filter { $0 != .directOnly }.compactMap(row.progress).filter { $0.isAnswered }
    return answered.map { $0.microseconds }.max() ?? 0
  }

  /// Nil unless the user has asked for delays, and every mode has a count of them.
  private func delays(in compared: ComparedMode, for row: RaceRow) -> (amount: UInt64, text: String)? {
    guard mode.unit == .delays, row.modes.allSatisfy({ row.progress(in: $0)?.answeredAfter != nil }) else { return nil }
    let count = row.progress(in: compared)?.answeredAfter ?? 0
    return (UInt64(count), counted(count, "delay") + (report.rows.count > 1 ? " for ‘\(row.tag)’" : ""))
  }

  private func wait(in compared: ComparedMode, for row: RaceRow) -> (amount: UInt64, text: String) {
    if let ranking = report.ranking {
      let mean = ranking.mean(in: compared)
      return (mean, (ranking.requestCount > 1 ? "mean " : "") + row.precision.text(mean))
    }
    guard let progress = row.progress(in: compared) else { return (0, "not proposed") }
    if progress.isLost { return (progress.microseconds, "lost") }
    if progress.isAnswered { return (progress.microseconds, row.precision.text(progress.microseconds)) }
    let elapsed = progress.microseconds + timeSinceEvent
    // A mode without a lane can answer between two events of the lanes.
    if let end = mode.finish?.row.progress(in: compared), end.isAnswered, end.microseconds < elapsed {
      return (end.microseconds, row.precision.text(end.microseconds))
    }
    return (elapsed, row.precision.text(elapsed) + " so far")
  }
}

extension ComparedMode {
  var role: StyleRole {
    switch self {
    case .classic: .leaderApproved
    case .paper, .eager, .tuned, .acks, .direct, .custom: .selfApproved
    case .directOnly: .text
    case .recommended: .committedFast
    }
  }
}
