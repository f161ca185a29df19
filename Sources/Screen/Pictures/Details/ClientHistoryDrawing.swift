import ClusterView
import TerminalUI

/// Draws client operations as bars, one row per client, with time running to the right. The axis shows the order of events, not durations.
package struct ClientHistoryDrawing: Sendable {
  private struct Bar: Sendable {
    let operation: ClientHistoryView.Operation
    let label: String
    var columns: Range<Int> = 0..<0
    var row: Int = 0
  }

  private static let labelLength: Int = 28

  private var bars: [Bar]
  private var marks: [(column: Int, note: SequenceNote)] = []
  /// The name of the client on each row. A client with overlapping operations gets several rows.
  private var rows: [String] = []
  package private(set) var width: Int = 0

  /// Lays out the history's operations as bars.
  ///
  /// - Parameter onlyCulprits: Whether to show only the operations that can't be linearized.
  package init(_ view: ClientHistoryView, onlyCulprits: Bool = false) {
    bars = view.operations.filter { $0.isCulprit || !onlyCulprits }.map { operation in
      Bar(operation: operation, label: (operation.isCulprit ? "!! " : "") + operation.text.cut(toColumns: Self.labelLength, ellipsis: "…"))
    }
    let first: Int = bars.first?.operation.start ?? 0
    let last: Int = bars.map { $0.operation.end ?? $0.operation.start }.max() ?? 0
    var notes: [SequenceNote] = view.marks
    if onlyCulprits { notes = notes.filter { first...last ~= $0.event }.suffix(6) }
    placeInTime(notes)
    placeInRows()
  }

  /// Assigns a column to each logical time, leaving room for the label of each operation and of each cluster event, such as a crash.
  private mutating func placeInTime(_ notes: [SequenceNote]) {
    var moments: [(time: Int, kind: Int, number: Int)] = notes.indices.map { (notes[$0].event, 1, $0) }
    for (number, bar) in bars.enumerated() {
      moments.append((bar.operation.start, 0, number))
      if let end = bar.operation.end { moments.append((end, 2, number)) }
    }
    var column: Int = 0
    var freeForMark: Int = 0
    for moment in moments.sorted(by: <) {
      if moment.kind == 0 {
        bars[moment.number].columns = column..<column + bars[moment.number].label.columns + 4
      } else if moment.kind == 1 {
        column = max(column, freeForMark)
        marks.append((column, notes[moment.number]))
        freeForMark = column + notes[moment.number].text.columns + 3
      } else {
        column = max(column, bars[moment.number].columns.upperBound - 3)
        bars[moment.number].columns = bars[moment.number].columns.lowerBound..<column + 1
      }
      column += 1
    }
    width = max(bars.map { $0.columns.upperBound }.max() ?? 0, freeForMark)
  }

  private mutating func placeInRows() {
    var ends: [String: [Int]] = [:]
    for number in bars.indices {
      let client: String = bars[number].operation.client
      let columns: Range<Int> = bars[number].columns
      let row: Int = ends[client, default: []].firstIndex { $0 <= columns.lowerBound } ?? ends[client]?.count ?? 0
      if row == ends[client]?.count ?? 0 { ends[client, default: []].append(0) }
      ends[client]?[row] = columns.upperBound
      bars[number].row = row
    }
    var firstRows: [String: Int] = [:]
    for client in ends.keys.sorted(by: { ($0.utf8.count, $0) < ($1.utf8.count, $1) }) {
      firstRows[client] = rows.count
      rows += Array(repeating: client, count: ends[client]?.count ?? 0)
    }
    for number in bars.indices { bars[number].row += firstRows[bars[number].operation.client] ?? 0 }
  }

  /// The width of the column of client names.
  package var gutter: Int { min(rows.map { $0.columns }.max() ?? 0, 12) + 2 }

  /// The range of columns that spans all operations that can't be linearized, or nil if there are none.
  package var culpritColumns: Range<Int>? {
    let columns: [Range<Int>] = bars.filter { $0.operation.isCulprit }.map { $0.columns }
    return columns.first.map { $0.lowerBound..<(columns.map { $0.upperBound }.max() ?? 0) }
  }

  /// Finds the last operation invoked at or before `time`, and returns the column at which its bar ends.
  package func column(at time: Int) -> Int { bars.last { $0.operation.start <= time }?.columns.upperBound ?? 0 }

  /// Renders `width` columns starting at `first`: a header with cluster events such as crashes, then each row that has a bar in that range.
  package func lines(from first: Int, width: Int, _ glyphs: GlyphSet) -> [StyledText] {
    let window: Range<Int> = first..<first + max(width - gutter, 1)
    let visible: [Int: [Bar]] = Dictionary(grouping: bars.filter { $0.columns.overlaps(window) }, by: { $0.row })
    let shownMarks: [(column: Int, note: SequenceNote)] = marks.filter { window.contains($0.column) }
    var header = StyledText()
    for (column, note) in shownMarks {
      let sign: String = note.kind == .crash ? "×" : note.kind == .restart ? "↑" : "★"
      header = header.padded(toColumns: gutter + column - first) + glyphs.show(StyledText("\(sign) \(note.text)", Self.role(of: note)))
    }
    let lines: [StyledText] = visible.keys.sorted().map { (row: Int) -> StyledText in
      var line: StyledText = StyledText(rows[row].cut(toColumns: gutter - 2, ellipsis: glyphs.ellipsis), .text, .bold).padded(
        toColumns: gutter)
      func fill(to end: Int) {
        for (column, note) in shownMarks where column < end && gutter + column - first >= line.columns {
          line = line.padded(toColumns: gutter + column - first) + glyphs.show(StyledText("│", Self.role(of: note)))
        }
        line = line.padded(toColumns: gutter + end - first)
      }
      for bar in visible[row] ?? [] {
        fill(to: max(bar.columns.lowerBound, first))
        line += text(of: bar, in: window, glyphs)
      }
      fill(to: window.upperBound)
      return line
    }
    return [header] + lines
  }

  private static func role(of note: SequenceNote) -> StyleRole { note.kind == .crash ? .fault : note.kind == .restart ? .dim : .leader }

  /// Formats a bar, omitting the bracket on any side that extends past the window. An unanswered operation ends in `?`.
  private func text(of bar: Bar, in window: Range<Int>, _ glyphs: GlyphSet) -> StyledText {
    let shown: Range<Int> = bar.columns.clamped(to: window)
    let open: String = shown.lowerBound == bar.columns.lowerBound ? "[" : "<"
    let close: String = shown.upperBound < bar.columns.upperBound ? ">" : bar.operation.end == nil ? "..?" : "]"
    let inside: String = glyphs.show(bar.label).padded(toColumns: max(shown.count - 1 - close.count, 0), ellipsis: glyphs.ellipsis)
    let style: Style =
      bar.operation.isCulprit
      ? Style(.error, [.bold, .reverse]) : bar.operation.end == nil ? Style(.dim) : Style(.leaderApproved, .reverse)
    return StyledText((open + inside + close).cut(toColumns: shown.count), style)
  }
}

extension ClientHistoryView {
  /// Renders a sentence that says whether the history is linearizable, followed by a chart. The chart shows only the operations that can't
  /// be linearized, or every operation if none is at fault. Long charts wrap.
  package func lines(width: Int, _ glyphs: GlyphSet) -> [StyledText] {
    let drawing = ClientHistoryDrawing(self, onlyCulprits: operations.contains { $0.isCulprit })
    let starts: [Int] = Array(stride(from: 0, to: drawing.width, by: max(width - drawing.gutter, 1)))
    let note: [StyledText] = starts.count > 8 ? [StyledText("Only the end of the history is drawn.", .dim)] : []
    return [glyphs.show(StyledText(verdict, .text, .bold))] + note
      + starts.suffix(8).flatMap { drawing.lines(from: $0, width: width, glyphs) }
  }

  /// Renders the client history as lines of plain text.
  package func text(width: Int, glyphs: GlyphSet) -> [String] {
    lines(width: width, glyphs).map { String($0.plain.reversed().drop { $0 == " " }.reversed()) }
  }
}
