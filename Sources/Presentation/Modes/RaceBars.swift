import Raft
import RaftExplanation
import RaftLessons
import RaftSimulation
import TerminalUI

/// Draws each proposal of a race as a pair of bars on a shared axis, with the winner and the margin.
struct RaceBars {
  /// The unit in which the bars' lengths are measured.
  enum Unit: Hashable, Sendable {
    /// Simulated time.
    case time
    /// Message delays.
    case delays
  }

  let rows: [RaceRow]
  let unit: Unit
  /// Whether all links have the same latency, so that a bar on the time axis can be split into equal message delays.
  let hasEqualDelays: Bool
  let glyphs: GlyphSet

  /// The widths of the text columns to the left and right of the bars.
  private static let nameColumns: Int = 17
  private static let valueColumns: Int = 19
  private static let badgeColumns: ClosedRange<Int> = 18...32

  /// Returns one group of lines per proposal, for as many recent proposals as fit in `height`. The latest proposal is always included.
  func pairs(width: Int, height: Int) -> [[StyledText]] {
    let badge: Int = width >= 96 ? Self.badgeColumns.upperBound : Self.badgeColumns.lowerBound
    let room: Int = max(width - Self.nameColumns - Self.valueColumns - badge, 4)
    var (count, lineCount): (Int, Int) = (0, 0)
    for row in rows.reversed() {
      lineCount += 2 + reasons(for: row, width: width).count
      if count > 0 && lineCount > height { break }
      count += 1
    }
    let shown: ArraySlice<RaceRow> = rows.suffix(count)
    let longest: Int64 = scale(for: shown.flatMap { [$0.fastProgress, $0.classicProgress] })
    // Without a gap, the two bars of a proposal would merge with those of the next.
    let gap: [StyledText] = lineCount + count - 1 <= height ? [StyledText()] : []
    return shown.map { row in
      let name: StyledText = StyledText(row.tag.cut(toColumns: 8, ellipsis: glyphs.ellipsis).padded(toColumns: 9), .text, .bold)
      let origin: StyledText = StyledText("from \(nodeName(row.request.client))".padded(toColumns: 9), .dim)
      let fast: StyledText = line("fast", row.fastProgress, .selfApproved, longest, room) + self.badge(for: row, columns: badge)
      let classic: StyledText = line("classic", row.classicProgress, .leaderApproved, longest, room)
      return (row == shown.first ? [] : gap) + [name + fast, origin + classic] + reasons(for: row, width: width)
    }
  }

  /// The length that fills a whole bar. A long wait is cut short, because it would shrink all other bars to nothing.
  private func scale(for bars: [RaceProgress]) -> Int64 {
    let usual: Int64? = bars.filter { $0.isCommitted && $0.wait == nil }.map(length).filter { $0 > 0 }.min()
    return max(bars.map(length).filter { length in usual.map { length <= 5 * $0 } ?? true }.max() ?? 1, 1)
  }

  private func length(_ progress: RaceProgress) -> Int64 { unit == .time ? Int64(progress.microseconds) : Int64(progress.delays ?? 0) }

  private func line(_ name: String, _ progress: RaceProgress, _ role: StyleRole, _ longest: Int64, _ columns: Int) -> StyledText {
    let delays: String = progress.wait != nil ? "waited" : progress.delays.map { counted($0, "delay") } ?? ""
    let value: String = " " + delays.padded(toColumns: 9) + "\(progress.microseconds / 1000) ms".padded(toColumns: 7, .right)
    return StyledText(name.padded(toColumns: 8), role, .bold) + bar(progress, role, longest, columns).padded(toColumns: columns)
      + StyledText(value.padded(toColumns: Self.valueColumns), progress.isCommitted ? .text : .dim)
  }

  /// Formats a bar as one numbered block per message delay. The bar is hatched instead if its proposal is pending or had to wait for a
  /// timer.
  private func bar(_ progress: RaceProgress, _ role: StyleRole, _ longest: Int64, _ columns: Int) -> StyledText {
    let scaled: Int = Int(min(length(progress), longest) * Int64(columns) / longest)
    let width: Int = unit == .delays && progress.delays == nil ? columns : min(max(scaled, 1), columns)
    if length(progress) > longest && columns > 6 {
      let style = Style(progress.wait == nil ? role : .dim)
      return StyledText(String(repeating: glyphs.barHalf, count: columns - 5), style) + StyledText(glyphs.show(" … "), .text, .bold)
        + StyledText(String(repeating: glyphs.barHalf, count: 2), style)
    }
    guard progress.isCommitted && progress.wait == nil else {
      return StyledText(String(repeating: glyphs.barHalf, count: width), progress.wait == nil ? role : .dim)
    }
    let delays: Int = progress.delays ?? 0
    let isDivided: Bool = (unit == .delays || hasEqualDelays) && delays > 0 && width >= 2 * delays
    let count: Int = isDivided ? delays : 1
    var text: StyledText = StyledText()
    for block in 1...count {
      let size: Int = width * block / count - width * (block - 1) / count - (block < count ? 1 : 0)
      let number: String = isDivided ? "\(block)" : ""
      let prefix: String = isDivided ? number + " " : ""
      let labels: [String] = (block == count ? [prefix + "committed", prefix + glyphs.tick] : []) + [number]
      text.append(
        (labels.first { $0.columns <= size } ?? "").padded(toColumns: size, .center), block == count ? .committedFast : role,
        [.bold, .reverse])
      if block < count { text.append(" ") }
    }
    return text
  }

  /// Formats which track won and by how much, such as `FAST by 12 ms`.
  private func badge(for row: RaceRow, columns: Int) -> StyledText {
    guard let lead = RaceLead([row], unit: unit) else {
      if row.fast.isCommitted && row.classic.isCommitted { return StyledText("no winner", .dim) }
      if row.hasWaited { return StyledText("waiting", .dim) }
      return StyledText(row.fast.isCommitted ? "classic pending" : row.classic.isCommitted ? "fast pending" : "both pending", .dim)
    }
    let reason: String = row.fast.fallBacks.first.flatMap { Self.word(for: $0.kind) }.map { ": \($0)" } ?? ""
    return StyledText(lead.text + (lead.track == .classic && lead.text.columns + reason.columns <= columns ? reason : ""), lead.style)
  }

  /// Returns a short reason why the fast track lost. The full reason is shown on the line below the bars.
  private static func word(for kind: FallBack.Kind) -> String? {
    switch kind {
    case .lostIndex, .splitVote: "contention"
    case .missingVotes: "votes missing"
    // A leader's proposal takes the classic track in both lanes, so that cannot explain a difference.
    case .leaderProposed: nil
    case .notOpenToProposer: "fast track closed"
    case .acknowledgedFirst, .decidedAlone: "late votes"
    case .recovered: "new leader"
    }
  }

  private func reasons(for row: RaceRow, width: Int) -> [StyledText] {
    var lines: [String] = []
    if let waitText = row.waitText { lines.append(waitText) }
    // Omit the reason "the leader decided without a quorum of votes" when it didn't affect the result. That is the case if the proposal
    // still committed on the fast track, or if another proposal took its index.
    let isIncidental: Bool = row.fast.track == .fast || row.fast.fallBacks.contains { $0.kind == .lostIndex }
    let fallBacks: [FallBack] = row.fast.fallBacks.filter { $0.kind != .decidedAlone || !isIncidental }
    for reason in fallBacks where row.fastProgress.wait == nil {
      let hasTried: Bool = reason.kind != .leaderProposed && reason.kind != .notOpenToProposer
      lines.append("\(!hasTried ? "classic track" : row.fast.track == .classic ? "fell back" : "fast lane"): \(reason.text)")
    }
    return lines.flatMap { line in
      glyphs.show(StyledText("         \(line)", .dim)).wrapped(toColumns: max(width, 1), hangingIndent: 11)
    }
  }
}
