import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Draws the nodes as boxes, with the messages in flight as tokens on the links between them.
struct ClusterDrawing {
  let view: ClusterView
  var selectedNode: NodeID?
  /// The simulated time to draw, if it is later than the current event.
  var time: UInt64?
  var highlights: Set<Highlight> = []
  /// The run that the view shows, if it is simulated. The view alone does not say whether a node that is down is a voter.
  var run: Run?

  /// Draws the pane with its border and caption.
  ///
  /// - Parameter places: Where the tokens were in the last frame. On return, where they are now.
  func drawPane(title: String = "Cluster", in rect: Rect, places: inout TokenPlaces, on canvas: inout Canvas) {
    let wave = WaveCaption(view)
    Panel(StyledText(title + (wave.delay.map { ": delay \($0)" } ?? ""), .title, .bold))
      .draw(in: rect, glyphs: canvas.glyphs, on: &canvas.buffer)
    let (hidden, isStacked): (Int, Bool) = draw(in: rect.inset(), places: &places, on: &canvas)
    var key: [StyledText] = hidden > 0 ? [StyledText("\(hidden) more in flight", .warning)] : []
    if let caption = wave.text(width: rect.width - 5) {
      key.append(StyledText(caption, .text))
      if isStacked { key.append(StyledText("+1: one more follows", .dim)) }
    } else {
      if view.messages.contains(where: { $0.status == .blocked }) { key.append(StyledText("ø", .linkCut) + StyledText(" blocked", .dim)) }
      if view.messages.contains(where: { $0.isRoutine }) { key.append(StyledText("●", .message) + StyledText(" heartbeat", .dim)) }
      if view.nodes.contains(where: { $0.timer != nil }) { key.append(StyledText("━━", .text) + StyledText(" ticks to election", .dim)) }
      if selectedNode != nil { key.append(StyledText("▸ selected", .dim)) }
    }
    canvas.writeLegend(key, below: rect)
  }

  /// - Returns: The number of messages in flight that did not fit, and whether a token stands for several.
  private func draw(in room: Rect, places: inout TokenPlaces, on canvas: inout Canvas) -> (hidden: Int, isStacked: Bool) {
    guard let layout = ClusterLayout(view, at: time ?? view.time, in: room, after: places, glyphs: canvas.glyphs) else {
      drawList(in: room, on: &canvas)
      return (view.messages.count { $0.status != .blocked }, false)
    }
    let geometry = layout.geometry
    let tokens = layout.tokens
    places = tokens.places
    for dot in layout.trails { canvas.put(dot.symbol, dot.style, column: dot.point.x - room.x, in: room.row(dot.point.y - room.y)) }
    for (side, strip) in zip(view.network.sides, geometry.sides) {
      canvas.buffer.write(caption(side, width: strip.width), row: 0, aligned: .center, in: strip)
      guard strip != geometry.sides.last else { continue }
      let wall: Rect = Rect(x: strip.maxX, y: room.y, width: 1, height: room.height)
      for row in 0..<wall.height { canvas.write(StyledText("┃", .linkCut, .bold), row: row, in: wall) }
    }
    for node in view.nodes {
      if let box = geometry.boxes[node.id] { draw(node, in: box, on: &canvas) }
    }
    for cut in layout.cuts { canvas.buffer.write(cut.text, row: 0, in: cut.rect) }
    for item in tokens.items {
      if let symbol = item.symbol {
        let style = Style(.linkCut, item.token.message.isRoutine ? .bold : [.bold, .reverse])
        canvas.put(symbol, style, column: item.rect.width / 2, in: item.rect)
      } else {
        canvas.buffer.write(item.text, row: 0, in: item.rect)
      }
      canvas.hit(item.rect, .message(item.token.message.number))
    }
    return (tokens.hiddenCount, tokens.items.contains { $0.symbol == nil && $0.token.otherCount > 0 })
  }

  /// The nodes among which a quorum is counted. Empty if they are unknown, or if a joint configuration makes one count meaningless.
  private var voters: [NodeID] {
    if let members = run?.membership { return members.isJoint ? [] : members.voters }
    return view.membership == nil ? view.nodes.filter { $0.role != .nonMember && $0.role != .learner }.map { $0.id } : []
  }

  private func caption(_ side: NetworkView.Side, width: Int) -> StyledText {
    let verdict: String = side.hasQuorum ? "quorum" : "no quorum"
    let counted: [NodeID] = voters
    let running: Int = view.nodes.count { side.nodes.contains($0.id) && $0.isRunning && counted.contains($0.id) }
    let long: String = counted.isEmpty ? verdict : "\(running) of \(counted.count): \(verdict)"
    return StyledText(long.count <= width ? long : verdict, side.hasQuorum ? .reached : .linkCut, .bold)
  }

  private func draw(_ node: NodeView, in box: Rect, on canvas: inout Canvas) {
    let isLeader: Bool = node.role == .leader
    let style: Style = node.role == .follower ? Style(.dim) : node.role.style
    let edges: BorderGlyphs = isLeader || node.role == .staleLeader ? canvas.glyphs.doubleBorder : canvas.glyphs.border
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
      case .staleLeader: ["STALE LEADER", "STALE"]
      case .crashed: ["CRASHED"]
      case .preCandidate: ["pre-vote"]
      case .unreported: ["role unknown", "role ?"]
      case .nonMember: ["non-member", "outside"]
      default: [node.role.rawValue]
      }
    let word: String = (words.first { $0.count <= inside.width } ?? "").padded(toColumns: inside.width, .center)
    let wordStyle: Style = isLeader ? Style(.leader, [.bold, .reverse]) : node.role == .crashed ? Style(.fault, .bold) : node.role.style
    canvas.write(StyledText(word, wordStyle), row: 0, in: inside)
    if highlights.contains(.node(node.id)) { canvas.point(at: 1..<box.width - 1, in: box.row(1)) }
    if let timer = node.timerBar(width: inside.width, emptyRole: .dim) { canvas.write(timer, row: 2, column: 1, in: box) }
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

extension ClusterDrawing {
  init(_ context: RenderContext) {
    let ui = context.ui
    self.init(view: context.cluster, selectedNode: ui.selectedNode, time: ui.time, highlights: ui.highlights, run: context.source.run)
  }
}
