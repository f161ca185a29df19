import ClusterView
import Raft
import TerminalUI

/// The meaning of the board's marks. It has one place, under the waves.
struct BoardLegend {
  private struct State {
    let swatch: StyledText
    let name: String
    /// The name in the state's own brackets, for a legend with fewer lines.
    let brief: StyledText
  }

  private var states: [State] = []
  private var fates: [StyledText] = []
  private var late: [StyledText] = []

  /// What the legend leaves for the words that open the tallies.
  private static let openingWidth: Int = " S1 needs ".count

  /// - Parameter logs: Nil if the board has none.
  init(_ view: ClusterView, _ look: ClusterLook, _ contents: BoardContents, logs: LogsDrawing?, hasLateMarks: Bool, glyphs: GlyphSet) {
    if let logs { states = Self.states(in: logs, glyphs) }
    if logs == nil && contents.hasStores && view.nodes.count > 1 {
      let stale = StyledText("out of date", StoresTable.staleStyle)
      states = [State(swatch: StyledText("value", StoresTable.staleStyle), name: "is out of date", brief: stale)]
    }
    guard contents.hasMessages && view.nodes.count > 1 else { return }
    let hasTallies = logs != nil && view.isComplete
    fates = [Self.key(hasTallies ? "▶ ●" : "▶", "arrived"), Self.key(hasTallies ? "▷ ○" : "▷", "in flight")]
    let spellsBlocked = look.traits.prefersPaperNames && view.fastTrack == .unsupported
    var last = spellsBlocked ? StyledText() : Self.key(hasTallies ? "ø  " : "ø", "blocked", .linkCut)
    if !view.isComplete { last = Self.key("?", "not reported") }
    if hasLateMarks { late = [Self.key(VoteTally.Mark.late.symbol, "late")] }
    if !last.isEmpty { fates.append(last) }
  }

  private static func states(in logs: LogsDrawing, _ glyphs: GlyphSet) -> [State] {
    var states: [State] = []
    let isClassic = logs.view.fastTrack == .unsupported
    if !isClassic {
      let swatch = StyledText("( ", .selfApprovedBlock(rivalRank: 0)) + StyledText(" )", .selfApprovedBlock(rivalRank: 1))
      states.append(State(swatch: swatch, name: "self-approved", brief: StyledText("(self-approved)", .selfApproved)))
    }
    let name = isClassic ? "uncommitted" : "leader-approved"
    var swatch = StyledText("[  ]", .block(.leaderApproved))
    if logs.coloursByTerm { swatch = StyledText("t1", .block(.term1)) + StyledText("t2", .block(.term2)) }
    let brief = logs.coloursByTerm ? swatch + StyledText(" " + name, .dim) : StyledText("[\(name)]", .leaderApproved)
    states.append(State(swatch: swatch, name: name, brief: brief))
    let tick = StyledText(glyphs.tick.padded(toColumns: swatch.columns, .center), .committedFast)
    states.append(State(swatch: tick, name: "committed", brief: StyledText(glyphs.tick + " committed", .committedFast)))
    return states
  }

  private static func key(_ symbol: String, _ meaning: String, _ role: StyleRole = .dim) -> StyledText {
    StyledText(symbol, role) + StyledText(" " + meaning, .dim)
  }

  /// Returns the screen column after the lines that it shares with the tallies' words.
  func draw(_ layout: BoardLayout, on canvas: inout PictureCanvas) -> Int {
    var area = layout.footer
    // Without waves, the last node's badges are in the way.
    if layout.waves.isEmpty && layout.rows.step > 1 && !layout.rows.hasFullFooter { area = area.rows(1) }
    var end = area.x
    for (row, parts) in lines(count: area.height, width: layout.textEnd - Self.openingWidth).enumerated() {
      let y = area.y + row
      let whole = layout.line(y, upTo: layout.textEnd)
      let hasBadges = y == layout.rows.footer.y && !canvas.isFree(whole)
      let place = hasBadges ? layout.line(y, upTo: layout.nodes.x) : whole
      let isLast = row > 0 && row == area.height - 1
      let text = StyledText.joining(parts + (isLast ? late : []), separator: " ", within: place.width, canvas.glyphs)
      canvas.buffer.write(text, row: 0, in: place)
      if row < 2 { end = max(end, place.x + text.columns) }
    }
    return end
  }

  private func lines(count: Int, width: Int) -> [[StyledText]] {
    guard count > 0 else { return [] }
    guard count >= max(states.count, 2) else {
      let names = states.map { $0.brief }
      return count == 1 ? [names + fates.prefix(2)] : [Array(names.dropLast()), names.suffix(1) + fates.prefix(2)]
    }
    let names = states.map { $0.swatch + StyledText(" " + $0.name, .dim) }
    let offset = names.reduce(0) { max($0, $1.columns + 1) }
    guard fates.count > 1, offset + 1 + fates[1].columns < width else { return names.map { [$0] } }
    return (0..<count).map { row in
      let name = (names.dropFirst(row).first ?? StyledText()).padded(toColumns: offset)
      return (names.isEmpty ? [] : [name]) + fates.dropFirst(row).prefix(1)
    }
  }
}
