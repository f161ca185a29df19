import ClusterView
import Raft
import RaftSession
import RaftSimulation
import TerminalUI

/// Draws the logs on a lesson's stage: the nodes' names and their entries, with a legend for what is drawn.
struct StageLogsDrawing {
  private let view: ClusterView
  private let stage: StageLook
  private let highlights: Set<Highlight>
  /// The leader's next and match index for each follower. Empty unless the page is about them.
  private var progress: [NodeID: NodeView.Progress] = [:]

  private var coloursByTerm: Bool { view.fastTrack == .unsupported }

  init(_ context: RenderContext, _ stage: StageLook) {
    view = context.cluster
    self.stage = stage
    highlights = context.ui.highlights
    // The view has the indexes only while the leader is repairing a log.
    guard stage.showsProgress, let leader = view.leader, let replica = context.source.run?.cluster.running(leader)?.replica else { return }
    for node in view.nodes where node.id != leader {
      progress[node.id] = replica.tracker.progress[node.id].map { NodeView.Progress(next: $0.next, match: $0.match) }
    }
  }

  func drawPane(in rect: Rect, on canvas: inout Canvas) {
    Panel(StyledText("Logs", .title, .bold)).draw(in: rect, glyphs: canvas.glyphs, on: &canvas.buffer)
    let layout = StageLogsLayout(view, stage, highlights: highlights, in: rect.inset(), glyphs: canvas.glyphs)
    layout.rows.drawNames(highlights: highlights, on: &canvas)
    drawHeader(layout, on: &canvas)
    for (position, row) in layout.rows.rects.enumerated() {
      drawSnapshot(of: position, layout, in: row, on: &canvas)
      drawBlocks(of: position, layout, in: row, on: &canvas)
      guard let progress = progress[view.nodes[position].id] else { continue }
      let place = layout.place(progress, of: row)
      canvas.write(StyledText(place.text, .leader), row: 0, in: place.rect)
    }
    for (row, line) in layout.note.enumerated() { canvas.write(line, row: row, in: layout.noteArea) }
    canvas.writeLegend(layout.rows.notes + key(layout.columns, canvas.glyphs), below: rect)
  }

  private func drawHeader(_ layout: StageLogsLayout, on canvas: inout Canvas) {
    let row = layout.rows.header
    for (column, x) in zip(layout.columns, layout.offsets) {
      canvas.buffer.write(title(of: column), row: 0, aligned: .center, in: row.columns(x, count: column.width))
    }
    if let x = layout.progressOffset { canvas.write(StyledText(NodeView.Progress.title, .dim), row: 0, column: x, in: row) }
    let indexes = layout.columns.map { view.columns[$0.position].index }
    if let first = indexes.first, first > 1 { canvas.put("←", Style(.warning), column: 1, in: row) }
    if let last = indexes.last, last < view.lastIndex { canvas.put("→", Style(.warning), column: layout.end, in: row) }
  }

  private func title(of column: StageLogColumns.Column) -> StyledText {
    let number = StyledText("\(view.columns[column.position].index)", .dim)
    let title = number + column.track
    return title.columns <= column.width ? title : number
  }

  private func drawBlocks(of position: Int, _ layout: StageLogsLayout, in row: Rect, on canvas: inout Canvas) {
    let node = view.nodes[position]
    for (column, x) in zip(layout.columns, layout.offsets) {
      let block = column.blocks[position]
      let index = view.columns[column.position].index
      let place = row.columns(x, count: column.width)
      canvas.hit(place, .cell(node.id, index))
      if block.cell.state == .compacted { continue }
      canvas.buffer.write(block.text(width: column.width, isRunning: node.isRunning, coloursByTerm: coloursByTerm), row: 0, in: place)
      if highlights.contains(.cell(node.id, index)) { canvas.point(at: x..<x + column.width, in: row) }
    }
  }

  private func drawSnapshot(of position: Int, _ layout: StageLogsLayout, in row: Rect, on canvas: inout Canvas) {
    let node = view.nodes[position]
    let covered = layout.columns.prefix { $0.blocks[position].cell.state == .compacted }
    let indexes = covered.map { view.columns[$0.position].index }
    guard let last = indexes.last else { return }
    let x = layout.rows.nameWidth
    let width = covered.reduce(-1) { $0 + $1.width + 1 }
    // The snapshot may go on beyond the indexes that are shown.
    let hasEnd = covered.count < layout.columns.count || last == view.lastIndex
    canvas.drawSnapshot(upTo: hasEnd ? last : nil, isRunning: node.isRunning, in: row.columns(x, count: width))
    if indexes.contains(where: { highlights.contains(.cell(node.id, $0)) }) { canvas.point(at: x..<x + width, in: row) }
  }

  /// The legend entries for the marks that are drawn, the least obvious first.
  private func key(_ columns: [StageLogColumns.Column], _ glyphs: GlyphSet) -> [StyledText] {
    let blocks = columns.flatMap { $0.blocks }.filter { $0.cell.hasEntry || $0.cell.isViolation }
    if blocks.isEmpty { return view.lastIndex == 0 ? [StyledText("all logs are empty", .dim)] : [] }
    var keys: [StyledText] = []
    func add(_ text: String, _ style: Style, if isDrawn: (LogBlock) -> Bool) {
      if blocks.contains(where: isDrawn) { keys.append(StyledText(text, style)) }
    }
    add("!! unsafe", Style(.error, .bold)) { $0.cell.isViolation }
    if blocks.contains(where: { !$0.showsMarks }) {
      keys.append(StyledText("terms only", .dim))
      let hasMarks = columns.contains { $0.form.figureWidth == StageLogColumns.markedFigureWidth }
      add(hasMarks ? "≠ conflict" : "conflict", LogBlock.unmarkedConflictStyle) { $0.cell.state == .conflict }
      add(hasMarks ? "\(glyphs.tick) committed" : "committed", Style(.text, .reverse)) { $0.cell.state == .committed }
      return keys
    }
    add("\(StageLogColumns.noOpMark) no-op", Style(.dim)) { $0.cell.value == StageLogColumns.noOp && $0.label != $0.cell.value }
    add("≠ conflict", Style(.conflict)) { $0.cell.state == .conflict }
    add("{ not on disk", Style(.dim)) { !$0.cell.isDurable }
    add("( ) self-approved", Style(.selfApproved)) { $0.cell.state == .selfApproved }
    if !coloursByTerm { add("[ ] leader-approved", Style(.leaderApproved)) { $0.cell.state == .leaderApproved } }
    add("\(glyphs.tick) committed", Style(.dim)) { $0.cell.state == .committed }
    if let term = blocks.last(where: { $0.showsTerm && $0.cell.term != nil })?.cell.term, coloursByTerm || stage.showsTerms {
      keys.append(StyledText("t\(term) = term \(term)", .dim))
    }
    return keys
  }
}
