import ClusterView
import Raft
import TerminalUI

/// Draws each tally as a row: `index 2  x  S1 S2 S3▷ · ┃  S1 has 2 votes, needs 4 to commit fast`.
struct TalliesDrawing {
  private let rows: ArraySlice<TallyRow>
  private let view: ClusterView
  private let area: Rect
  private let labelWidth: Int
  private let placeWidth: Int
  /// The number of open counts that do not fit.
  let leftOutCount: Int

  private static let titleWidth: Int = "index 10 ".count
  /// From this width on, the voters are padded.
  private static let roomyWidth: Int = 110
  private static let labelLengthMax: Int = 12

  init(_ tallies: BoardTallies, _ view: ClusterView, valueLength: Int, nameWidth: Int, in area: Rect) {
    self.view = view
    self.area = area
    rows = tallies.rows.prefix(area.height)
    leftOutCount = tallies.leftOutCount(afterRows: rows.count)
    labelWidth = (area.width >= Self.roomyWidth ? min(valueLength, Self.labelLengthMax) : BoardValues.lengthMin) + 1
    placeWidth = nameWidth + (area.width >= Self.roomyWidth ? 4 : 2)
  }

  var drawnArea: Rect { area.rows(0, count: rows.count) }

  /// The nodes whose own count has a row.
  var counters: [NodeID] { rows.compactMap { $0.counter } }

  func draw(on canvas: inout PictureCanvas) {
    var previousTitle = ""
    var endings: [(line: Rect, sentence: StyledText, start: Int)] = []
    for (position, row) in rows.enumerated() {
      let line = area.row(position)
      let text = canvas.glyphs.show(head(of: row, after: previousTitle))
      previousTitle = row.title
      canvas.buffer.write(text, row: 0, in: line)
      let sentences = row.sentences.map { canvas.glyphs.show(StyledText($0, row.style)) }
      let start = text.columns + 1
      if let sentence = sentences.first(where: { start + $0.columns <= line.width }) { endings.append((line, sentence, start)) }
    }
    // Sentences start in one column, unless that would cost words.
    let usual = Self.titleWidth + labelWidth + view.nodes.count * placeWidth + "┃ ".count + 1
    let column = endings.reduce(usual) { min($0, area.width - $1.sentence.columns) }
    for ending in endings { canvas.buffer.write(ending.sentence, row: 0, column: max(column, ending.start), in: ending.line) }
  }

  /// The same rows for a narrow pane, where a sentence that does not fit goes below its voters.
  func lines(glyphs: GlyphSet) -> [StyledText] {
    var lines: [StyledText] = []
    var previousTitle = ""
    for row in rows {
      let text = glyphs.show(head(of: row, after: previousTitle))
      previousTitle = row.title
      let sentence = glyphs.show(StyledText(" " + (row.sentences.first ?? ""), row.style))
      let below = (StyledText(" ") + sentence).wrapped(toColumns: max(area.width, 1), hangingIndent: 2)
      let block = text.columns + sentence.columns <= area.width ? [text + sentence] : [text] + below
      if !lines.isEmpty && lines.count + block.count > area.height { break }
      lines += block
    }
    return lines
  }

  private func head(of row: TallyRow, after previousTitle: String) -> StyledText {
    let title = row.title == previousTitle ? "" : row.title
    var text = StyledText(title + " ", .dim).padded(toColumns: max(Self.titleWidth, title.columns + 1))
    for support in row.supports {
      text += StyledText(support.label + " ", support.role, .bold)
      // The voters of all rows start in one column.
      text = text.padded(toColumns: max(Self.titleWidth + labelWidth, text.columns))
      var places = support.counted.map { place(view.name(of: $0), Style(support.role, .reverse)) }
      places += support.inFlight.map { place(view.name(of: $0) + "▷", Style(support.role)) }
      if let needed = row.needed, !support.isAbsence {
        places += Array(repeating: place(" ·", Style(.dim)), count: max(needed - places.count, 0))
        places.insert(StyledText("┃ ", .title, .bold), at: needed)
      }
      text = places.reduce(text, +)
      if !support.late.isEmpty { text.append("late: \(view.list(support.late)) ", .dim) }
      if row.supports.count > 1 { text += " " }
    }
    return text
  }

  private func place(_ name: String, _ style: Style) -> StyledText {
    let margin = area.width >= Self.roomyWidth ? " " : ""
    return StyledText((margin + name).padded(toColumns: placeWidth - 1), style) + " "
  }
}
