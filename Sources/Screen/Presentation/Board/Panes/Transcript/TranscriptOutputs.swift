import TerminalUI
import Transcripts

/// The expected and the actual output side by side, with matching lines aligned and long ones wrapped.
struct TranscriptOutputs {
  /// One display row of the side-by-side diff.
  private struct Line {
    var expected = StyledText()
    var actual = StyledText()
    var isSame: Bool
  }

  private let halves: [Rect]
  private let lines: [Line]
  private let height: Int

  init(_ step: TranscriptStep, in room: Rect) {
    halves = room.splitColumns([.share(1), .share(1)], gap: 1)
    // Leave room for the border and one column of padding on each side.
    let width = min(halves[0].width, halves[1].width) - 4
    lines = step.rows.flatMap { Self.lines(of: $0, width: width) }
    height = max(room.height - 2, 0)
  }

  func firstLine(near wanted: Int?) -> Int { min(wanted ?? start, max(lines.count - height, 0)) }

  func draw(from first: Int, on canvas: inout Canvas) {
    let shown = lines[first..<min(first + height, lines.count)]
    let note = lines.count > height ? "\(first + 1) to \(first + shown.count) of \(lines.count)" : ""
    let rooms = [("Expected", halves[0]), ("Actual", halves[1])].map { title, half in
      Panel(title, note: note).draw(in: half, glyphs: canvas.glyphs, on: &canvas.buffer)
    }
    for (row, line) in shown.enumerated() {
      canvas.write(line.expected, row: row, in: rooms[0])
      canvas.write(line.actual, row: row, in: rooms[1])
    }
  }

  /// The initial scroll position. This is the top, unless the first difference would then be off screen. In that case, the view starts
  /// a little above the first difference.
  private var start: Int {
    guard let difference = lines.firstIndex(where: { !$0.isSame }), difference >= height else { return 0 }
    return difference - height / 3
  }

  private static func lines(of row: AlignedRow, width: Int) -> [Line] {
    let expected = wrapped(row.expected, isSame: row.isSame, width: width)
    let actual = wrapped(row.actual, isSame: row.isSame, width: width)
    return (0..<max(expected.count, actual.count)).map { position in
      var line = Line(isSame: row.isSame)
      if position < expected.count { line.expected = expected[position] }
      if position < actual.count { line.actual = actual[position] }
      return line
    }
  }

  private static func wrapped(_ text: String?, isSame: Bool, width: Int) -> [StyledText] {
    guard let text else { return [] }
    let indentation = text.prefix { $0 == " " }.count
    let styled = StyledText(text, isSame ? .text : .conflict, isSame ? [] : .bold)
    return styled.wrapped(toColumns: max(width, 8), hangingIndent: indentation + 4)
  }
}
