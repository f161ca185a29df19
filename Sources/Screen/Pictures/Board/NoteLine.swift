import TerminalUI

/// The one line for what the board cannot draw. It is under the waves or, on a low board, above the nodes.
struct NoteLine {
  private let place: Rect
  private var notes: [StyledText] = []

  init(_ layout: BoardLayout) {
    let rows = layout.rows
    if rows.hasLineUnderNodes && !layout.waves.isEmpty {
      place = Rect(x: layout.laneNames.x, y: rows.footer.y, width: layout.waves.maxX - layout.laneNames.x, height: 1)
    } else if rows.hasLineUnderNodes && rows.step == 1 {
      place = rows.footer.row(0).columns(1)
    } else {
      place = layout.logsPanel.rows(layout.hasTitleRow ? 1 : 0, count: 1).columns(1)
    }
  }

  var isEmpty: Bool { notes.isEmpty }

  /// Whether a text in `other` could overwrite the notes.
  func competes(with other: Rect) -> Bool { !isEmpty && !place.intersection(other).isEmpty }

  mutating func add(_ texts: [StyledText]) { notes += texts }

  /// Comes last, and leaves alone what the line already has, such as a word under the last node.
  ///
  /// - Parameter counts: The ways to count what is left out, longest first.
  func draw(_ counts: [StyledText], on canvas: inout PictureCanvas) {
    if counts.isEmpty && notes.isEmpty { return }
    let free = longestFreePart(on: canvas)
    let reserved = counts.last.map { $0.columns + 2 } ?? 0
    var text = StyledText.joining(notes, within: free.width - reserved, canvas.glyphs)
    if text.isEmpty, let first = notes.first, free.width - reserved >= Self.fragmentWidthMin {
      text = canvas.glyphs.show(first).cut(toColumns: free.width - reserved, canvas.glyphs)
    }
    canvas.buffer.write(text, row: 0, in: free)
    canvas.write(firstOf: counts, in: free.columns(text.isEmpty ? 0 : text.columns + 2))
  }

  private static let fragmentWidthMin: Int = "VIOLATED…".count

  private func longestFreePart(on canvas: PictureCanvas) -> Rect {
    let line = place.intersection(canvas.bounds)
    guard !line.isEmpty else { return line }
    let taken = (0..<line.width).filter { canvas.buffer[line.x + $0, line.y].character != " " }
    guard let first = taken.first, let last = taken.last else { return line }
    let before = line.columns(0, count: first - 1)
    let after = line.columns(last + 3)
    let between = zip(taken, taken.dropFirst()).map { left, right in line.columns(0, count: right - 2).columns(left + 3) }
    return ([before, after] + between).max { $0.width < $1.width } ?? before
  }
}
