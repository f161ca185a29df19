import ClusterView
import Raft
import TerminalUI

/// Draws the board's panels: the nodes with their logs, the messages on each node's row, and the votes below them.
package struct BoardDrawing {
  private let view: ClusterView
  package var look: ClusterLook
  package var contents: BoardContents
  /// The simulated time while messages move. Nil for a still picture.
  package var time: UInt64?
  /// The event that is drawn.
  package var event: Int = 0
  /// The event from which the run has played to this one. Nil if it has not.
  package var playedFrom: Int?
  /// The news that the headline tells. The messages and tallies are chosen to explain it.
  package var subject: NewsItem?
  /// The figures that a lesson states under the board.
  package var readouts: [String] = []
  /// Set if the user has chosen how the kinds of messages are named.
  package var nameOfKind: ((MessageKind) -> String)?

  /// Keeps the nodes near their messages.
  private static let widthMaxWithoutLogs: Int = 80

  package init(view: ClusterView, look: ClusterLook = ClusterLook(selectedNode: nil), contents: BoardContents = BoardContents()) {
    self.view = look.visiblePart(of: view)
    self.look = look
    self.contents = contents
  }

  /// The height of a board that has its whole header and footer.
  ///
  /// - Parameter step: The distance from one node to the next.
  package static func height(nodeCount: Int, step: Int) -> Int {
    // A row for the panels' titles, and then one for a third tally.
    let extraRowCount = max(step - 2, 0)
    return NodeRows.fullHeaderHeight + max(nodeCount - 1, 0) * step + 1 + NodeRows.fullFooterHeight + extraRowCount
  }

  /// The least width at which the results fit beside the votes.
  package static let widthForResults: Int = BoardLayout.roomyWidth
  package static let stepForTiles: Int = NodeRows.stepForTiles

  /// The height of the two upper panels, with their titles, their legends and the gap below them.
  package static func upperHeight(nodeCount: Int, step: Int) -> Int {
    height(nodeCount: nodeCount, step: 2) + max(nodeCount - 1, 0) * (step - 2)
  }

  /// The corner that a board leaves free if its contents have ``BoardContents/resultRows``.
  package static func placeOfResults(rowCount: Int, in rect: Rect) -> Rect {
    rect.rows(rect.height - rowCount).columns(BoardLayout.leftWidth(of: rect.width) + 1)
  }

  /// More fans than a board of this width can draw, beside its nodes and logs.
  package static func fanCountMax(width: Int) -> Int { width / 2 / FanShape.bareWidth }

  /// The earliest time at which the board looks as it does at `time`, apart from its tokens.
  package static func phaseStart(of time: UInt64, afterEventAt start: UInt64) -> UInt64 { time <= start ? start : start + 1 }

  package func draw(in rect: Rect, on canvas: inout PictureCanvas) {
    guard !rect.isEmpty else { return }
    let lines = ReadoutLayout(readouts, in: rect, nodeCount: view.nodes.count, glyphs: canvas.glyphs)
    for (row, line) in lines.rows.enumerated() { canvas.buffer.write(line, row: row, aligned: .center, in: lines.area) }

    var board = self
    // The nodes are placed as if every page of the lesson had one row of readouts.
    board.contents.coveredRows += lines.area.height - (look.stage?.readoutRows ?? 0 > 0 ? 1 : 0)
    board.drawPicture(in: lines.picture, on: &canvas)
  }

  private func drawPicture(in rect: Rect, on canvas: inout PictureCanvas) {
    let hasTable = contents.hasLogs || contents.hasStores
    if contents.hasMessages && hasTable && rect.width < BoardLayout.fullWidthMin {
      drawStacked(in: rect, on: &canvas)
    } else {
      let isAlone = !hasTable && look.stage?.sharesWidth != true
      let size = Size(width: isAlone ? max(Self.widthMaxWithoutLogs, rect.width * 2 / 3) : rect.width, height: rect.height)
      drawRows(in: rect.centered(size), on: &canvas)
    }
  }

  /// Puts the logs below the messages, or draws them alone if both do not fit.
  private func drawStacked(in room: Rect, on canvas: inout PictureCanvas) {
    var free = room
    var lower = self
    lower.contents.coveredRows = 0
    lower.contents.hasMessages = false
    if room.height >= 2 * (view.nodes.count + 1) {
      var upper = self
      upper.contents.coveredRows = 0
      upper.contents.hasLogs = false
      upper.contents.hasTallies = false
      upper.contents.hasStores = false
      upper.look.stage?.sharesWidth = false
      let lowerHeight = min(room.height / 2, Self.height(nodeCount: view.nodes.count, step: 1))
      upper.drawRows(in: free.takeTop(room.height - lowerHeight), on: &canvas)
      lower.contents.hasBadges = false
    }
    lower.drawRows(in: free, on: &canvas)
  }

  private func drawRows(in room: Rect, on canvas: inout PictureCanvas) {
    let glyphs = canvas.glyphs
    let layout = BoardLayout(view, look, contents, in: room, isShaded: glyphs.isShaded)
    let length = (layout.logs?.entries ?? EntrySize(view, look, contents, boardWidth: room.width)).valueLength
    let values = BoardValues(view, length: length, glyphs: glyphs)
    let logs = layout.logs.map { LogsDrawing(view, look, layout.rows, $0, values) }
    let story = WaveStory(view, look, among: layout.rows.ids, about: subject)
    let counts = BoardTallies(view, look, contents, about: subject, request: story.request, values: values)
    func tallies(mayGrow: Bool) -> TalliesDrawing {
      let area = layout.tallies(for: counts, mayGrow: mayGrow)
      return TalliesDrawing(counts, view, valueLength: length, nameWidth: layout.nameWidth, in: area, isShaded: glyphs.isShaded)
    }
    var badges = NodeBadges(view: view, look: look, contents: contents, values: values, glyphs: glyphs)
    badges.countersWithRows = tallies(mayGrow: false).counters
    let nodes = NodeColumn(badges: badges, layout: layout)
    let partition = PartitionDrawing(view: view, layout: layout)
    let keepsVotesPanel = contents.hasTallies && look.traits.legend == .always
    let panels = PanelsDrawing(layout: layout, contents: contents, showsVotes: keepsVotesPanel || !counts.rows.isEmpty)

    panels.drawTitles(on: &canvas)
    var line = NoteLine(layout)
    line.add(situation(layout.rows) + partition.note)
    let waves = contents.hasMessages ? waves(of: story, layout, values, on: &canvas) : nil
    waves?.drawBackground(on: &canvas)
    partition.drawWalls(on: &canvas)
    if let waves { draw(waves, nodes, on: &canvas) }
    line.add(nodes.draw(on: &canvas))
    drawTables(logs, layout, on: &canvas)
    partition.drawCaptions(on: &canvas)

    let votes = tallies(mayGrow: line.isEmpty && canvas.isBlank(layout.lineUnderNodes))
    votes.draw(on: &canvas)
    votes.nameFinishingLine(in: layout.votesPanel.row(0), on: &canvas)
    let leftOut = look.traits.showsAsides ? LeftOut(waves?.leftOut ?? [], tallyCount: votes.leftOutCount).forms : []
    let ownPlace = layout.leftOut.flatMap { line.competes(with: $0) ? nil : $0 }
    line.draw(ownPlace == nil ? leftOut : [], on: &canvas)
    if let place = ownPlace { canvas.write(firstOf: leftOut.map { " " + $0 }, aligned: .right, in: place) }
    if let place = layout.legend(beside: votes) {
      BoardLegend(view, look, contents, logs: logs, waves: waves, glyphs: glyphs).draw(in: place, layout, on: &canvas)
    }
    panels.drawBackgrounds(votes: votes, band: waves?.band ?? [], on: &canvas)
  }

  private func drawTables(_ logs: LogsDrawing?, _ layout: BoardLayout, on canvas: inout PictureCanvas) {
    if let logs {
      logs.draw(top: layout.logsPanel.y, on: &canvas)
      // On a low board, the notes or the panel's title share this line.
      let isShared = layout.rows.indexLine == layout.logsPanel.y && !layout.waves.isEmpty
      let place = Rect(x: layout.nodes.x, y: layout.rows.indexLine, width: layout.nodes.width, height: 1)
      let titleEnd = (0..<place.width).last { !canvas.isBlank(place.columns($0, count: 1)) }.map { $0 + 2 } ?? 0
      let names = isShared ? ["index"] : ["log index", "index"]
      canvas.write(firstOf: names.map { StyledText($0, .dim) }, aligned: .right, in: place.columns(titleEnd))
    }
    guard contents.hasStores, let stores = view.stores else { return }
    let hiddenEvent = look.stage?.lastHiddenReadEvent ?? 0
    let table = StoresTable(stores, hidingAnswersUpTo: hiddenEvent, width: layout.stores.width, glyphs: canvas.glyphs)
    table.draw(layout.rows, in: layout.stores, on: &canvas)
  }

  private var usesPaperNames: Bool { look.traits.prefersPaperNames && view.fastTrack == .unsupported }

  private func situation(_ rows: NodeRows) -> [StyledText] {
    var notes: [StyledText] = []
    if rows.ids.count < view.nodes.count { notes.append(StyledText("\(rows.ids.count) of \(view.nodes.count) nodes", .warning)) }
    if let property = view.violatedProperty, look.traits.reportsViolations {
      notes.append(StyledText("VIOLATED: \(property)", .error, [.bold, .reverse]))
    }
    if let joint = view.jointText, contents.hasBadges { notes.append(StyledText(joint, .milestone)) }
    return notes
  }

  private func waves(of story: WaveStory, _ layout: BoardLayout, _ values: BoardValues, on canvas: inout PictureCanvas) -> WavesDrawing {
    // The paper's names are long, so a lesson's last fan may touch the edge.
    let margin = look.traits.fillsRoom && !layout.isRoomy ? 0 : 1
    var style = WaveStyle(
      glyphs: canvas.glyphs, values: values, width: layout.waves.width - margin, hasTwoLabelLines: layout.rows.header.height > 1)
    if layout.rows.step > 1 { style.nodesWithSpareLine = layout.rows.ids }
    style.downNodes = view.nodes.filter { !$0.isRunning }.map { $0.id }
    style.usesPaperNames = usesPaperNames
    style.committedValue = view.committedValue
    style.nameOfKind = nameOfKind
    style.nameOfNode = view.name
    style.hasTitles = layout.rows.header.height == NodeRows.fullHeaderHeight
    style.namesLiveRiders = look.putsLiveMessagesFirst
    let grown = playedFrom.flatMap { start in
      canvas.columns?.growing(with: story, look, style, in: layout.waves, events: min(start, event)...event)
    }
    func drawing(of slots: [WaveLayout.Slot]) -> WavesDrawing {
      WavesDrawing(slots, view, look, layout.rows, style, span: layout.waves.x..<layout.waves.maxX)
    }
    if let grown {
      let waves = drawing(of: grown.slots(of: story, style))
      canvas.columns = grown
      if !waves.hidesLiveMessages { return waves }
    }
    var waves = drawing(of: WaveLayout(story, style, from: layout.waves.x).slots)
    if waves.hidesLiveMessages { waves = drawing(of: WaveLayout(story.withoutHistory, style, from: layout.waves.x).slots) }
    canvas.columns = ShownColumns(waves.slots, in: layout.waves, event: event)
    return waves
  }

  private func draw(_ waves: WavesDrawing, _ nodes: NodeColumn, on canvas: inout PictureCanvas) {
    if waves.style.hasTitles { WaveTitles(slots: waves.slots).draw(in: waves.rows.header.row(0), on: &canvas) }
    let isMoving = look.isPlaying || time ?? 0 > view.time
    waves.draw(at: isMoving ? time : nil, on: &canvas)
    nodes.drawNames(on: &canvas)
  }
}
