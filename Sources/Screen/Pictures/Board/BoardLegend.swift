import ClusterView
import Raft
import TerminalUI

/// The meaning of the board's marks, in one line.
struct BoardLegend {
  private var states: [StyledText] = []
  private var fates: [StyledText] = []
  /// Explained only on a wide line.
  private var fineMarks: [StyledText] = []

  /// - Parameter logs: Nil if the board has none.
  init(_ view: ClusterView, _ contents: BoardContents, logs: LogsDrawing?, glyphs: GlyphSet) {
    if let logs { states = Self.states(in: logs, glyphs) }
    let applied = Set(view.stores?.stores.filter { $0.isRunning }.map { $0.appliedIndex } ?? [])
    if logs == nil && contents.hasStores && applied.count > 1 { states = [StyledText("out of date", StoresTable.staleStyle)] }
  }

  mutating func addFates(in view: ClusterView, spellsBlocked: Bool) {
    guard view.nodes.count > 1 else { return }
    fates = [StyledText("▶ arrived", .dim), StyledText("▷ in flight", .dim)]
    if !view.isComplete {
      fates.append(StyledText("? not reported", .dim))
    } else if !spellsBlocked {
      fates.append(StyledText("ø", .linkCut) + StyledText(" blocked", .dim))
    }
  }

  mutating func addFineMarks() { fineMarks = ["≠ conflicts", "⋮ left out"].map { StyledText($0, .dim) } }

  private static func states(in logs: LogsDrawing, _ glyphs: GlyphSet) -> [StyledText] {
    let isClassic = logs.view.fastTrack == .unsupported
    let name = isClassic ? "uncommitted" : "leader-approved"
    var approved = StyledText("[\(name)]", .leaderApproved)
    if logs.coloursByTerm, let term = openTerm(in: logs) {
      approved = StyledText("t\(term)", .block(term.role)) + StyledText(" " + name, .dim)
    }
    let committed = StyledText(glyphs.tick + " committed", .committedFast)
    return (isClassic ? [] : [StyledText("(self-approved)", .selfApproved)]) + [approved, committed]
  }

  /// The latest term of an uncommitted entry.
  private static func openTerm(in logs: LogsDrawing) -> Term? {
    logs.view.nodes.flatMap { $0.cells }.filter { $0.state != .committed }.compactMap { $0.term }.max()
  }

  func draw(in line: Rect, on canvas: inout PictureCanvas) {
    func hasRoom(for parts: [StyledText]) -> Bool { parts.reduce(0) { $0 + $1.columns + 2 } <= line.width }
    var parts = (states + fates + fineMarks).map(canvas.glyphs.show)
    if !hasRoom(for: parts) { parts.removeLast(fineMarks.count) }
    let isRoomy = hasRoom(for: parts)
    canvas.buffer.write(StyledText.joining(parts, separator: isRoomy ? "  " : " ", within: line.width, canvas.glyphs), row: 0, in: line)
  }
}
