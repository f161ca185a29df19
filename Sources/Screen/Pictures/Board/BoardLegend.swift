import ClusterView
import Raft
import TerminalUI

/// The notes under a board, and the meaning of the marks that it shows. Each list is in order of importance.
struct BoardLegend {
  let view: ClusterView
  let look: ClusterLook
  let glyphs: GlyphSet

  /// From this width on, each side of a partition also counts its voters.
  private static let widthForCounts: Int = 110

  func situation(_ rows: NodeRows) -> [StyledText] {
    var notes: [StyledText] = []
    if rows.ids.count < view.nodes.count { notes.append(StyledText("\(rows.ids.count) of \(view.nodes.count) nodes", .warning)) }
    // A lesson has no status line.
    if let property = view.violatedProperty, look.isOnStage {
      notes.append(StyledText("VIOLATED: \(property)", .error, [.bold, .reverse]))
    }
    for side in view.network.sides {
      let name = rows.needsLetters ? "side " + view.sideLetter(of: side.nodes[0]) : view.list(side.nodes)
      notes.append(StyledText(name + ": ") + view.captions(of: side)[rows.header.width >= Self.widthForCounts ? 0 : 1])
    }
    if let membership = look.isOnStage ? view.jointText : view.membership { notes.append(StyledText(membership, .milestone)) }
    return notes
  }

  func keys(for fans: [Fan], spellsBlocked: Bool) -> [StyledText] {
    var keys: [StyledText] = []
    if fans.contains(where: { $0.has(.received) }) { keys.append(key("▶", "arrived")) }
    if fans.contains(where: { $0.has(.inFlight) }) { keys.append(key("▷", "in flight")) }
    if !spellsBlocked && fans.contains(where: { $0.has(.blocked) }) { keys.append(key("ø", "blocked", .linkCut)) }
    if fans.contains(where: { $0.has(.unknown) }) { keys.append(key("?", "arrival unknown")) }
    return keys
  }

  func keys(for meters: [TallyMeter]) -> [StyledText] {
    let marks = VoteTally.Mark.meanings.filter { mark, _ in
      mark != .own && meters.contains { $0.tally.has(mark) || (mark == .counted && $0.tally.has(.own)) }
    }
    let current = meters.first { $0.tally.outcome == .open } ?? meters.last
    // One entry, because a sender's dot must not be taken for a counted vote.
    let names = marks.map { key($0.mark.symbol(in: glyphs), $0.meaning) }
    let all = StyledText("tally: ", .dim) + StyledText.joining(names, separator: " ", within: .max, glyphs)
    let bar = current?.key.map { [StyledText($0, .dim)] } ?? []
    return names.isEmpty ? bar : bar + [all]
  }

  var timerKeys: [StyledText] { look.isOnStage ? [] : [key("━━", "election timer")] }

  func keys(for columns: [LogColumns.Column]) -> [StyledText] {
    let blocks = columns.flatMap { $0.blocks }
    var keys: [StyledText] = []
    func add(_ text: String, _ style: Style, if isDrawn: (LogBlock) -> Bool) {
      if blocks.contains(where: isDrawn) { keys.append(StyledText(text, style)) }
    }
    add("!! unsafe", Style(.error, .bold)) { $0.cell.isViolation }
    add("? not reported", Style(.dim)) { !$0.cell.isKnown || (!view.isComplete && $0.cell.value == "?") }
    if blocks.contains(where: { !$0.showsMarks }) {
      keys.append(StyledText("terms only", .dim))
      let hasMarks = columns.contains { $0.form.figureWidth == LogColumns.markedFigureWidth }
      add(hasMarks ? "≠ conflict" : "conflict", LogBlock.unmarkedConflictStyle) { $0.cell.state == .conflict }
      add(hasMarks ? "\(glyphs.tick) committed" : "committed", Style(.text, .reverse)) { $0.cell.state == .committed }
      return keys
    }
    add("\(LogColumns.noOpMark) no-op", Style(.dim)) { $0.cell.isNoOp && $0.label != $0.cell.value }
    add("(self-approved)", Style(.selfApproved)) { $0.cell.hasEntry && $0.cell.term == nil && $0.cell.isKnown }
    let approved = view.fastTrack == .unsupported ? "[not committed here]" : "[leader-approved]"
    add(approved, Style(.leaderApproved)) { $0.cell.state == .leaderApproved }
    add("≠ conflict", Style(.conflict)) { $0.cell.state == .conflict }
    add("{ not on disk", Style(.dim)) { !$0.cell.isDurable }
    add("\(glyphs.tick) committed", Style(.committedFast)) { $0.cell.state == .committed }
    return keys
  }

  private func key(_ symbol: String, _ meaning: String, _ role: StyleRole = .text) -> StyledText {
    StyledText(symbol, role) + StyledText(" " + meaning, .dim)
  }
}
