import ClusterViewBuilder
import Races
import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI
import TextFormats

/// Draws each proposal of a race as a pair of bars on a shared axis, with the winner and the margin.
struct RaceBars {
  /// The unit in which the bars' lengths are measured.
  enum Unit: Hashable, Sendable {
    /// Simulated time.
    case time
    /// Message delays.
    case delays

    func length(of progress: RaceProgress) -> Int64 { self == .time ? Int64(progress.microseconds) : Int64(progress.delays ?? 0) }

    /// The length until the leader committed, if it has.
    func leaderLength(of progress: RaceProgress) -> Int64? {
      self == .time ? progress.microsecondsAtLeader.map { Int64($0) } : progress.delaysAtLeader.map { Int64($0) }
    }
  }

  let rows: [RaceRow]
  let unit: Unit
  let settings: ClusterSettings
  let glyphs: GlyphSet

  /// The widths of the columns of a line, from left to right.
  private struct Columns {
    let proposal: Int
    static let track: Int = 8
    let bar: Int
    static let value: Int = 19
    let badge: Int

    private static let proposalMin: Int = 9
    private static let barMin: Int = 4
    private static let shortBadge: Int = 18
    /// A long badge also says why the fast track lost.
    private static let longBadge: Int = 32
    private static let widthForLongBadge: Int = 96

    init(width: Int, originWidth: Int) {
      proposal = max(min(originWidth + 1, width / 5), Self.proposalMin)
      badge = width >= Self.widthForLongBadge ? Self.longBadge : Self.shortBadge
      bar = max(width - proposal - Self.track - Self.value - badge, Self.barMin)
    }
  }

  /// A bar is cut short if it is more than this many times as long as the quickest answer.
  private static let lengthRatioMax: Int64 = 5

  /// Returns one group of lines per proposal, for as many recent proposals as fit in `height`. The latest proposal is always included.
  func pairs(width: Int, height: Int) -> [[StyledText]] {
    let columns = Columns(width: width, originWidth: settings.siteNames.map { glyphs.show($0).columns }.max() ?? 0)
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
    let tag = row.tag.cut(toColumns: columns.proposal - 1, ellipsis: glyphs.ellipsis)
    let name = StyledText(tag.padded(toColumns: columns.proposal), .text, .bold)
    let site = glyphs.show(settings.siteName(of: row.request.client) ?? "from \(nodeName(row.request.client))")
    let origin = StyledText(site.cut(toColumns: columns.proposal - 1, ellipsis: glyphs.ellipsis).padded(toColumns: columns.proposal), .dim)
    let fast = line("fast", row.fastProgress, .selfApproved, longest, columns.bar)
    let classic = line("classic", row.classicProgress, .leaderApproved, longest, columns.bar)
    return [name + fast + badge(for: row, columns: columns.badge), origin + classic]
  }

  /// The length that fills a whole bar. A long wait is cut short, because it would shrink all other bars to nothing.
  private func scale(for bars: [RaceProgress]) -> Int64 {
    let promptAnswers = bars.filter { $0.isAnswered && $0.wait == nil }
    let quickest = promptAnswers.map(unit.length).filter { $0 > 0 }.min()
    let limit = quickest.map { $0 * Self.lengthRatioMax } ?? .max
    let lengths: [Int64] = bars.map(unit.length) + bars.compactMap(unit.leaderLength)
    return lengths.filter { $0 <= limit }.reduce(1) { max($0, $1) }
  }

  private func line(_ name: String, _ progress: RaceProgress, _ role: StyleRole, _ longest: Int64, _ columns: Int) -> StyledText {
    var delays = progress.delays.map { counted($0, "delay") } ?? ""
    // The time includes the messages as well as the wait.
    if progress.wait != nil { delays = progress.isAnswered ? "in total" : "so far" }
    let time = RacePrecision(settings).text(progress.microseconds)
    let value = " " + delays.padded(toColumns: 9) + time.padded(toColumns: max(time.columns, 7), .right)
    let bar = RaceBar(
      progress: progress, unit: unit, role: role, hasEqualBlocks: unit == .delays || settings.latencyMatrix.isEmpty, longest: longest,
      columns: columns - 1, glyphs: glyphs)
    var line = StyledText(name.padded(toColumns: Columns.track), role, .bold)
    line += bar.text.padded(toColumns: columns)
    line += StyledText(value.padded(toColumns: Columns.value), progress.isAnswered ? .text : .dim)
    return line
  }

  /// Formats which track won and by how much, such as `FAST by 12 ms`.
  private func badge(for row: RaceRow, columns: Int) -> StyledText {
    guard let lead = RaceLead([row], unit: unit) else {
      if row.fast.isAnswered && row.classic.isAnswered { return StyledText("no winner", .dim) }
      if row.hasWaited { return StyledText("waiting", .dim) }
      if row.fast.isAnswered { return StyledText("classic pending", .dim) }
      return StyledText(row.classic.isAnswered ? "fast pending" : "both pending", .dim)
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
