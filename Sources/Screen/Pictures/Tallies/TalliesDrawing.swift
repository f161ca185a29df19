import ClusterView
import Raft
import TerminalUI

/// Draws each tally as a meter with a sentence: `index 2  x  S1 S2 S3▷ · ┃  S1 has 2 votes, needs 4 to commit fast`.
struct TalliesDrawing {
  private let rows: ArraySlice<TallyRow>
  private let view: ClusterView
  let area: Rect
  private let isShaded: Bool
  private let labelWidth: Int
  /// The spaces on each side of a voter's name.
  private let slotMargin: Int
  private let slotWidth: Int
  /// Whether a meter reaches half a row further up and down.
  private let isTall: Bool
  private let hasSentencesBelow: Bool
  private let hasGaps: Bool
  /// The distance from one tally to the next.
  private let pitch: Int
  /// The number of open counts that do not fit.
  let leftOutCount: Int

  private static let titleWidth: Int = "index 10 ".count
  private static let finishingLine: String = "┃ "
  /// From this width on, a label has room for a long value.
  private static let roomyWidth: Int = 108
  /// From this width on, a sentence stands beside its meter.
  private static let widthForOneLine: Int = 76
  /// What padded slots must leave to such a sentence.
  private static let sentenceWidth: Int = 56
  private static let labelLengthMax: Int = 12
  private static let tallCountMax: Int = 2
  private static let highPanelHeight: Int = 6
  private static let tallHeight: Int = 3

  init(_ tallies: BoardTallies, _ view: ClusterView, valueLength: Int, nameWidth: Int, in area: Rect, isShaded: Bool = false) {
    self.view = view
    self.area = area
    self.isShaded = isShaded
    let (rows, leftOutCount) = tallies.fitting(area.height)
    self.rows = rows
    self.leftOutCount = leftOutCount
    labelWidth = (area.width >= Self.roomyWidth ? min(valueLength, Self.labelLengthMax) : BoardValues.lengthMin) + 1

    // Half of a large screen has the rows for whole sentences, but not the width.
    let isHighHalf = area.width < Self.roomyWidth && area.height >= Self.highPanelHeight
    let isNarrow = area.width < Self.widthForOneLine || (isHighHalf && 2 * rows.count <= area.height)
    hasSentencesBelow = isNarrow && 2 * rows.count <= area.height
    let sentenceHeight = hasSentencesBelow ? 1 : 0
    isTall = isShaded && rows.count <= Self.tallCountMax && rows.count * (Self.tallHeight + sentenceHeight) <= area.height
    // Without a gap, the slots of two meters would merge.
    hasGaps = isShaded && !isTall && rows.count * (2 + sentenceHeight) - 1 <= area.height
    pitch = (isTall ? Self.tallHeight : 1) + sentenceHeight + (hasGaps ? 1 : 0)

    let room = area.width - Self.titleWidth - labelWidth - Self.finishingLine.count - (hasSentencesBelow ? 0 : Self.sentenceWidth)
    slotMargin = view.nodes.count * (nameWidth + 4) <= room ? 1 : 0
    slotWidth = nameWidth + 1 + 2 * slotMargin
  }

  var drawnArea: Rect { area.rows(0, count: rows.count * pitch - (hasGaps && !rows.isEmpty ? 1 : 0)) }

  /// The nodes whose own count has a row.
  var counters: [NodeID] { rows.compactMap { $0.counter } }

  func draw(on canvas: inout PictureCanvas) {
    var previousTitle = ""
    var endings: [(line: Rect, sentence: StyledText, start: Int)] = []
    for (position, row) in rows.enumerated() {
      let block = area.rows(position * pitch, count: pitch)
      let line = block.row(isTall ? 1 : 0)
      let meter = fitted(meter(of: row, after: previousTitle), glyphs: canvas.glyphs)
      previousTitle = row.title
      canvas.buffer.write(meter, row: 0, in: line)
      if isTall {
        canvas.buffer.write(edge(of: meter, isUpper: true), row: 0, in: block)
        canvas.buffer.write(edge(of: meter, isUpper: false), row: 2, in: block)
      }
      let sentences = row.sentences.map { canvas.glyphs.show(StyledText($0, row.style)) }
      let start = meter.columns + 1
      if hasSentencesBelow {
        canvas.write(firstOf: sentences, in: block.row(isTall ? Self.tallHeight : 1))
      } else if let sentence = sentences.first(where: { start + $0.columns <= line.width }) {
        endings.append((line, sentence, start))
      }
    }
    // Sentences start in one column, unless that would cost words.
    let usual = Self.titleWidth + labelWidth + view.nodes.count * (slotWidth + 1) + Self.finishingLine.count + 1
    let column = endings.reduce(usual) { min($0, area.width - $1.sentence.columns) }
    for ending in endings { canvas.buffer.write(ending.sentence, row: 0, column: max(column, ending.start), in: ending.line) }
  }

  /// Says above the first meter's finishing line what it stands for.
  func nameFinishingLine(in titleRow: Rect, on canvas: inout PictureCanvas) {
    guard let row = rows.first, let needed = row.needed, !row.goal.isEmpty else { return }
    let spans = meter(of: row, after: "").spans
    guard let line = spans.firstIndex(where: { $0.text == Self.finishingLine }) else { return }
    let end = spans[..<line].reduce(area.x - titleRow.x + 1) { $0 + $1.text.columns }
    let name = StyledText(" \(needed) \(row.goal) ") + StyledText(isShaded ? "┃" : "↓", .title, .bold)
    canvas.write(firstOf: [name], aligned: .right, in: titleRow.columns(0, count: end).columns("─ Votes ".count))
  }

  /// The same rows for a narrow pane, where a sentence that does not fit goes below its voters.
  func lines(glyphs: GlyphSet) -> [StyledText] {
    var lines: [StyledText] = []
    var previousTitle = ""
    for row in rows {
      let text = glyphs.show(meter(of: row, after: previousTitle))
      previousTitle = row.title
      let sentence = glyphs.show(StyledText(" " + (row.sentences.first ?? ""), row.style))
      let below = (StyledText(" ") + sentence).wrapped(toColumns: max(area.width, 1), hangingIndent: 2)
      let block = text.columns + sentence.columns <= area.width ? [text + sentence] : [text] + below
      if !lines.isEmpty && lines.count + block.count > area.height { break }
      lines += block
    }
    return lines
  }

  private func meter(of row: TallyRow, after previousTitle: String) -> StyledText {
    let title = row.title == previousTitle ? "" : row.title
    let empty: StyleRole? = isShaded ? .card : nil
    var text = StyledText(title + " ", .dim).padded(toColumns: max(Self.titleWidth, title.columns + 1))
    for support in row.supports {
      text += StyledText(support.label + " ", support.role, .bold)
      // The voters of all rows start in one column.
      text = text.padded(toColumns: max(Self.titleWidth + labelWidth, text.columns))
      var slots = support.counted.map { slot(view.name(of: $0), Style(support.role, isShaded ? [.bold, .reverse] : .reverse)) }
      slots += support.holders.map { slot(view.name(of: $0), Style(support.role, on: empty)) }
      slots += support.inFlight.map { slot(view.name(of: $0) + "▷", Style(support.role, on: empty)) }
      if let needed = row.needed, !support.isAbsence {
        slots += Array(repeating: slot(isShaded ? "" : " ·", Style(.dim, on: empty)), count: max(needed - slots.count, 0))
        slots.insert(StyledText(Self.finishingLine, .title, .bold), at: needed)
      }
      text = slots.reduce(text, +)
      if !support.late.isEmpty { text.append("late: \(view.list(support.late)) ", .dim) }
      if row.supports.count > 1 { text += " " }
    }
    return text
  }

  /// Ends a meter that is too long after a whole name, and shows that voters are left out.
  private func fitted(_ meter: StyledText, glyphs: GlyphSet) -> StyledText {
    let shown = glyphs.show(meter)
    let hasOverflow = shown.wrapped(toColumns: area.width).dropFirst().contains { $0.plain.contains { $0 != " " } }
    guard hasOverflow else { return shown }
    let ellipsis = glyphs.show(StyledText(" …", .dim))
    return (shown.wrapped(toColumns: area.width - ellipsis.columns).first ?? "") + ellipsis
  }

  private func slot(_ name: String, _ style: Style) -> StyledText {
    StyledText((String(repeating: " ", count: slotMargin) + name).padded(toColumns: slotWidth), style) + " "
  }

  /// The row above or below a tall meter: half blocks at its slots, and its finishing line.
  private func edge(of meter: StyledText, isUpper: Bool) -> StyledText {
    var edge = StyledText()
    for span in meter.spans {
      if let style = span.style.edge {
        edge.append(String(repeating: "▀", count: span.text.columns), isUpper ? style.upsideDown : style)
      } else {
        edge.append(span.text == Self.finishingLine ? span.text : String(repeating: " ", count: span.text.columns), span.style)
      }
    }
    return edge
  }
}
