import Raft
import RaftExplanation
import RaftLessons
import RaftSimulation
import TerminalUI

/// The proposals of a race as pairs of bars that grow along one axis, each pair with who won it and by how much.
struct RaceBars {
  /// What the axis counts.
  enum Unit: Hashable, Sendable {
    /// The simulation's time.
    case time
    /// Messages one after the other.
    case delays
  }

  let rows: [RaceRow]
  let unit: Unit
  let glyphs: GlyphSet

  /// The columns before the bars, and those of what stands behind them.
  private static let nameColumns = 17
  private static let valueColumns = 12
  private static let badgeColumns = 18...32

  /// The lines of as many of the last proposals as there is room for.
  func pairs(width: Int, height: Int) -> [[StyledText]] {
    let badge = width >= 90 ? Self.badgeColumns.upperBound : Self.badgeColumns.lowerBound
    let room = max(width - Self.nameColumns - Self.valueColumns - badge, 4)
    var shown: [[StyledText]] = []
    let longest = max(rows.suffix(height / 2).map { max(value($0.fastProgress), value($0.classicProgress)) }.max() ?? 1, 1)
    // Few proposals have thick bars, which are seen from the last row of a room.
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

  /// A bar that is full once its proposal is committed; until then it grows. One that has waited goes beyond any number of delays.
  private func bar(_ progress: RaceProgress, _ role: StyleRole, _ longest: Int, _ columns: Int) -> StyledText {
    if unit == .delays && progress.delays == nil { return StyledText(String(repeating: glyphs.barHalf, count: columns), role) }
    let count = min(max(value(progress) * columns / longest, 1), columns)
    let text = String(repeating: progress.isCommitted ? glyphs.barFull : glyphs.barHalf, count: count)
    return StyledText(text, role).padded(toColumns: columns)
  }

  private func value(_ progress: RaceProgress, _ result: ProposalResult) -> StyledText {
    var text = " "
    switch unit {
    case .time: text += "\(progress.microseconds / 1000) ms"
    case .delays: text += progress.delays.map { "\($0) delay\($0 == 1 ? "" : "s")" } ?? "waited"
    }
    let mark = result.track.map { $0 == .fast ? "!" : "=" } ?? glyphs.ellipsis
    return StyledText(
      (text + " " + mark).padded(toColumns: Self.valueColumns), progress.isCommitted ? .text : .dim, progress.isCommitted ? .bold : [])
  }

  /// Who won, and by how much: `FAST by 12 ms`.
  private func badge(for row: RaceRow, columns: Int) -> StyledText {
    guard let lead = RaceLead([row], unit: unit) else {
      let first = row.fast.isCommitted ? "FAST first" : row.classic.isCommitted ? "CLASSIC first" : ""
      return StyledText(first, row.fast.isCommitted ? .selfApproved : .leaderApproved, .bold)
    }
    let reason = row.fast.fallBacks.first.map { ": \(Self.word(for: $0.kind))" } ?? ""
    return StyledText(lead.text + (lead.track == .classic && lead.text.columns + reason.columns <= columns ? reason : ""), lead.style)
  }

  /// Why the fast track lost, in a word or two; the line below has the numbers.
  private static func word(for kind: FallBack.Kind) -> String {
    switch kind {
    case .lostIndex, .splitVote: "contention"
    case .missingVotes: "votes missing"
    case .leaderProposed: "the leader's own"
    case .notOpenToProposer: "fast track closed"
    case .acknowledgedFirst, .decidedAlone: "late votes"
    case .recovered: "new leader"
    }
  }

  private func reasons(for row: RaceRow, width: Int) -> [StyledText] {
    row.fast.fallBacks.flatMap { fallBack in
      glyphs.show(StyledText("         fell back: \(fallBack.text)", .dim)).wrapped(toColumns: max(width, 1), hangingIndent: 11)
    }
  }
}
