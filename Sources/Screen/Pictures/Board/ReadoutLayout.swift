import TerminalUI

/// Takes rows for a lesson's readouts from the bottom of the board.
struct ReadoutLayout {
  /// What is left for the nodes.
  private(set) var picture: Rect
  private(set) var area: Rect = .empty
  private(set) var rows: [StyledText] = []

  private static let gap: String = "    "

  init(_ readouts: [String], in room: Rect, nodeCount: Int, glyphs: GlyphSet) {
    picture = room
    for readout in readouts where !readout.isEmpty {
      let text = glyphs.show(StyledText(readout, .text))
      if let last = rows.last, last.columns + Self.gap.count + text.columns <= room.width {
        rows[rows.count - 1] += StyledText(Self.gap) + text
      } else {
        rows += text.wrapped(toColumns: max(room.width, 1))
      }
    }
    area = picture.takeBottom(min(rows.count, max(room.height - nodeCount - 1, 0)))
  }
}
