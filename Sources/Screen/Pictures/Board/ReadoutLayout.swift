import TerminalUI

/// Takes rows for a lesson's readouts from the bottom of the board.
struct ReadoutLayout {
  /// What is left for the nodes.
  private(set) var picture: Rect
  private(set) var area: Rect = .empty
  private(set) var rows: [StyledText] = []
  /// The readouts that have no row, and go in the board's footer.
  private(set) var overflow: [StyledText] = []

  /// A picture this high can spare a blank row above the readouts.
  private static let heightForMargin: Int = 19

  init(_ readouts: [String], in room: Rect, nodeCount: Int, glyphs: GlyphSet) {
    picture = room
    for readout in readouts {
      let text = glyphs.show(StyledText(readout, .milestone, .bold))
      // An empty readout keeps its row, so that the nodes don't move when it appears.
      let lines = readout.isEmpty ? [text] : text.wrapped(toColumns: max(room.width, 1))
      if room.height - rows.count - lines.count > nodeCount + 1 {
        rows += lines
      } else if !readout.isEmpty {
        overflow.append(text)
      }
    }
    area = picture.takeBottom(rows.count)
    if !rows.isEmpty && picture.height >= Self.heightForMargin { picture.height -= 1 }
  }
}
