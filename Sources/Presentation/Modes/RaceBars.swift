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

  /// The widths of the columns of a line, from left to right.
  private struct Columns {
    static let proposal: Int = 9
    static let track: Int = 8
    let bar: Int
    static let value: Int = 19
    let badge: Int

    private static let barMin: Int = 4
    private static let shortBadge: Int = 18
    /// A long badge also says why the fast track lost.
    private static let longBadge: Int = 32
    private static let widthForLongBadge: Int = 96

    init(width: Int) {
      badge = width >= Self.widthForLongBadge ? Self.longBadge : Self.shortBadge
      bar = max(width - Self.proposal - Self.track - Self.value - badge, Self.barMin)
    }
  }

  /// A bar is cut short if it is more than this many times as long as the quickest commit.
  private static let lengthRatioMax: Int64 = 5

  /// Returns one group of lines per proposal, for as many recent proposals as fit in `height`. The latest proposal is always included.
  func pairs(width: Int, height: Int) -> [[StyledText]] {
    let columns = Columns(width: width)
    var count = 0
    var lineCount = 0
    for row in rows.reversed() {
      lineCount += 2 + reasons(for: row, width: width).count
      if count > 0 && lineCount > height { break }
      count += 1
    }
    let shown = rows.suffix(count)
    let longest = scale(for: shown.flatMap { [$0.fastProgress, $0.classicProgress] })
    // Without a gap, the two bars of a proposal would merge with those of the next.
    let hasRoomForGaps = lineCount + count - 1 <= height
    return shown.map { row in
      let gap = hasRoomForGaps && row != shown.first ? [StyledText()] : []
      return gap + pair(for: row, longest: longest, columns) + reasons(for: row, width: width)
    }
  }

  private func pair(for row: RaceRow, longest: Int64, _ columns: Columns) -> [StyledText] {
    let tag = row.tag.cut(toColumns: Columns.proposal - 1, ellipsis: glyphs.ellipsis)
    let name = StyledText(tag.padded(toColumns: Columns.proposal), .text, .bold)
    let origin = StyledText("from \(nodeName(row.request.client))".padded(toColumns: Columns.proposal), .dim)
    let fast = line("fast", row.fastProgress, .selfApproved, longest, columns.bar)
    let classic = line("classic", row.classicProgress, .leaderApproved, longest, columns.bar)
    return [name + fast + badge(for: row, columns: columns.badge), origin + classic]
  }

  /// The length that fills a whole bar. A long wait is cut short, because it would shrink all other bars to nothing.
  private func scale(for bars: [RaceProgress]) -> Int64 {
    let promptCommits = bars.filter { $0.isCommitted && $0.wait == nil }
    let quickest = promptCommits.map(length).filter { $0 > 0 }.min()
    let limit = quickest.map { $0 * Self.lengthRatioMax } ?? .max
    return bars.map(length).filter { $0 <= limit }.reduce(1) { max($0, $1) }
  }

  private func length(_ progress: RaceProgress) -> Int64 { unit == .time ? Int64(progress.microseconds) : Int64(progress.delays ?? 0) }

  private func line(_ name: String, _ progress: RaceProgress, _ role: StyleRole, _ longest: Int64, _ columns: Int) -> StyledText {
    var delays = progress.delays.map { counted($0, "delay") } ?? ""
    // The time includes the messages as well as the wait.
    if progress.wait != nil { delays = progress.isCommitted ? "in total" : "so far" }
    let value = " " + delays.padded(toColumns: 9) + "\(progress.microseconds / 1000) ms".padded(toColumns: 7, .right)
    var line = StyledText(name.padded(toColumns: Columns.track), role, .bold)
    line += bar(progress, role, longest, columns).padded(toColumns: columns)
    line += StyledText(value.padded(toColumns: Columns.value), progress.isCommitted ? .text : .dim)
    return line
  }

  /// Formats a bar as one numbered block per message delay. The bar is hatched instead if its proposal is pending or had to wait for a
  /// timer.
  private func bar(_ progress: RaceProgress, _ role: StyleRole, _ longest: Int64, _ columns: Int) -> StyledText {
    func hatching(_ width: Int) -> StyledText {
      StyledText(String(repeating: glyphs.barHalf, count: width), progress.wait == nil ? role : .dim)
    }
    if length(progress) > longest {
      let brokenEnd = StyledText(glyphs.show(" … "), .text, .bold) + hatching(2)
      if columns > brokenEnd.columns + 1 { return hatching(columns - brokenEnd.columns) + brokenEnd }
    }
    let scaled = Int(min(length(progress), longest) * Int64(columns) / longest)
    let isLengthUnknown = unit == .delays && progress.delays == nil
    let width = isLengthUnknown ? columns : max(scaled, 1)
    guard progress.isCommitted && progress.wait == nil else { return hatching(width) }

    let delays = progress.delays ?? 0
    let hasEqualBlocks = unit == .delays || hasEqualDelays
    let hasRoomForBlocks = delays > 0 && width >= 2 * delays
    guard hasEqualBlocks && hasRoomForBlocks else { return block(["committed", glyphs.tick], width: width, .committedFast) }
    return numberedBlocks(count: delays, width: width, role)
  }

  private func numberedBlocks(count: Int, width: Int, _ role: StyleRole) -> StyledText {
    var text = StyledText()
    for number in 1..<count {
      let end = width * number / count
      text += block(["\(number)"], width: end - text.columns - 1, role) + StyledText(" ")
    }
    let labels = ["\(count) committed", "\(count) \(glyphs.tick)", "\(count)"]
    return text + block(labels, width: width - text.columns, .committedFast)
  }

  /// Formats a solid block with the first label that fits.
  private func block(_ labels: [String], width: Int, _ role: StyleRole) -> StyledText {
    let label = labels.first { $0.columns <= width } ?? ""
    return StyledText(label.padded(toColumns: width, .center), role, [.bold, .reverse])
  }

  /// Formats which track won and by how much, such as `FAST by 12 ms`.
  private func badge(for row: RaceRow, columns: Int) -> StyledText {
    guard let lead = RaceLead([row], unit: unit) else {
      if row.fast.isCommitted && row.classic.isCommitted { return StyledText("no winner", .dim) }
      if row.hasWaited { return StyledText("waiting", .dim) }
      if row.fast.isCommitted { return StyledText("classic pending", .dim) }
      return StyledText(row.classic.isCommitted ? "fast pending" : "both pending", .dim)
    }
    let reason: String = row.fast.fallBacks.first.flatMap { Self.word(for: $0.kind) }.map { ": \($0)" } ?? ""
    let showsReason = lead.track == .classic && lead.text.columns + reason.columns <= columns
    return StyledText(showsReason ? lead.text + reason : lead.text, lead.style)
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
      let outcome = row.fast.track == .classic ? "fell back" : "fast lane"
      lines.append("\(hasTried ? outcome : "classic track"): \(reason.text)")
    }
    return lines.flatMap { line in
      glyphs.show(StyledText("         \(line)", .dim)).wrapped(toColumns: max(width, 1), hangingIndent: 11)
    }
  }
}
