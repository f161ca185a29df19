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
  private static let progressTitle: String = " next match"

  private var coloursByTerm: Bool { allowsTermColours && view.fastTrack == .unsupported }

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
    let showsProgress: Bool =
      view.nodes.contains { $0.progress != nil } && hasRoomForProgress(width: rect.width - labelWidth, canvas.glyphs)
    let table: Rect = rect.columns(0, count: rect.width - (showsProgress ? Self.progressTitle.count : 0))

    // Use spare rows for the legend first, then for a taller header, and then for spacing between the nodes.
    var spare: Int = rect.height - Self.height(for: view)
    var notes: [StyledText] = Self.notes(view)
    let wrapped: [StyledText] = notes.flatMap {
      $0.columns > rect.width ? canvas.glyphs.show($0).wrapped(toColumns: rect.width, hangingIndent: 3) : [$0]
    }
    if wrapped.count - notes.count <= spare { (spare, notes) = (spare - wrapped.count + notes.count, wrapped) }
    let hasKey: Bool = spare >= 1
    let gapCount: Int = view.nodes.count - 1 - Self.wallCount(view)
    // Where there is room, blocks are three rows high.
    let margin: Int = spare >= 3 * gapCount + 2 * Self.wallCount(view) + 5 && rect.width >= 70 && view.nodes.count > 1 ? 1 : 0
    let step: Int = margin > 0 ? 4 : spare >= 2 * gapCount + 5 ? 3 : spare >= gapCount + 3 ? 2 : 1
    spare -= (hasKey ? 1 : 0) + (step - 1) * gapCount + 2 * margin * (1 + Self.wallCount(view))
    // Keep a column free for the pointer after a highlighted block.
    let columns = LogColumns(view, width: table.width - labelWidth - max(laterText.columns, 1), isLarge: margin > 0, glyphs: canvas.glyphs)
    // An imported trace has no "delays" row in its header, and has a "committed" row only if the cluster runs classic Raft.
    let headerHeight: Int = 1 + min(max(spare, 0), view.isComplete ? 2 : view.fastTrack == .unsupported ? 1 : 0)
    drawHeader(columns, height: headerHeight, labelWidth: labelWidth, in: table, on: &canvas)
    if showsProgress { canvas.write(StyledText(Self.progressTitle, .dim), row: 0, column: table.width, in: rect) }

    var line: Int = headerHeight + margin + (spare >= 5 ? 1 : 0)
    var nodes: ArraySlice<NodeView> = view.nodesBySide[...]
    var footer: [StyledText] = notes + (hasKey ? [key(width: rect.width, canvas.glyphs)] : [])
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
          drawWall(in: rect.row(line + margin), on: &canvas)
          line += 1 + 2 * margin
        } else {
          line += step - 1
        }
      }
      guard let position = view.nodes.firstIndex(where: { $0.id == node.id }) else { continue }
      canvas.write(labels[position], row: line, in: rect)
      drawBlocks(of: position, columns, labelWidth: labelWidth, in: table.rows(line - margin, count: 1 + 2 * margin), on: &canvas)
      if showsProgress, let progress = node.progress {
        let text: String = "\(progress.next)".padded(toColumns: 5, .right) + "\(progress.match)".padded(toColumns: 6, .right)
        canvas.write(StyledText(text, .leader), row: line, column: table.width, in: rect)
      } else if let progress = node.progress {
        // Without their own columns, the indexes go below the node's name, or else after its last entry if there is room.
        let text = StyledText(" next \(progress.next), match \(progress.match) ", .leader)
        let filled: Int = columns.columns.lastIndex { node.cells[$0.position].state != .empty }.map { $0 + 1 } ?? 0
        let end: Int = columns.columns.prefix(filled).reduce(labelWidth) { $0 + $1.width + 1 }
        if step > 1 && margin == 0 && line + 1 < rect.height - footer.count && Self.wallCount(view) == 0 {
          canvas.write(text, row: line + 1, in: rect)
        } else if end + text.columns <= rect.width {
          canvas.buffer.write(text, row: line, aligned: .right, in: rect)
        }
      }
      line += 1
    }
    for (offset, text) in footer.enumerated() { canvas.write(text, row: max(rect.height - footer.count, line) + offset, in: rect) }
  }

  /// The columns for the next and match indexes give way if they would push a highlighted entry out of view.
  private func hasRoomForProgress(width: Int, _ glyphs: GlyphSet) -> Bool {
    guard width >= 36 else { return false }
    guard !highlights.isEmpty else { return true }
    let columns = LogColumns(view, width: width - Self.progressTitle.count - max(laterText.columns, 1), isLarge: false, glyphs: glyphs)
    let hidden: ArraySlice<LogColumn> = view.columns.prefix(columns.columns.first?.position ?? 0)
    return !hidden.contains { column in view.nodes.contains { highlights.contains(.cell($0.id, column.index)) } }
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

  /// - Parameter area: The rows that the blocks fill. Their text is in the middle one.
  private func drawBlocks(of position: Int, _ columns: LogColumns, labelWidth: Int, in area: Rect, on canvas: inout Canvas) {
    let (node, row): (NodeView, Rect) = (view.nodes[position], area.row(area.height / 2))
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
    let forms: [String] = (hasEnd ? ["snapshot up to index \(last)", "snapshot to \(last)"] : []) + ["snapshot", "snap", "sn."]
    let style: Style = node.isRunning ? Style(.dim, .reverse) : Style(.crashed)
    canvas.buffer.fill(block, style)
    canvas.buffer.write(
      StyledText(forms.first { $0.count <= block.width } ?? "", style), row: block.height / 2, aligned: .center, in: block)
  }

  /// The header's mark for the indexes that are scrolled out of view on the right, if there are any.
  private var laterText: String {
    guard let last = view.columns.last?.index, last < view.lastIndex else { return "" }
    return " " + Self.text(of: last + 1...view.lastIndex) + "→"
  }

  private static func text(of indexes: ClosedRange<LogIndex>) -> String {
    indexes.lowerBound == indexes.upperBound ? "\(indexes.lowerBound)" : "\(indexes.lowerBound)-\(indexes.upperBound)"
  }

  private func drawHeader(_ columns: LogColumns, height: Int, labelWidth: Int, in rect: Rect, on canvas: inout Canvas) {
    let titles: [String] = [" index", " committed", " delays"]
    for row in 0..<height { canvas.write(StyledText(titles[row], .dim), row: row, in: rect) }
    var end: Int = labelWidth - 1
    if showsTimers && view.isComplete {
      end -= Self.timerWidth
      canvas.write(StyledText("timer", .dim), row: 0, column: end, in: rect)
    }
    if let first = columns.columns.first.map({ view.columns[$0.position].index }), first > 1 {
      let forms: [String] = ["←" + Self.text(of: 1...first - 1), "←more", "←"]
      canvas.write(StyledText(forms.first { 7 + $0.columns < end } ?? "←", .warning), row: 0, column: 7, in: rect)
    }
    canvas.buffer.write(canvas.glyphs.show(StyledText(laterText, .warning)), row: 0, aligned: .right, in: rect)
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
    if height < 3, laterText.isEmpty, let last = view.columns.last(where: { $0.delays != nil }), let delays = last.delays {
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
    parts.append(coloursByTerm ? StyledText("[not known to be committed]") : StyledText("[leader-approved]", .leaderApproved, .reverse))
    parts.append(StyledText(" committed \(glyphs.tick) ", coloursByTerm ? .text : .committedFast, [.bold, .reverse]))
    if cells.contains(where: { $0.state == .conflict }) { parts.append(StyledText("conflict ≠", .conflict, .reverse)) }
    if cells.contains(where: { !$0.isDurable }) { parts.append(StyledText("{ not on disk", .dim)) }
    parts.append(StyledText(coloursByTerm ? "t1 = term 1, by colour" : "t1 = term 1", .dim))
    return StyledText(" ") + StyledText.joining(parts, within: width - 1, glyphs)
  }
}

extension NetworkView.Cut {
  /// Formats the cut link as `S1↔S3`, or as `S1→S3` if only one direction is cut.
  func text(in view: ClusterView) -> String { view.name(of: from) + (isBothWays ? "↔" : "→") + view.name(of: to) }
}
