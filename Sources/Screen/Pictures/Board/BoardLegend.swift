import ClusterView
import Raft
import TerminalUI

/// The meaning of the board's marks, in one line.
struct BoardLegend {
  private var states: [StyledText] = []
  private var fates: [StyledText] = []
  /// These come and go, so they follow the others, which then stay in place.
  private var passingStates: [StyledText] = []
  /// Explained only on a wide line.
  private var fineMarks: [StyledText] = []

  /// - Parameter logs: Nil if the board has none.
  init(_ view: ClusterView, _ contents: BoardContents, logs: LogsDrawing?, glyphs: GlyphSet) {
    if let logs {
      states = Self.states(in: logs, glyphs)
      if logs.view.hasEntry(where: { !$0.isDurable }) { passingStates = [Self.entry("{", "not on disk", "", .text)] }
    }
    let applied = Set(view.stores?.stores.filter { $0.isRunning }.map { $0.appliedIndex } ?? [])
    guard logs == nil && contents.hasStores && applied.count > 1 else { return }
    states = [StyledText("value", StoresTable.staleStyle) + StyledText(" out of date", .dim)]
  }

  mutating func addFates(in view: ClusterView, explainsBlocked: Bool) {
    guard view.nodes.count > 1 else { return }
    fates = [StyledText("▶ arrived", .dim), StyledText("▷ in flight", .dim)]
    if !view.isComplete {
      fates.append(StyledText("? not reported", .dim))
    } else if explainsBlocked {
      fates.append(StyledText("ø blocked", .dim))
    }
  }

  mutating func addFineMarks() { fineMarks = ["≠ conflicts", "⋮ left out"].map { StyledText($0, .dim) } }

  /// A page explains only the states that it has.
  private static func states(in logs: LogsDrawing, _ glyphs: GlyphSet) -> [StyledText] {
    func explains(_ isInState: (LogCell) -> Bool) -> Bool { !logs.look.hasText || logs.view.hasEntry(where: isInState) }
    let isClassic = logs.view.fastTrack == .unsupported
    var states: [StyledText] = []
    if !isClassic && explains({ $0.isSelfApproved }) { states.append(entry("(", "self-approved", ")", .selfApproved)) }
    if !logs.frame.entries.isTermOnly && explains({ !$0.isSelfApproved && $0.state != .committed }) {
      states.append(entry("[", isClassic ? "uncommitted" : "leader-approved", "]", .leaderApproved))
    }
    if explains({ $0.state == .committed }) { states.append(entry(glyphs.tick, " committed", "", .committedFast)) }
    return states
  }

  /// Only the marks have their colour, so that the legend does not compete with the entries.
  private static func entry(_ opening: String, _ word: String, _ closing: String, _ role: StyleRole) -> StyledText {
    StyledText(opening, role) + StyledText(word, .dim) + StyledText(closing, role)
  }

  func draw(in line: Rect, on canvas: inout PictureCanvas) {
    func hasRoom(for parts: [StyledText]) -> Bool { parts.reduce(0) { $0 + $1.columns + 2 } <= line.width }
    var parts = (states + fates).map(canvas.glyphs.show)
    let separator = hasRoom(for: parts) ? "  " : " "
    parts += passingStates.map(canvas.glyphs.show)
    let withFineMarks = parts + fineMarks.map(canvas.glyphs.show)
    if hasRoom(for: withFineMarks) { parts = withFineMarks }
    canvas.buffer.write(StyledText.joining(parts, separator: separator, within: line.width, canvas.glyphs), row: 0, in: line)
  }
}

extension ClusterView {
  fileprivate func hasEntry(where isInState: (LogCell) -> Bool) -> Bool {
    nodes.contains { $0.cells.contains { $0.hasEntry && isInState($0) } }
  }
}
