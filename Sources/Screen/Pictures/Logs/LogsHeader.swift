import ClusterView
import Raft
import TerminalUI

/// Draws the header of the logs pane: each index, the track that committed it, and the message delays that it took.
struct LogsHeader {
  let view: ClusterView
  let layout: LogsLayout
  /// The width of the timers at the end of the nodes' labels, or 0.
  let timerWidth: Int

  private static let titles: [String] = [" index", " committed", " delays"]

  private var height: Int { layout.rows.headerHeight }
  private var lastShown: LogIndex { layout.columns.columns.last.map { view.columns[$0.position].index } ?? 0 }

  func draw(on canvas: inout PictureCanvas) {
    drawTitles(on: &canvas)
    var x = layout.labelWidth
    for column in layout.columns.columns {
      draw(view.columns[column.position], in: layout.table.columns(x, count: column.width), width: column.width, on: &canvas)
      x += column.width + 1
    }
    if let text = latestDelays(width: layout.table.width - x - 1) {
      canvas.buffer.write(StyledText(text, .dim), row: 0, aligned: .right, in: layout.table)
    } else if lastShown >= view.lastIndex {
      drawUnusedIndexes(in: layout.table.columns(x), on: &canvas)
    }
  }

  private func drawTitles(on canvas: inout PictureCanvas) {
    let rect = layout.table
    for row in 0..<height { canvas.write(StyledText(Self.titles[row], .dim), row: row, in: rect) }
    let timerColumn = layout.labelWidth - 1 - timerWidth
    if timerWidth > 0 { canvas.write(StyledText("timer", .dim), row: 0, column: timerColumn, in: rect) }
    if let first = layout.columns.columns.first.map({ view.columns[$0.position].index }), first > 1 {
      let start = Self.titles[0].count + 1
      let forms = ["←" + LogsLayout.text(of: 1...first - 1), "←more"]
      let text = forms.first { start + $0.columns < timerColumn } ?? "←"
      canvas.write(StyledText(text, .warning), row: 0, column: start, in: rect)
    }
    canvas.buffer.write(canvas.glyphs.show(StyledText(layout.laterText, .warning)), row: 0, aligned: .right, in: rect)
    if !layout.progressArea.isEmpty { canvas.write(StyledText(NodeView.Progress.title, .dim), row: 0, in: layout.progressArea) }
  }

  private func draw(_ column: LogColumn, in cell: Rect, width: Int, on canvas: inout PictureCanvas) {
    var lines = [StyledText("\(column.index)", .text, .bold)]
    if height == 1 {
      let track = trackText(column, width: width - lines[0].columns - 1, canvas.glyphs)
      if !track.isEmpty { lines[0] += StyledText(" ") + track }
    } else {
      lines.append(trackText(column, width: width, canvas.glyphs))
      if let delays = column.delays { lines.append(StyledText("\(delays)", .dim)) }
    }
    for (row, text) in lines.prefix(height).enumerated() { canvas.buffer.write(text, row: row, aligned: .center, in: cell) }
  }

  private func trackText(_ column: LogColumn, width: Int, _ glyphs: GlyphSet) -> StyledText {
    guard let track = column.track else { return StyledText() }
    if column.isRetried { return StyledText(["retried", "retry", "R"].first { $0.columns <= width } ?? "", .rival) }
    let names = track == .fast ? ["FAST", "F"] : ["classic", "clas.", "C"]
    let forms = view.fastTrack == .unsupported ? [glyphs.tick] : names
    return StyledText(forms.first { $0.columns <= width } ?? "", track == .fast ? .committedFast : .committedClassic)
  }

  /// If the header has no row for the delays, the latest count goes in the unused space on the right.
  private func latestDelays(width: Int) -> String? {
    guard height < Self.titles.count, layout.laterText.isEmpty else { return nil }
    guard let column = view.columns.last(where: { $0.delays != nil }), let delays = column.delays else { return nil }
    let count = "\(delays) delay\(delays == 1 ? "" : "s") "
    var forms = ["index \(column.index) took " + count]
    // Next to the column that it describes, the text need not name the index.
    if column.index == lastShown { forms += ["took " + count, count] }
    return forms.first { $0.columns <= width }
  }

  private func drawUnusedIndexes(in rect: Rect, on canvas: inout PictureCanvas) {
    let width = layout.columns.emptyWidth
    var index = lastShown
    for x in stride(from: 0, through: rect.width - width, by: width + 1) {
      index += 1
      canvas.buffer.write(StyledText("\(index)", .dim), row: 0, aligned: .center, in: rect.columns(x, count: width))
    }
  }
}
