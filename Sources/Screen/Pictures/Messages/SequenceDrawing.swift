import ClusterView
import Raft
import TerminalUI

/// Draws a sequence diagram: one lifeline per node, with time running down.
package struct SequenceDrawing {
  let view: ClusterView
  /// Returns the name of a kind of message in the current naming scheme.
  private let nameOfKind: (MessageKind) -> String
  /// The key that gives the diagram the whole screen.
  private let enlargeKey: String
  package var prefersNames: Bool = false
  /// False for an audience, which gets neither message numbers nor type names.
  package var isTechnical: Bool = true
  package var mode: SequenceLines.Mode = .grouped
  /// The selected message or disk write. A broadcast that contains it is expanded to one line per message.
  package var selected: SequenceItem?
  package var allowsSpacers: Bool = true
  package var dimsOldRows: Bool = true
  /// If set, each message in flight has a dot at the place that it has reached by this simulated time.
  package var time: UInt64?
  package var highlights: Set<Highlight> = []

  package init(view: ClusterView, enlargeKey: String, nameOfKind: @escaping (MessageKind) -> String) {
    self.view = view
    self.enlargeKey = enlargeKey
    self.nameOfKind = nameOfKind
  }

  /// The horizontal positions of the nodes' lifelines.
  private struct Lanes {
    let gutter: Int
    let spacing: Int
    let nodes: [NodeID]

    init(_ view: ClusterView, width: Int) {
      let count: Int = max(view.nodes.count, 1)
      let label: Int = max(view.nodes.count > 7 ? 36 : 38, width / 2 - 4)
      gutter = (width - 8 - label) / count >= 5 ? 8 : 3
      spacing = min(max((width - gutter - label) / count, 3), width >= 120 ? 16 : 10)
      // In a very large cluster, omit the lifelines that don't fit. Message labels still name those nodes.
      nodes = view.nodes.prefix(max((width - gutter - 24) / spacing, 9)).map { $0.id }
    }

    var labelColumn: Int { gutter + 4 + (nodes.count - 1) * spacing }

    func column(of node: NodeID) -> Int? { nodes.firstIndex(of: node).map { gutter + 1 + $0 * spacing } }
  }

  /// Draws the pane, with the number of pending messages in its title.
  package func drawPane(in rect: Rect, isFocused: Bool, on canvas: inout PictureCanvas) {
    let counts: [String] = [MessageView.Status.inFlight, .held, .blocked].compactMap { status in
      let count: Int = view.messages.count { $0.status == status }
      return count > 0 ? "\(count) \(status.word)" : nil
    }
    let none: String = view.isComplete ? "none in flight" : "none known to be in flight"
    let title: String =
      (mode == .queue ? "Message queue: " : "Messages: ") + (counts.isEmpty ? none : counts.joined(separator: ", "))
    canvas.divider([StyledText(title, .title, .bold)], isFocused: isFocused, in: rect)
    drawWithLegend(in: rect, on: &canvas)
  }

  private func drawWithLegend(in pane: Rect, on canvas: inout PictureCanvas) {
    let room = pane.inset(columns: 2, rows: 1)
    let lines: [SequenceLine] = draw(in: room, on: &canvas)
    let shown: [MessageView] = lines.flatMap { $0.messages }
    let hidden: Int = view.messages.count { $0.status.isPending } - shown.count { $0.status.isPending }
    var parts: [String] = ["● sender", "▶ received", "○ ▷ in flight"]
    if shown.contains(where: { $0.status == .lost }) { parts.append("× lost") }
    if shown.contains(where: { $0.status == .blocked }) { parts.append("ø blocked") }
    if shown.contains(where: { $0.status == .waited }) { parts.append("↓ waited") }
    if shown.contains(where: { $0.status == .held }) { parts.append("■ held") }
    if shown.contains(where: { $0.status == .unknown }) { parts.append("? arrival unknown") }
    if Lanes(view, width: room.width).gutter < 8 { parts.append("numbers = delays") }
    let more: [StyledText] = hidden > 0 ? [StyledText("\(hidden) more (\(enlargeKey))", .warning)] : []
    canvas.writeLegend(more + parts.map { StyledText($0, .dim) }, below: pane)
  }

  /// Draws the diagram without a frame, and returns the lines that were drawn.
  @discardableResult
  package func draw(in room: Rect, on canvas: inout PictureCanvas) -> [SequenceLine] {
    guard room.height > 1 else { return [] }
    let lanes = Lanes(view, width: room.width)
    // If the node names are too wide, drop their common prefix, so that `server-3` becomes `3`.
    let common: Int = view.nodes.contains { $0.name.columns >= lanes.spacing } ? view.commonNamePrefixCount : 0
    for node in view.nodes {
      guard let column = lanes.column(of: node.id) else { continue }
      let name: String = String(node.name.dropFirst(common)).cut(toColumns: lanes.spacing - 1)
      let style: Style =
        node.role == .leader ? Style(.leader, [.bold, .reverse]) : node.role == .follower ? Style(.text, .bold) : node.role.style
      canvas.write(StyledText(name, style), row: 0, column: column - min(name.columns / 2, 1), in: room)
      canvas.hit(room.row(0).columns(column - 1, count: 2), .node(node.id))
    }
    // The newest messages in flight fill the pane, unless an older one is selected or highlighted.
    let needed: Int = selected == nil && highlights.isEmpty ? room.height : .max
    let lines: [SequenceLine] = SequenceLines(view, mode: mode, unfolding: selected, movingCountMax: needed)
      .visible(height: room.height - 1, selected: selected, highlights: highlights, allowsSpacers: allowsSpacers)
    let future = SequenceLine(
      content: .spacer, downNodes: view.nodes.filter { !$0.isRunning }.map { $0.id }, sides: view.network.sides.map { $0.nodes })
    for row in 0..<room.height - 1 { draw(row < lines.count ? lines[row] : future, lanes, in: room.row(row + 1), on: &canvas) }
    return lines
  }

  private func draw(_ line: SequenceLine, _ lanes: Lanes, in row: Rect, on canvas: inout PictureCanvas) {
    drawLifelines(line, lanes, in: row, on: &canvas)
    let label: Rect = row.columns(lanes.labelColumn)
    switch line.content {
    case .spacer: break
    case .group(let group): draw(group, isSingle: false, lanes, walls: walls(line, lanes), in: row, on: &canvas)
    case .message(let message): draw(MessageGroup(message), isSingle: true, lanes, walls: walls(line, lanes), in: row, on: &canvas)
    case .note(let note):
      let (mark, role): (String, StyleRole) = Self.look(of: note.kind, canvas.glyphs)
      if let column = note.node.flatMap(lanes.column) {
        canvas.write(StyledText(mark.padded(toColumns: 3, .center), role, [.bold, .reverse]), row: 0, column: column - 1, in: row)
      }
      canvas.write(StyledText(note.text, role, note.kind == .commit ? .bold : []), row: 0, in: label)
      canvas.hit(row, .event(note.event))
    case .write(let node, let position, let text):
      canvas.write(StyledText("{ }", .text, .bold), row: 0, column: (lanes.column(of: node) ?? 1) - 1, in: row)
      canvas.write(StyledText("\(view.name(of: node)) queued a write: \(text)"), row: 0, in: label)
      canvas.hit(row, .write(node, position: position))
    }
    if line.followsGap { canvas.write(StyledText("⋮", .dim), row: 0, column: lanes.gutter - 1, in: row) }
    if line.isOld && dimsOldRows { canvas.buffer.restyle(row) { $0 = Style(.dim) } }
    if line.isHighlighted(by: highlights) { canvas.put("▐", .pointer, column: lanes.labelColumn - 1, in: row) }
    if let selected, line.items == [selected] { canvas.buffer.select(label) }
  }

  private func drawLifelines(_ line: SequenceLine, _ lanes: Lanes, in row: Rect, on canvas: inout PictureCanvas) {
    for node in lanes.nodes where !line.downNodes.contains(node) {
      canvas.put("│", Style(.border), column: lanes.column(of: node) ?? 0, in: row)
    }
    for column in walls(line, lanes) { canvas.put("┃", Style(.linkCut), column: column, in: row) }
  }

  /// Returns the columns of the dividers between the sides of a partition. Returns no columns if the lifelines are not grouped by side.
  private func walls(_ line: SequenceLine, _ lanes: Lanes) -> [Int] {
    guard line.sides.joined().elementsEqual(lanes.nodes) else { return [] }
    return line.sides.dropLast().compactMap { $0.last.flatMap(lanes.column) }.map { $0 + (lanes.spacing + 1) / 2 }
  }

  private func draw(_ group: MessageGroup, isSingle: Bool, _ lanes: Lanes, walls: [Int], in row: Rect, on canvas: inout PictureCanvas) {
    if let delay = group.knownDelay { canvas.write(StyledText(lanes.gutter >= 8 ? "delay \(delay)" : "\(delay)", .dim), row: 0, in: row) }
    let label: Rect = row.columns(lanes.labelColumn)
    let words = SequenceLabel(
      view: view, nameOfKind: nameOfKind, prefersNames: prefersNames, isTechnical: isTechnical, glyphs: canvas.glyphs)
    canvas.write(words.text(group, isSingle: isSingle, width: label.width), row: 0, in: label)
    canvas.hit(row, .message((group.messages.first { $0.status.isPending } ?? group.messages[0]).number))

    guard let hub = lanes.column(of: group.hub) else { return }
    let style = Style(group.content.role)
    let ends: [(column: Int, message: MessageView)] = group.messages.compactMap { message in
      lanes.column(of: group.peer(of: message)).map { ($0, message) }
    }
    let sides: [[(column: Int, message: MessageView)]] = [ends.filter { $0.column < hub }, ends.filter { $0.column > hub }]
    // If no reply gets through, mark the receiver, as for a request.
    let status: MessageView.Status = group.messages[0].status
    let isStopped: Bool = group.isReply && [.lost, .blocked].contains(status) && group.messages.allSatisfy { $0.status == status }
    for side in sides where !side.isEmpty {
      let direction: Int = side[0].column < hub ? -1 : 1
      let reach: Int = side.map { abs($0.column - hub) }.max() ?? 0
      let solid: Int = side.filter { $0.message.status == .received }.map { abs($0.column - hub) }.max() ?? 0
      let stroke = group.content.colourNumber > 0 ? "═" : "─"
      func rule(_ symbol: String, over length: Int) {
        let start = row.x + (direction > 0 ? hub + 1 : hub - length)
        canvas.rule(symbol, style, over: (start..<start + length).clamped(to: row.x..<row.maxX), y: row.y)
      }
      if solid < reach { rule("┄", over: reach - 1) }
      // Only a delivered message crosses a partition.
      for wall in walls where (1..<reach).contains(direction * (wall - hub)) { canvas.put("┃", Style(.linkCut), column: wall, in: row) }
      if solid > 0 { rule(stroke, over: solid - 1) }
      guard group.isReply && !isStopped else { continue }
      // If replies arrive from both the left and the right, each direction needs its own arrowhead.
      let column: Int = sides.contains { $0.isEmpty } ? hub : hub + direction
      canvas.put(Self.arrowhead(pointsLeft: direction > 0, isFilled: solid > 0), style, column: column, in: row)
    }
    if !group.isReply { canvas.put("●", style, column: hub, in: row) }
    if isStopped { canvas.put(Self.mark(status, isReply: true, pointsLeft: false), Style(.linkCut, .bold), column: hub, in: row) }
    for (column, message) in ends {
      let isFault: Bool = !isStopped && [.lost, .blocked, .waited].contains(message.status)
      let mark: String = isStopped ? "●" : Self.mark(message.status, isReply: group.isReply, pointsLeft: column < hub)
      canvas.put(mark, isFault ? Style(.linkCut, .bold) : style, column: column, in: row)
      canvas.hit(row.columns(max(column - 1, 0), count: 3), .message(message.number))
      guard let time, message.status == .inFlight else { continue }
      let (start, end): (Int, Int) = group.isReply ? (column, hub) : (hub, column)
      canvas.put("●", Style(style.role, [.bold, .reverse]), column: start + Int(Double(end - start) * message.progress(at: time)), in: row)
    }
  }

  private static func arrowhead(pointsLeft: Bool, isFilled: Bool) -> String { pointsLeft ? (isFilled ? "◀" : "◁") : (isFilled ? "▶" : "▷") }

  private static func mark(_ status: MessageView.Status, isReply: Bool, pointsLeft: Bool) -> String {
    switch status {
    case .received: isReply ? "●" : arrowhead(pointsLeft: pointsLeft, isFilled: true)
    case .inFlight: isReply ? "○" : arrowhead(pointsLeft: pointsLeft, isFilled: false)
    case .held: "■"
    case .blocked: "ø"
    case .waited: "↓"
    case .lost: "×"
    case .unknown: "?"
    }
  }

  /// Returns the symbol and colour for an event such as a crash or a commit. The event's text is on the same line, so no legend is needed.
  private static func look(of kind: SequenceNote.Kind, _ glyphs: GlyphSet) -> (mark: String, role: StyleRole) {
    switch kind {
    case .request: ("+", .text)
    case .timeout: ("!", .candidate)
    case .elected: ("★", .leader)
    case .decision: ("◆", .leaderApproved)
    case .commit: (glyphs.tick, .committedFast)
    case .crash, .cut: ("×", .fault)
    case .restart, .heal: ("↑", .text)
    case .violation: ("!!", .error)
    case .other: ("·", .text)
    }
  }
}

extension ClusterView {
  /// The length of the prefix that all node names share, limited so that each name keeps at least one character.
  fileprivate var commonNamePrefixCount: Int {
    guard let first = nodes.first?.name else { return 0 }
    return nodes.map { min(zip($0.name, first).prefix { $0 == $1 }.count, max($0.name.count - 1, 0)) }.min() ?? 0
  }
}
