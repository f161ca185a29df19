import ClusterView
import Raft
import TerminalUI

/// Draws the lanes of a race as boards on one axis, so that a commit that takes one message delay
/// less stands one column further left.
package struct RaceBoards {
  package struct Lane {
    let title: StyledText
    /// The ways to sum up the lane, longest first.
    let summaries: [String]
    /// Its waves begin with the proposal.
    let view: ClusterView

    package init(title: StyledText, summaries: [String], view: ClusterView) {
      self.title = title
      self.summaries = summaries
      self.view = view
    }
  }

  private let lanes: [Lane]
  private let look: ClusterLook
  private let time: UInt64?
  /// The node of the latest request, if there are so many requests that only that one is drawn.
  package var soleProposer: NodeID?

  private static let labelWidth: Int = " S1 LEADER ".count
  private static let nameWidth: Int = " S1 ".count
  private static let emptyWaveWidth: Int = 8
  private static let widthForLongValues: Int = 110
  private static let longValueLength: Int = 12

  /// - Parameter time: The simulated time while messages move.
  package init(_ lanes: [Lane], selectedNode: NodeID?, time: UInt64?) {
    self.lanes = lanes
    look = ClusterLook(selectedNode: selectedNode)
    self.time = time
  }

  /// The height of the axis and two lanes, each with a title and labels of `step` lines.
  package static func height(nodeCount: Int, step: Int) -> Int { 1 + 2 * (2 + step + (nodeCount - 1) * step) }

  package func draw(in rect: Rect, on canvas: inout PictureCanvas) {
    var free = rect
    let axis = free.takeTop(1)
    let areas = lanes.map { _ in free.takeTop((rect.height - 1) / lanes.count) }
    let views = zip(lanes, areas).map { $0.view.keepingMainNodes(count: max($1.height - 2, 1)) }
    let rows = zip(views, areas).map { NodeRows($0, in: $1.rows(1), headerMax: 2, footerMin: 0, selected: nil) }
    let nodesWidth = rect.width < BoardLayout.fullWidthMin ? Self.nameWidth : Self.labelWidth
    let area = rect.columns(nodesWidth + 1)
    var drawings: [WavesDrawing] = []
    for (view, lane) in zip(views, rows) {
      let values = BoardValues(
        view, length: rect.width < Self.widthForLongValues ? BoardValues.lengthMin : Self.longValueLength, glyphs: canvas.glyphs)
      var style = WaveStyle(glyphs: canvas.glyphs, values: values, width: area.width, hasTwoLabelLines: lane.header.height > 1)
      if lane.step > 1 { style.nodesWithSpareLine = lane.ids.dropLast() }
      drawings.append(WavesDrawing(view, look, lane, style, span: area.x - 1..<area.maxX))
    }
    let waves = drawings.map { RaceWaves($0.view, among: $0.rows.ids, isBusy: soleProposer != nil, $0.style) }
    var x = area.x
    for (position, width) in Self.slots(of: waves, width: area.width + 1) {
      for lane in lanes.indices { drawings[lane].place(waves[lane].columns(at: position), from: x) }
      // After a timer, the lanes may be at different delays.
      let numbers = Set(waves.compactMap { $0.number(at: position) })
      if let number = numbers.first, numbers.count == 1 {
        canvas.rule("─", Style(.border), over: x..<x + width - 1, y: axis.y)
        canvas.write(StyledText("delay \(number) ", .dim), at: Point(x: x, y: axis.y))
      }
      x += width
    }
    for (position, drawing) in drawings.enumerated() {
      drawTitle(of: lanes[position], drawing, in: areas[position].row(0), on: &canvas)
      drawNodes(of: drawing, in: areas[position].columns(0, count: nodesWidth), on: &canvas)
      drawing.drawBackground(on: &canvas)
      drawing.draw(at: time, on: &canvas)
      if drawing.placed.isEmpty && waves[position].count > 0 {
        canvas.write(StyledText("← its messages are further left", .dim), row: 0, in: area.intersection(drawing.rows.header))
      }
    }
  }

  /// The latest waves that fit, each as wide as it is in any lane.
  private static func slots(of lanes: [RaceWaves], width: Int) -> [(position: Int, width: Int)] {
    let count = lanes.reduce(0) { max($0, $1.count) }
    var slots = (0..<count).map { position in
      (position: position, width: lanes.reduce(emptyWaveWidth) { max($0, $1.width(at: position)) })
    }
    let commits = lanes.compactMap { $0.commitPosition }
    while slots.count > 1 && slots.reduce(0, { $0 + $1.width }) > width {
      // The commits are what the race is about, so the answers give way to them.
      let startsWithCommit = commits.contains(slots[0].position)
      let endsAfterCommits = commits.count == lanes.count && commits.allSatisfy { $0 < slots[slots.count - 1].position }
      if startsWithCommit && endsAfterCommits { slots.removeLast() } else { slots.removeFirst() }
    }
    return slots
  }

  private func drawTitle(of lane: Lane, _ drawing: WavesDrawing, in row: Rect, on canvas: inout PictureCanvas) {
    guard !row.isEmpty else { return }
    canvas.rule("─", Style(.border), over: row.x..<row.maxX, y: row.y)
    var title = " " + lane.title + " "
    let folded = lane.view.nodes.map { $0.id }.filter { !drawing.rows.ids.contains($0) }
    if !folded.isEmpty { title.append("(\(lane.view.list(folded)) not shown) ", .dim) }
    for side in lane.view.network.sides where !side.hasQuorum {
      title.append("\(lane.view.list(side.nodes)): no quorum ", .linkCut)
    }
    canvas.write(title, row: 0, column: 1, in: row)
    let room = row.inset(columns: 1, rows: 0).columns(title.columns + 1)
    guard let summary = lane.summaries.first(where: { $0.columns + 2 <= room.width }) else { return }
    canvas.buffer.write(canvas.glyphs.show(StyledText(" \(summary) ")), row: 0, aligned: .right, in: room)
  }

  private func drawNodes(of drawing: WavesDrawing, in area: Rect, on canvas: inout PictureCanvas) {
    for (node, y) in zip(drawing.view.nodes, drawing.rows.lines) {
      let row = area.row(y - area.y)
      let hasClient = soleProposer.map { $0 == node.id } ?? (node.client != nil)
      let followerWords = hasClient ? ["client"] : []
      let words = node.role == .follower ? followerWords : node.role.words
      let word = words.first { Self.nameWidth + $0.count < row.width } ?? ""
      let pointer = node.id == look.selectedNode ? canvas.glyphs.pointer : " "
      canvas.buffer.write("\(pointer)\(node.name) \(word)".padded(toColumns: row.width), node.role.labelStyle, row: 0, in: row)
      if drawing.rows.needsLetters {
        canvas.put(drawing.view.sideLetter(of: node.id), Style(.linkCut, .bold), column: row.width - 1, in: row)
      }
      canvas.hit(row, .node(node.id))
    }
  }
}

extension ClusterView {
  /// Leaves out plain followers, the last ones first, until only `count` nodes remain.
  fileprivate func keepingMainNodes(count: Int) -> ClusterView {
    var view = self
    while view.nodes.count > count {
      let plain = view.nodes.lastIndex { $0.role == .follower && $0.client == nil }
      view.nodes.remove(at: plain ?? view.nodes.count - 1)
    }
    return view
  }
}
