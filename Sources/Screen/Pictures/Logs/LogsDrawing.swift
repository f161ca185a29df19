import ClusterView
import Raft
import TerminalUI

/// Draws the logs, with one row per node and one coloured block per entry.
struct LogsDrawing {
  let view: ClusterView
  var selectedNode: NodeID?
  var isFocused: Bool = false
  /// Whether each row also shows the node's term and election timer. Set when the cluster pane, which normally shows them, is hidden.
  var showsTimers: Bool = false
  var highlights: Set<Highlight> = []
  /// Whether a classic cluster's entries are coloured by term. Beside a fast cluster they aren't, so that each colour has one meaning.
  var allowsTermColours: Bool = true

  private static let timerWidth: Int = 7
  /// The narrowest pane that has room for terms and timers.
  private static let widthForTimers: Int = 60

  private var coloursByTerm: Bool { allowsTermColours && view.fastTrack == .unsupported }

  /// Returns the height needed to show all nodes, the partition dividers and the fault notes, without the legend.
  static func height(for view: ClusterView) -> Int { LogRows.heightMin(for: view) }

  /// Draws the logs pane. If the cluster pane is shown beside it, the logs pane has a frame. Otherwise, each row also shows the node's
  /// election timer if there is room.
  func drawPane(in rect: Rect, hasFrame: Bool, on canvas: inout Canvas) {
    var drawing: LogsDrawing = self
    var room: Rect = rect
    if hasFrame {
      room = canvas.panel(.logs, StyledText("Logs", .title, .bold), isFocused: isFocused, in: rect)
      room = Rect(x: room.x - 1, y: room.y, width: room.width + 1, height: room.height)
    } else {
      canvas.hit(rect, .pane(.logs))
      drawing.showsTimers = rect.width >= Self.widthForTimers
    }
    drawing.draw(in: room, on: &canvas)
  }

  func draw(in rect: Rect, on canvas: inout Canvas) {
    guard !rect.isEmpty else { return }
    let labels = labels(canvas.glyphs)
    let rows = LogRows(view, size: rect.size, selectedNode: selectedNode, glyphs: canvas.glyphs)
    let layout = LogsLayout(view, rows: rows, labels: labels, highlights: highlights, in: rect, glyphs: canvas.glyphs)

    let timerWidth = showsTimers && view.isComplete ? Self.timerWidth : 0
    LogsHeader(view: view, layout: layout, timerWidth: timerWidth).draw(on: &canvas)
    for line in rows.wallLines { drawWall(in: rect.row(line), on: &canvas) }
    for row in rows.nodes {
      canvas.write(labels[row.position], row: row.line, in: rect)
      drawBlocks(of: row.position, layout.columns, labelWidth: layout.labelWidth, in: layout.blockArea(of: row), on: &canvas)
      if let progress = layout.progress(of: view.nodes[row.position], line: row.line) {
        canvas.write(StyledText(progress.text, .leader), row: 0, in: progress.rect)
      }
    }
    for (offset, text) in footer(rows, width: rect.width, canvas).enumerated() {
      canvas.write(text, row: rows.footerLine + offset, in: rect)
    }
  }

  private func footer(_ rows: LogRows, width: Int, _ canvas: Canvas) -> [StyledText] {
    if rows.isScrolled {
      let keys = "\(canvas.keys.name(of: .rowDown)) and \(canvas.keys.name(of: .rowUp))"
      return [StyledText(" \(rows.nodes.count) of \(view.nodes.count) nodes; \(keys) scroll", .warning)]
    }
    return rows.notes + (rows.hasKey ? [key(width: width, canvas.glyphs)] : [])
  }

  private func labels(_ glyphs: GlyphSet) -> [StyledText] {
    let roles: [String] = view.nodes.map { $0.role == .leader ? "LEADER" : $0.role.rawValue }
    let roleWidth: Int = max(roles.map { $0.count }.max() ?? 0, NodeView.Role.candidate.rawValue.count)
    let termWidth: Int = view.nodes.map { $0.termText.count }.max() ?? 1
    let nameWidth: Int = view.nodes.map { $0.name.columns }.max() ?? 0
    return zip(view.nodes, roles).map { node, role in
      var text: StyledText = StyledText(node.id == selectedNode ? glyphs.pointer : " ", .borderFocused, .bold)
      text.append(node.name.padded(toColumns: nameWidth + 1), node.isRunning ? Style(.text, .bold) : Style(.crashed))
      text.append(role.padded(toColumns: roleWidth), node.role == .follower ? Style(.dim) : node.role.style)
      guard showsTimers else { return text }
      text.append(" t" + node.termText.padded(toColumns: termWidth) + " ", .dim)
      return text + (node.timerBar(width: Self.timerWidth) ?? StyledText().padded(toColumns: Self.timerWidth))
    }
  }

  /// - Parameter area: The rows that the blocks fill. Their text is in the middle one.
  private func drawBlocks(of position: Int, _ columns: LogColumns, labelWidth: Int, in area: Rect, on canvas: inout Canvas) {
    let node = view.nodes[position]
    let row = area.row(area.height / 2)
    canvas.hit(area, .node(node.id))
    drawSnapshot(of: node, columns, in: area.columns(labelWidth), on: &canvas)
    var x: Int = labelWidth
    for column in columns.columns {
      var text: StyledText = column.blocks[position].text(width: column.width, isRunning: node.isRunning, coloursByTerm: coloursByTerm)
      if node.cells[column.position].state == .compacted { text = StyledText() }
      if area.height > 1, var style = text.spans.first?.style {
        style.attributes.remove(.underline)
        canvas.buffer.fill(area.columns(x, count: column.width), style)
      }
      canvas.buffer.write(text, row: 0, column: x, in: row)
      canvas.hit(area.columns(x, count: column.width), .cell(node.id, view.columns[column.position].index))
      if !highlights.isEmpty, highlights.contains(.cell(node.id, view.columns[column.position].index)) {
        canvas.point(at: x..<x + column.width, in: row)
      }
      x += column.width + 1
    }
    if highlights.contains(.node(node.id)) { canvas.point(at: 1..<1 + node.name.columns, in: row) }
    if isFocused && node.id == selectedNode { canvas.buffer.select(row.columns(1, count: node.name.columns)) }
  }

  /// Draws the indexes that a node has compacted as one block.
  private func drawSnapshot(of node: NodeView, _ columns: LogColumns, in area: Rect, on canvas: inout Canvas) {
    let covered: ArraySlice<LogColumns.Column> = columns.columns.prefix { node.cells[$0.position].state == .compacted }
    guard let last = covered.last.map({ view.columns[$0.position].index }) else { return }
    let block: Rect = area.columns(0, count: covered.reduce(-1) { $0 + $1.width + 1 })
    // The snapshot may go on beyond the indexes that are shown.
    let hasEnd: Bool = covered.count < columns.columns.count || last == view.lastIndex
    canvas.drawSnapshot(upTo: hasEnd ? last : nil, isRunning: node.isRunning, in: block)
  }

  private func drawWall(in row: Rect, on canvas: inout Canvas) {
    let title = " ╍╍ partition "
    let wall = String(repeating: "╍", count: max(row.width - title.count - 1, 0))
    canvas.write(StyledText(title + wall, .linkCut), row: 0, in: row)
  }

  /// Formats the legend. Rare symbols are listed only while they are on the screen.
  private func key(width: Int, _ glyphs: GlyphSet) -> StyledText {
    let cells: [LogCell] = view.nodes.flatMap { $0.cells }
    let isClassic: Bool = view.fastTrack == .unsupported
    var parts: [StyledText] = []
    if cells.contains(where: { $0.isViolation }) { parts.append(StyledText("!! unsafe", .error, [.bold, .reverse])) }
    if cells.contains(where: { !$0.isKnown || (!view.isComplete && $0.value == "?") }) { parts.append(StyledText("? not reported", .dim)) }
    if !isClassic { parts.append(StyledText("(self-approved)", Style(.selfApproved, .bold, on: .slot))) }
    parts.append(coloursByTerm ? StyledText("[not known to be committed]") : StyledText("[leader-approved]", .leaderApproved, .reverse))
    parts.append(StyledText(" committed \(glyphs.tick) ", coloursByTerm ? .text : .committedFast, [.bold, .reverse]))
    if cells.contains(where: { $0.state == .conflict }) { parts.append(StyledText("conflict ≠", .conflict, .reverse)) }
    if cells.contains(where: { !$0.isDurable }) { parts.append(StyledText("{ not on disk", .dim)) }
    parts.append(StyledText(coloursByTerm ? "t1 = term 1, by colour" : "t1 = term 1", .dim))
    return StyledText(" ") + StyledText.joining(parts, within: width - 1, glyphs)
  }
}

extension Canvas {
  /// Draws the block that stands for a node's compacted entries.
  mutating func drawSnapshot(upTo last: LogIndex?, isRunning: Bool, in block: Rect) {
    var forms = ["snapshot", "snap", "sn."]
    if let last { forms = ["snapshot up to index \(last)", "snapshot to \(last)"] + forms }
    let text = forms.first { $0.count <= block.width } ?? ""
    let style = isRunning ? Style(.dim, .reverse) : Style(.crashed)
    buffer.fill(block, style)
    buffer.write(StyledText(text, style), row: block.height / 2, aligned: .center, in: block)
  }
}

extension NetworkView.Cut {
  /// Formats the cut link as `S1↔S3`, or as `S1→S3` if only one direction is cut.
  func text(in view: ClusterView) -> String { view.name(of: from) + (isBothWays ? "↔" : "→") + view.name(of: to) }
}
