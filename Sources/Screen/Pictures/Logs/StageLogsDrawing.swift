import ClusterView
import Raft
import TerminalUI

/// Draws the logs on a lesson's stage: the nodes' names and their entries, with a legend for what is drawn.
package struct StageLogsDrawing {
  private let view: ClusterView
  private let stage: StageLook
  private let highlights: Set<Highlight>

  private var isClassic: Bool { view.fastTrack == .unsupported }

  package init(view: ClusterView, stage: StageLook, highlights: Set<Highlight>) {
    self.view = view
    self.stage = stage
    self.highlights = highlights
  }

  package func drawPane(in rect: Rect, on canvas: inout PictureCanvas) {
    Panel(StyledText("Logs", .title, .bold)).draw(in: rect, glyphs: canvas.glyphs, on: &canvas.buffer)
    let layout = StageLogsLayout(view, stage, highlights: highlights, in: rect.inset(), glyphs: canvas.glyphs)
    layout.rows.drawNames(highlights: highlights, on: &canvas)
    drawHeader(layout, on: &canvas)
    let colouring = colouring
    for (position, row) in layout.rows.rects.enumerated() {
      layout.grid.drawLog(at: position, of: view, highlights: highlights, colouring: colouring, in: row, on: &canvas)
      guard stage.showsProgress, view.leader != nil, let progress = view.nodes[position].progress else { continue }
      let place = layout.place(progress, of: row)
      canvas.write(StyledText(place.text, .leader), row: 0, in: place.rect)
    }
    for (row, line) in layout.note.enumerated() { canvas.write(line, row: row, in: layout.noteArea) }
    canvas.writeLegend(layout.rows.notes + key(layout.grid.columns, canvas.glyphs), below: rect)
  }

  /// Colours mean the same in classic and fast clusters. Only entries that are known by their terms alone need a colour for each term.
  private var colouring: LogColouring { view.hasBareTerms ? .termUntilCommitted : .state }

  private func drawHeader(_ layout: StageLogsLayout, on canvas: inout PictureCanvas) {
    let row = layout.rows.header
    for (column, x) in zip(layout.grid.columns, layout.grid.offsets) {
      canvas.buffer.write(title(of: column), row: 0, aligned: .center, in: row.columns(x, count: column.width))
    }
    if let x = layout.progressOffset { canvas.write(StyledText(NodeView.Progress.title, .dim), row: 0, column: x, in: row) }
    let indexes = layout.grid.columns.map { view.columns[$0.position].index }
    if let first = indexes.first, first > 1 { canvas.put("←", Style(.warning), column: 1, in: row) }
    if let last = indexes.last, last < view.lastIndex { canvas.put("→", Style(.warning), column: layout.grid.end, in: row) }
  }

  private func title(of column: LogColumns.Column) -> StyledText {
    let number = StyledText("\(view.columns[column.position].index)", .dim)
    guard let track = view.track(at: column.position) else { return number }
    let title = number + StyledText(" " + track.word, track.role)
    return title.columns <= column.width ? title : number
  }

  /// The legend entries for the marks that are drawn, the least obvious first.
  private func key(_ columns: [LogColumns.Column], _ glyphs: GlyphSet) -> [StyledText] {
    let blocks = columns.flatMap { $0.blocks }.filter { $0.cell.hasEntry || $0.cell.isViolation }
    if blocks.isEmpty { return view.lastIndex == 0 ? [StyledText("all logs are empty", .dim)] : [] }
    var keys: [StyledText] = []
    func add(_ text: String, _ style: Style, if isDrawn: (LogBlock) -> Bool) {
      if blocks.contains(where: isDrawn) { keys.append(StyledText(text, style)) }
    }
    add("!! unsafe", Style(.error, .bold)) { $0.cell.isViolation }
    if blocks.contains(where: { !$0.showsMarks }) {
      keys.append(StyledText("terms only", .dim))
      let hasMarks = columns.contains { $0.form.figureWidth == LogColumns.markedFigureWidth }
      add(hasMarks ? "≠ conflict" : "conflict", LogBlock.unmarkedConflictStyle) { $0.cell.state == .conflict }
      add(hasMarks ? "\(glyphs.tick) committed" : "committed", Style(.text, .reverse)) { $0.cell.state == .committed }
      return keys
    }
    add("\(LogColumns.noOpMark) no-op", Style(.dim)) { $0.cell.isNoOp && $0.label != $0.cell.value }
    add("≠ conflict", Style(.conflict)) { $0.cell.state == .conflict }
    add("{ not on disk", Style(.dim)) { !$0.cell.isDurable }
    add("( ) self-approved", Style(.selfApproved)) { $0.cell.state == .selfApproved }
    if !isClassic { add("[ ] leader-approved", Style(.leaderApproved)) { $0.cell.state == .leaderApproved } }
    add("\(glyphs.tick) committed", Style(.dim)) { $0.cell.state == .committed }
    if let term = blocks.last(where: { $0.showsTerm && $0.cell.term != nil })?.cell.term, isClassic || stage.showsTerms {
      keys.append(StyledText("t\(term) = term \(term)", .dim))
    }
    return keys
  }
}
