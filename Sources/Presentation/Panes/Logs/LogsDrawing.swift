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

  private static let timerWidth: Int = 4

  /// Returns the height needed to show all nodes, the partition dividers and the fault notes, without the legend.
  static func height(for view: ClusterView) -> Int { 1 + view.nodes.count + wallCount(view) + notes(view).count }

  /// Returns the number of divider lines between the sides of a partition. If there are more than three sides, no dividers are drawn,
  /// because they would push nodes off the screen. The status line still lists the sides.
  private static func wallCount(_ view: ClusterView) -> Int { view.network.sides.count > 3 ? 0 : max(view.network.sides.count - 1, 0) }

  private static func notes(_ view: ClusterView) -> [StyledText] {
    var notes: [StyledText] = view.membership.map { [StyledText(" " + $0, .milestone)] } ?? []
    var faults: [String] = view.network.cuts.isEmpty ? [] : ["Cut: " + view.network.cuts.map { $0.text(in: view) }.joined(separator: ", ")]
    if view.network.impairedLinkCount > 0 { faults.append("Slow, lossy or filtered links: \(view.network.impairedLinkCount)") }
    if !faults.isEmpty { notes.append(StyledText(" " + faults.joined(separator: "   "), .linkCut)) }
    return notes
  }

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
      drawing.showsTimers = rect.width >= 60
    }
    drawing.draw(in: room, on: &canvas)
  }

  func draw(in rect: Rect, on canvas: inout Canvas) {
    guard !rect.isEmpty else { return }
    let labels: [StyledText] = labels(canvas.glyphs)
    let labelWidth: Int = max(labels.map { $0.columns }.max() ?? 0, 10) + 1
    let columns: LogColumns = LogColumns(view, width: rect.width - labelWidth, glyphs: canvas.glyphs)

    // Use spare rows for the legend first, then for a taller header, and then for spacing between the nodes.
    var spare: Int = rect.height - Self.height(for: view)
    let hasKey: Bool = spare >= 1
    let gapCount: Int = view.nodes.count - 1 - Self.wallCount(view)
    let step: Int = spare >= gapCount + 3 ? 2 : 1
    spare -= (hasKey ? 1 : 0) + (step - 1) * gapCount
    // An imported trace has no "delays" row in its header, and has a "committed" row only if the cluster runs classic Raft.
    let headerHeight: Int = 1 + min(max(spare, 0), view.isComplete ? 2 : view.fastTrack == .unsupported ? 1 : 0)
    drawHeader(columns, height: headerHeight, labelWidth: labelWidth, in: rect, on: &canvas)

    var line: Int = headerHeight + (spare >= 5 ? 1 : 0)
    var nodes: ArraySlice<NodeView> = view.nodesBySide[...]
    var footer: [StyledText] = Self.notes(view) + (hasKey ? [key(width: rect.width, canvas.glyphs)] : [])
    let rowCount: Int = rect.height - line - Self.wallCount(view)
    if nodes.count > rowCount {
      // Scroll to keep the selection visible.
      let count: Int = max(rowCount - 1, 1)
      nodes = nodes.dropFirst(max((nodes.firstIndex { $0.id == selectedNode } ?? 0) + 1 - count, 0)).prefix(count)
      let keys: String = "\(canvas.keys.name(of: .rowDown)) and \(canvas.keys.name(of: .rowUp))"
      footer = [StyledText(" \(nodes.count) of \(view.nodes.count) nodes; \(keys) scroll", .warning)]
    }
    for node in nodes {
      if node.id != nodes.first?.id {
        if Self.wallCount(view) > 0, view.network.sides.contains(where: { $0.nodes.first == node.id }) {
          drawWall(in: rect.row(line), on: &canvas)
          line += 1
        } else {
          line += step - 1
        }
      }
      guard let position = view.nodes.firstIndex(where: { $0.id == node.id }) else { continue }
      canvas.write(labels[position], row: line, in: rect)
      drawBlocks(of: position, columns, labelWidth: labelWidth, in: rect.row(line), on: &canvas)
      line += 1
    }
    for (offset, text) in footer.enumerated() { canvas.write(text, row: max(rect.height - footer.count, line) + offset, in: rect) }
  }

  private func labels(_ glyphs: GlyphSet) -> [StyledText] {
    let roles: [String] = view.nodes.map { $0.role == .leader ? "LEADER" : $0.role.rawValue }
    let roleWidth: Int = max(roles.map { $0.count }.max() ?? 0, 9)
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

  private func drawBlocks(of position: Int, _ columns: LogColumns, labelWidth: Int, in row: Rect, on canvas: inout Canvas) {
    let node: NodeView = view.nodes[position]
    canvas.hit(row, .node(node.id))
    var x: Int = labelWidth
    for column in columns.columns {
      let text: StyledText = column.blocks[position].text(
        width: column.width, isRunning: node.isRunning, coloursByTerm: view.fastTrack == .unsupported)
      canvas.buffer.write(text, row: 0, column: x, in: row)
      canvas.hit(row.columns(x, count: column.width), .cell(node.id, view.columns[column.position].index))
      if !highlights.isEmpty, highlights.contains(.cell(node.id, view.columns[column.position].index)) {
        canvas.point(at: x..<x + column.width, in: row)
      }
      x += column.width + 1
    }
    if highlights.contains(.node(node.id)) { canvas.point(at: 1..<1 + node.name.columns, in: row) }
    if isFocused && node.id == selectedNode { canvas.buffer.select(row.columns(1, count: node.name.columns)) }
  }

  private func drawHeader(_ columns: LogColumns, height: Int, labelWidth: Int, in rect: Rect, on canvas: inout Canvas) {
    let titles: [String] = [" index", " committed", " delays"]
    for row in 0..<height { canvas.write(StyledText(titles[row], .dim), row: row, in: rect) }
    if showsTimers && view.isComplete {
      canvas.write(StyledText("timer", .dim), row: 0, column: labelWidth - Self.timerWidth - 2, in: rect)
    }
    var x: Int = labelWidth
    var index: LogIndex = 0
    for column in columns.columns {
      let header: LogColumn = view.columns[column.position]
      let cell: Rect = rect.columns(x, count: column.width)
      var number: StyledText = StyledText("\(header.index)", .text, .bold)
      let track: StyledText = trackText(header, width: column.width - (height == 1 ? number.columns + 1 : 0), canvas.glyphs)
      if height == 1 && !track.isEmpty { number += StyledText(" ") + track }
      let delays: StyledText = StyledText(header.delays.map(String.init) ?? "", .dim)
      for (row, text) in [number, track, delays].prefix(height).enumerated() {
        canvas.buffer.write(text, row: row, aligned: .center, in: cell)
      }
      (x, index) = (x + column.width + 1, header.index)
    }
    // The header's third row shows how many message delays each index took. If there is no room for that row, show only the latest count,
    // in the unused space on the right.
    if height < 3, let last = view.columns.last(where: { $0.delays != nil }), let delays = last.delays {
      let count: String = "\(delays) delay\(delays == 1 ? "" : "s") "
      // If the text is drawn right next to the column that it describes, it doesn't need to name the log index.
      let forms: [String] = ["index \(last.index) took " + count] + (last.index == index ? ["took " + count, count] : [])
      if let text = forms.first(where: { x + $0.columns < rect.width }) {
        return canvas.buffer.write(StyledText(text, .dim), row: 0, aligned: .right, in: rect)
      }
    }
    while index >= view.lastIndex && x + columns.emptyWidth <= rect.width {
      index += 1
      canvas.buffer.write(StyledText("\(index)", .dim), row: 0, aligned: .center, in: rect.columns(x, count: columns.emptyWidth))
      x += columns.emptyWidth + 1
    }
  }

  private func trackText(_ column: LogColumn, width: Int, _ glyphs: GlyphSet) -> StyledText {
    guard let track = column.track else { return StyledText() }
    let forms: [String] = view.fastTrack == .unsupported ? [glyphs.tick] : track == .fast ? ["FAST", "F"] : ["classic", "clas.", "C"]
    return StyledText(forms.first { $0.columns <= width } ?? "", track == .fast ? .committedFast : .committedClassic)
  }

  private func drawWall(in row: Rect, on canvas: inout Canvas) {
    let wall: String = String(repeating: "╍", count: max(row.width - 15, 0))
    canvas.write(StyledText(" ╍╍ partition " + wall, .linkCut), row: 0, in: row)
  }

  /// Formats the legend. Rare symbols are listed only while they are on the screen.
  private func key(width: Int, _ glyphs: GlyphSet) -> StyledText {
    let cells: [LogCell] = view.nodes.flatMap { $0.cells }
    let isClassic: Bool = view.fastTrack == .unsupported
    var parts: [StyledText] = []
    if cells.contains(where: { $0.isViolation }) { parts.append(StyledText("!! unsafe", .error, [.bold, .reverse])) }
    if cells.contains(where: { !$0.isKnown || (!view.isComplete && $0.value == "?") }) { parts.append(StyledText("? not reported", .dim)) }
    if !isClassic { parts.append(StyledText("(self-approved)", Style(.selfApproved, .bold, on: .slot))) }
    parts.append(isClassic ? StyledText("[not known to be committed]") : StyledText("[leader-approved]", .leaderApproved, .reverse))
    parts.append(StyledText(" committed \(glyphs.tick) ", isClassic ? .text : .committedFast, [.bold, .reverse]))
    if cells.contains(where: { $0.state == .conflict }) { parts.append(StyledText("conflict ≠", .conflict, .reverse)) }
    if cells.contains(where: { !$0.isDurable }) { parts.append(StyledText("{ not on disk", .dim)) }
    if cells.contains(where: { $0.state == .compacted }) { parts.append(StyledText("-- in snapshot", .dim)) }
    parts.append(StyledText(isClassic ? "t1 = term 1, by colour" : "t1 = term 1", .dim))
    return StyledText(" ") + StyledText.joining(parts, within: width - 1, glyphs)
  }
}

extension NetworkView.Cut {
  /// Formats the cut link as `S1↔S3`, or as `S1→S3` if only one direction is cut.
  func text(in view: ClusterView) -> String { view.name(of: from) + (isBothWays ? "↔" : "→") + view.name(of: to) }
}
