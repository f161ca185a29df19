import ClusterView
import Raft
import TerminalUI

/// Draws the logs, with one row per node and one coloured block per entry.
package struct LogsDrawing {
  let view: ClusterView
  var selectedNode: NodeID?
  package var isFocused: Bool = false
  /// Whether each row also shows the node's term and election timer. Set when the cluster pane, which normally shows them, is hidden.
  var showsTimers: Bool = false
  package var highlights: Set<Highlight> = []
  /// Whether a classic cluster's entries are coloured by term. Beside a fast cluster they aren't, so that each colour has one meaning.
  package var allowsTermColours: Bool = true
  /// The keys that scroll through the nodes, such as `j and k`.
  private let scrollKeys: String

  package init(view: ClusterView, selectedNode: NodeID? = nil, scrollKeys: String) {
    self.view = view
    self.selectedNode = selectedNode
    self.scrollKeys = scrollKeys
  }

  private static let timerWidth: Int = 7
  /// The narrowest pane that has room for terms and timers.
  private static let widthForTimers: Int = 60

  private var coloursByTerm: Bool { allowsTermColours && view.fastTrack == .unsupported }

  /// Returns the height needed to show all nodes, the partition dividers and the fault notes, without the legend.
  package static func height(for view: ClusterView) -> Int { LogRows.heightMin(for: view) }

  /// Draws the logs pane. If the cluster pane is shown beside it, the logs pane has a frame. Otherwise, each row also shows the node's
  /// election timer if there is room.
  package func drawPane(in rect: Rect, hasFrame: Bool, on canvas: inout PictureCanvas) {
    var drawing: LogsDrawing = self
    var room: Rect = rect
    if hasFrame {
      room = canvas.panel("Logs", isFocused: isFocused, in: rect)
      room = Rect(x: room.x - 1, y: room.y, width: room.width + 1, height: room.height)
    } else {
      drawing.showsTimers = rect.width >= Self.widthForTimers
    }
    drawing.draw(in: room, on: &canvas)
  }

  package func draw(in rect: Rect, on canvas: inout PictureCanvas) {
    guard !rect.isEmpty else { return }
    let labels = labels(canvas.glyphs)
    let rows = LogRows(view, size: rect.size, selectedNode: selectedNode, glyphs: canvas.glyphs)
    let layout = LogsLayout(view, rows: rows, labels: labels, highlights: highlights, in: rect, glyphs: canvas.glyphs)

    let timerWidth = showsTimers && view.isComplete ? Self.timerWidth : 0
    LogsHeader(view: view, layout: layout, timerWidth: timerWidth).draw(on: &canvas)
    for line in rows.wallLines { drawWall(in: rect.row(line), on: &canvas) }
    let grid = layout.grid
    for row in rows.nodes {
      canvas.write(labels[row.position], row: row.line, in: rect)
      drawLog(at: row.position, grid, in: layout.blockArea(of: row), on: &canvas)
      if view.isRepairingLog, let progress = layout.progress(of: view.nodes[row.position], line: row.line) {
        canvas.write(StyledText(progress.text, .leader), row: 0, in: progress.rect)
      }
    }
    for (offset, text) in footer(rows, width: rect.width, canvas).enumerated() {
      canvas.write(text, row: rows.footerLine + offset, in: rect)
    }
  }

  private func footer(_ rows: LogRows, width: Int, _ canvas: PictureCanvas) -> [StyledText] {
    if rows.isScrolled {
      return [StyledText(" \(rows.nodes.count) of \(view.nodes.count) nodes; \(scrollKeys) scroll", .warning)]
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

  private func drawLog(at position: Int, _ grid: LogGrid, in area: Rect, on canvas: inout PictureCanvas) {
    let node = view.nodes[position]
    let row = area.row(area.height / 2)
    canvas.hit(area, .node(node.id))
    grid.drawLog(at: position, of: view, highlights: highlights, colouring: coloursByTerm ? .term : .state, in: area, on: &canvas)
    if highlights.contains(.node(node.id)) { canvas.point(at: 1..<1 + node.name.columns, in: row) }
    if isFocused && node.id == selectedNode { canvas.buffer.select(row.columns(1, count: node.name.columns)) }
  }

  private func drawWall(in row: Rect, on canvas: inout PictureCanvas) {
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
    parts.append(coloursByTerm ? StyledText("[not known to be committed]") : StyledText("[leader-approved]", .leaderApprovedBlock))
    parts.append(StyledText(" committed \(glyphs.tick) ", coloursByTerm ? .text : .committedFast, [.bold, .reverse]))
    if cells.contains(where: { $0.state == .conflict }) { parts.append(StyledText("conflict ≠", .conflict, .reverse)) }
    if cells.contains(where: { !$0.isDurable }) { parts.append(StyledText("{ not on disk", .dim)) }
    parts.append(StyledText(coloursByTerm ? "t1 = term 1, by colour" : "t1 = term 1", .dim))
    return StyledText(" ") + StyledText.joining(parts, within: width - 1, glyphs)
  }
}

extension NetworkView.Cut {
  /// Formats the cut link as `S1↔S3`, or as `S1→S3` if only one direction is cut.
  package func text(in view: ClusterView) -> String { view.name(of: from) + (isBothWays ? "↔" : "→") + view.name(of: to) }
}
