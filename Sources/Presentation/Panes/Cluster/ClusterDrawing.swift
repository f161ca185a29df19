import ClusterView
import Raft
import TerminalUI

/// Draws the nodes as boxes, with the messages in flight as labels between them.
struct ClusterDrawing {
  let view: ClusterView
  var selectedNode: NodeID?
  var travel: MessagePosition?
  var highlights: Set<Highlight> = []

  /// If more than this many messages are in flight, each broadcast gets one label instead of one per receiver.
  private static let singleLabelLimit: Int = 6
  /// The maximum number of message labels. More would be unreadable even if they fit.
  private static let labelLimit: Int = 24

  /// Draws the pane with its border and legend.
  func drawPane(in rect: Rect, on canvas: inout Canvas) {
    Panel(StyledText("Cluster", .title, .bold)).draw(in: rect, glyphs: canvas.glyphs, on: &canvas.buffer)
    canvas.hit(rect, .pane(.logs))
    let hidden: Int = draw(in: rect.inset(), on: &canvas)
    var key: [StyledText] = hidden > 0 ? [StyledText("\(hidden) more in flight", .warning)] : []
    if view.nodes.contains(where: { $0.timer != nil }) { key.append(StyledText("━━", .text) + StyledText(" election timer", .dim)) }
    canvas.writeLegend(key + [StyledText("▸ selected", .dim)], below: rect)
  }

  /// Draws the nodes and the messages in flight.
  ///
  /// - Returns: The number of in-flight messages that did not fit.
  func draw(in room: Rect, on canvas: inout Canvas) -> Int {
    guard let geometry = ClusterGeometry(view, in: room) else {
      drawList(in: room, on: &canvas)
      return view.messages.count { $0.status != .blocked }
    }
    var placer: LabelPlacer = LabelPlacer(room: room)
    for (side, strip) in zip(view.network.sides, geometry.sides) {
      canvas.buffer.write(caption(side, width: strip.width), row: 0, aligned: .center, in: strip)
      placer.reserve(strip.row(0))
      guard strip != geometry.sides.last else { continue }
      let wall: Rect = Rect(x: strip.maxX, y: room.y, width: 1, height: room.height)
      for row in 0..<wall.height { canvas.write(StyledText("┃", .linkCut, .bold), row: row, in: wall) }
    }
    for node in view.nodes {
      guard let box = geometry.boxes[node.id] else { continue }
      draw(node, in: box, on: &canvas)
      placer.reserve(box)
    }
    for cut in view.network.cuts.prefix(Self.singleLabelLimit) {
      let text: StyledText = canvas.glyphs.show(StyledText(" \(cut.text(in: view)) cut ", .linkCut, .reverse))
      guard let middle = geometry.point(from: cut.from, to: cut.to, fraction: 0.5),
        let place = placer.place(width: text.columns, near: middle, within: geometry.side(of: cut.from))
      else { continue }
      canvas.write(text, row: 0, in: place)
    }
    return drawMessages(geometry, &placer, in: room, on: &canvas)
  }

  private func caption(_ side: NetworkView.Side, width: Int) -> StyledText {
    let verdict: String = side.hasQuorum ? "quorum" : "no quorum"
    let running: Int = view.nodes.count { side.nodes.contains($0.id) && $0.isRunning }
    let long: String = "\(running) of \(view.nodes.count): \(verdict)"
    return StyledText(long.count <= width ? long : verdict, side.hasQuorum ? .reached : .linkCut, .bold)
  }

  private func draw(_ node: NodeView, in box: Rect, on canvas: inout Canvas) {
    let isLeader: Bool = node.role == .leader
    let style: Style = node.role == .follower ? Style(.dim) : node.role.style
    let edges: BorderGlyphs = isLeader ? canvas.glyphs.doubleBorder : canvas.glyphs.border
    canvas.buffer.frame(box, edges, style)
    canvas.hit(box, .node(node.id))

    let inside: Rect = box.inset()
    let top: Rect = box.row(0).columns(1, count: inside.width)
    var title: StyledText = StyledText(node.id == selectedNode ? canvas.glyphs.pointer : " ", .borderFocused, .bold)
    title.append(node.name, node.isRunning ? Style(isLeader ? .leader : .text, .bold) : style)
    let term: String = " term \(node.termText) "
    title.append(title.columns + term.count <= top.width ? term : " t\(node.termText) ", .dim)
    canvas.write(title, row: 0, in: top)

    let words: [String] =
      switch node.role {
      case .leader: ["LEADER"]
      case .staleLeader: ["STALE"]
      case .crashed: ["CRASHED"]
      case .preCandidate: ["pre-vote"]
      case .unreported: ["role unknown", "role ?"]
      case .nonMember: ["non-member", "removed"]
      default: [node.role.rawValue]
      }
    let word: String = (words.first { $0.count <= inside.width } ?? "").padded(toColumns: inside.width, .center)
    let wordStyle: Style = isLeader ? Style(.leader, [.bold, .reverse]) : node.role == .crashed ? Style(.fault, .bold) : node.role.style
    canvas.write(StyledText(word, wordStyle), row: 0, in: inside)
    if highlights.contains(.node(node.id)) { canvas.point(at: 1..<box.width - 1, in: box.row(1)) }
    if let timer = node.timerBar(width: inside.width, emptyRole: .dim) { canvas.write(timer, row: 2, column: 1, in: box) }
  }

  private func drawMessages(_ geometry: ClusterGeometry, _ placer: inout LabelPlacer, in room: Rect, on canvas: inout Canvas) -> Int {
    // Omit blocked messages, which would pile up during a partition. The messages pane still shows them.
    let messages: [MessageView] = view.messages.filter { $0.status != .blocked }
    let groups: [MessageGroup] =
      messages.count <= Self.singleLabelLimit
      ? messages.map(MessageGroup.init)
      : view.sequence.compactMap { $0.group }.flatMap { group in
        [MessageView.Status.inFlight, .held].compactMap { status in group.filter { $0.status == status } }
      }
    var hidden: Int = 0
    var moving: (text: StyledText, start: Point, message: MessageView)?
    for (position, group) in groups.enumerated() {
      guard position < Self.labelLimit || group.messages.contains(where: { $0.number == travel?.message }) else {
        hidden += group.messages.count
        continue
      }
      var text: StyledText = label(group, canvas.glyphs)
      let points: [Point] = group.messages.compactMap { geometry.point(from: $0.from, to: $0.to, fraction: 0.5) }
      let count: Int = max(points.count, 1)
      let middle: Point = Point(x: points.reduce(0) { $0 + $1.x } / count, y: points.reduce(0) { $0 + $1.y } / count)
      var place: Rect? = placer.place(width: text.columns, near: middle, within: geometry.side(of: group.hub))
      if place == nil {
        text = label(group, canvas.glyphs, isBrief: true)
        place = placer.place(width: text.columns, near: middle, within: geometry.side(of: group.hub))
      }
      if let message = group.messages.first(where: { $0.number == travel?.message }) {
        let start: Point = place.map { Point(x: $0.x + $0.width / 2, y: $0.y) } ?? middle
        moving = (label(MessageGroup(message), canvas.glyphs).restyled { Style($0.role, [.bold, .reverse]) }, start, message)
        if group.messages.count == 1 { continue }
      }
      guard let place else {
        hidden += group.messages.count
        continue
      }
      canvas.buffer.write(text, row: 0, in: place)
      canvas.hit(place, .message(group.messages[0].number))
    }
    if let moving, let travel, let end = geometry.point(from: moving.message.from, to: moving.message.to, fraction: 1) {
      let point: Point = moving.start.moved(to: end, by: travel.part)
      let column: Int = max(min(point.x - room.x - moving.text.columns / 2, room.width - moving.text.columns), 0)
      canvas.buffer.write(moving.text, row: point.y - room.y, column: column, in: room)
    }
    return hidden
  }

  private func label(_ group: MessageGroup, _ glyphs: GlyphSet, isBrief: Bool = false) -> StyledText {
    let status: MessageView.Status = group.messages[0].status
    let summary: String = isBrief ? group.content.verb : group.content.summary
    let text: String = "\(group.route(in: view)) \(summary)" + (status == .inFlight ? "" : " (\(status.word))")
    return glyphs.show(StyledText(text, status == .inFlight ? group.content.role : .messageLost))
  }

  /// Draws the nodes as a plain list. Used when the pane is too small to draw a box for each node or to show each side of a partition.
  private func drawList(in room: Rect, on canvas: inout Canvas) {
    let groups: [[NodeID]] = view.network.sides.isEmpty ? view.nodes.map { [$0.id] } : view.network.sides.map { $0.nodes }
    for (row, group) in groups.enumerated() {
      var line: StyledText = StyledText()
      if !view.network.sides.isEmpty { line = caption(view.network.sides[row], width: 0).padded(toColumns: 10) + StyledText("┃", .linkCut) }
      for node in view.nodes where group.contains(node.id) {
        line.append(" \(node.name)" + (node.role == .follower ? "" : " \(node.role.rawValue)"), node.role.style)
      }
      canvas.write(line, row: row, in: room)
    }
  }
}
