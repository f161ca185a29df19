import Raft
import RaftExplanation
import RaftLessons
import RaftSimulation
import TerminalUI

/// Draws each proposal of a race as a pair of bars on a shared axis, with the winner and the margin.
struct RaceBars {
  /// The unit of the axis.
  enum Unit: Hashable, Sendable {
    /// Simulated time.
    case time
    /// Message delays.
    case delays
  }

  let rows: [RaceRow]
  let unit: Unit
  let glyphs: GlyphSet

  /// The widths of the columns around the bars.
  private static let nameColumns = 17
  private static let valueColumns = 12
  private static let badgeColumns = 18...32

  /// Returns the lines of as many recent proposals as fit.
  func pairs(width: Int, height: Int) -> [[StyledText]] {
    let badge = width >= 90 ? Self.badgeColumns.upperBound : Self.badgeColumns.lowerBound
    let room = max(width - Self.nameColumns - Self.valueColumns - badge, 4)
    var shown: [[StyledText]] = []
    let longest = max(rows.suffix(height / 2).map { max(value($0.fastProgress), value($0.classicProgress)) }.max() ?? 1, 1)
    // Use thicker bars when there is room, so that they are legible on a projector.
    let reasonCount = rows.reduce(0) { $0 + reasons(for: $1, width: width).count }
    let thickness = min(max((height - reasonCount - rows.count) / max(2 * rows.count, 1), 1), 3)
    for row in rows.reversed() {
      let gap = thickness > 1 ? [StyledText()] : []
      let lines = pair(row, longest: longest, columns: room, badge: badge, thickness: thickness) + reasons(for: row, width: width) + gap
      if shown.reduce(lines.count, { $0 + $1.count }) > height { break }
      shown.insert(lines, at: 0)
    }
    return shown
  }

  private func value(_ progress: RaceProgress) -> Int { unit == .time ? Int(progress.microseconds) : progress.delays ?? 0 }

  private func pair(_ row: RaceRow, longest: Int, columns: Int, badge: Int, thickness: Int) -> [StyledText] {
    let name = row.tag.cut(toColumns: 8, ellipsis: glyphs.ellipsis).padded(toColumns: 9)
    let fast = bar(row.fastProgress, .selfApproved, longest, columns)
    let classic = bar(row.classicProgress, .leaderApproved, longest, columns)
    let margin = StyledText("".padded(toColumns: Self.nameColumns))
    return [
      StyledText(name, .text, .bold) + StyledText("fast    ", .dim) + fast + value(row.fastProgress, row.fast)
        + self.badge(for: row, columns: badge)
    ] + Array(repeating: margin + fast, count: thickness - 1) + [
      StyledText("from S\(row.request.client)".padded(toColumns: 9), .dim) + StyledText("classic ", .dim) + classic
        + value(row.classicProgress, row.classic)
    ] + Array(repeating: margin + classic, count: thickness - 1)
  }

  /// A bar turns solid when its proposal commits, unless the proposal waited. Without a delay count it spans the whole axis.
  private func bar(_ progress: RaceProgress, _ role: StyleRole, _ longest: Int, _ columns: Int) -> StyledText {
    let color: StyleRole = progress.wait == nil ? role : .dim
    if unit == .delays && progress.delays == nil { return StyledText(String(repeating: glyphs.barHalf, count: columns), color) }
    let count = min(max(value(progress) * columns / longest, 1), columns)
    let text = String(repeating: progress.isCommitted && progress.wait == nil ? glyphs.barFull : glyphs.barHalf, count: count)
    return StyledText(text, color).padded(toColumns: columns)
  }

  private func value(_ progress: RaceProgress, _ result: ProposalResult) -> StyledText {
    var text = " "
    switch unit {
    case .time: text += "\(progress.microseconds / 1000) ms"
    case .delays: text += progress.delays.map { "\($0) delay\($0 == 1 ? "" : "s")" } ?? "waited"
    }
    let mark = result.track == nil ? glyphs.ellipsis : glyphs.tick
    return StyledText(
      (text + " " + mark).padded(toColumns: Self.valueColumns), progress.isCommitted ? .text : .dim, progress.isCommitted ? .bold : [])
  }

  /// The winner and the margin, for example `FAST by 12 ms`.
  private func badge(for row: RaceRow, columns: Int) -> StyledText {
    guard let lead = RaceLead([row], unit: unit) else {
      if row.fast.isCommitted && row.classic.isCommitted { return StyledText("no winner", .dim) }
      if row.hasWaited { return StyledText("waiting", .dim) }
      return StyledText(row.fast.isCommitted ? "classic pending" : row.classic.isCommitted ? "fast pending" : "", .dim)
    }
    let reason = row.fast.fallBacks.first.map { ": \(Self.word(for: $0.kind))" } ?? ""
    return StyledText(lead.text + (lead.track == .classic && lead.text.columns + reason.columns <= columns ? reason : ""), lead.style)
  }

  /// A short reason why the fast track lost. The line below has the details.
  private static func word(for kind: FallBack.Kind) -> String {
    switch kind {
    case .lostIndex, .splitVote: "contention"
    case .missingVotes: "votes missing"
    case .leaderProposed: "leader proposed"
    case .notOpenToProposer: "fast track closed"
    case .acknowledgedFirst, .decidedAlone: "late votes"
    case .recovered: "new leader"
    }
  }

  private func reasons(for row: RaceRow, width: Int) -> [StyledText] {
    var lines: [String] = []
    if let waitText = row.waitText { lines.append(waitText) }
    if row.fastProgress.wait == nil { lines += row.fast.fallBacks.map { "fell back: \($0.text)" } }
    return lines.flatMap { line in
      glyphs.show(StyledText("         \(line)", .dim)).wrapped(toColumns: max(width, 1), hangingIndent: 11)
    }
  }
}
