import ClusterView
import Raft
import TerminalUI

/// Draws the board. Each node is a row: the messages that it sent and received, the node as it is
/// now, and its log.
package struct BoardDrawing {
  private let view: ClusterView
  package var look: ClusterLook
  package var contents: BoardContents
  /// The simulated time while messages move. Nil for a still picture.
  package var time: UInt64?
  /// The news that the headline tells. Its messages get their room first.
  package var subject: NewsItem?
  /// The figures that a lesson states under the board.
  package var readouts: [String] = []
  /// Set if the user has chosen how the kinds of messages are named.
  package var nameOfKind: ((MessageKind) -> String)?

  /// How long an entry lights up after it was written, in simulated time.
  private static let flashMicroseconds: UInt64 = 2_000
  private static let largeNodeWidth: Int = 28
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
    let footerHeight = min(step + 1, BoardLayout.roomyFooterHeight)
    return NodeRows.fullHeaderHeight + max(nodeCount - 1, 0) * step + 1 + footerHeight
  }

  /// More fans than a board of this width can draw, beside its nodes and logs.
  package static func fanCountMax(width: Int) -> Int { width * 3 / 4 / WaveSelection.fanWidthMin }

  /// The earliest time at which the board looks as it does at `time`, apart from its tokens.
  package static func phaseStart(of time: UInt64, afterEventAt start: UInt64, isPlaying: Bool) -> UInt64 {
    if time <= start { return start }
    let isAfterFlash = isPlaying && time > start + flashMicroseconds
    return start + 1 + (isAfterFlash ? flashMicroseconds : 0)
  }

  package func draw(in rect: Rect, on canvas: inout PictureCanvas) {
    guard !rect.isEmpty else { return }
    let blanks = [String](repeating: "", count: max((look.stage?.readoutRows ?? 0) - readouts.count, 0))
    let lines = ReadoutLayout(readouts + blanks, in: rect, nodeCount: view.nodes.count, glyphs: canvas.glyphs)
    for (row, line) in lines.rows.enumerated() { canvas.buffer.write(line, row: row, aligned: .center, in: lines.area) }

    let hasTable = contents.hasLogs || contents.hasStores
    if contents.hasMessages && hasTable && rect.width < BoardLayout.fullWidthMin {
      drawStacked(in: lines.picture, notes: lines.overflow, on: &canvas)
    } else if look.isOnStage && !hasTable && view.waves.allSatisfy({ $0.fans.isEmpty }) {
      drawNodesAlone(in: lines.picture, notes: lines.overflow, on: &canvas)
    } else {
      let isAlone = !hasTable && look.stage?.keepsSecondPlace != true
      let size = Size(width: isAlone ? Self.widthMaxWithoutLogs : rect.width, height: lines.picture.height)
      drawRows(in: lines.picture.centered(size), notes: lines.overflow, on: &canvas)
    }
  }

  /// Puts the logs below the messages, or draws them alone if both do not fit.
  private func drawStacked(in room: Rect, notes: [StyledText], on canvas: inout PictureCanvas) {
    var free = room
    var lower = self
    lower.contents.hasMessages = false
    if room.height >= 2 * (view.nodes.count + 1) {
      var upper = self
      upper.contents.hasLogs = false
      upper.contents.hasStores = false
      upper.look.stage?.keepsSecondPlace = false
      let lowerHeight = min(room.height / 2, Self.height(nodeCount: view.nodes.count, step: 1))
      upper.drawRows(in: free.takeTop(room.height - lowerHeight), notes: [], on: &canvas)
      lower.contents.hasBadges = false
    }
    lower.drawRows(in: free, notes: notes, on: &canvas)
  }

  /// Before the first message, a lesson has nothing to show but the nodes.
  private func drawNodesAlone(in room: Rect, notes: [StyledText], on canvas: inout PictureCanvas) {
    let source = NodeBadges(view: view, look: look, contents: contents, glyphs: canvas.glyphs)
    let rows = NodeRows(view, in: room, footerMin: 1, selected: look.selectedNode)
    let nodes = NodeColumn(source, rows, isShort: false)
    let overflow = nodes.drawLarge(
      in: room.centered(Size(width: min(Self.largeNodeWidth, room.width / 3), height: room.height)), on: &canvas)
    let legend = BoardLegend(view: view, look: look, glyphs: canvas.glyphs)
    var flow = TextFlow(lines: [rows.footer.row(rows.footer.height - 1).columns(1)])
    flow.write(notes + legend.situation(rows) + overflow + (nodes.hasTimers ? legend.timerKeys : []), on: &canvas)
  }

  private func drawRows(in room: Rect, notes: [StyledText], on canvas: inout PictureCanvas) {
    let source = NodeBadges(view: view, look: look, contents: contents, glyphs: canvas.glyphs)
    let layout = BoardLayout(source, in: room)
    let rows = layout.rows
    let legend = BoardLegend(view: view, look: look, glyphs: canvas.glyphs)
    var header = TextFlow(lines: [])
    let messages = contents.hasMessages ? drawMessages(layout, legend, freeHeader: &header, on: &canvas) : (notes: [], keys: [])
    drawWalls(rows, over: layout.nodesArea.x..<room.maxX, on: &canvas)
    let overflow = layout.nodes.draw(x: layout.nodesArea.x, badgeEnd: layout.end, on: &canvas)
    drawTables(layout, on: &canvas)

    // A beginner would take a legend above the logs for their headings.
    if look.isOnStage { header.lines = [layout.lineUnderLogs] }
    var footer = TextFlow(lines: layout.noteLines)
    footer.writeWrapping(notes + (contents.hasBadges ? legend.situation(rows) : []), on: &canvas)
    footer.write(overflow, on: &canvas)
    footer.writeApart(messages.notes, on: &canvas)
    let unplacedKeys = footer.write(messages.keys, on: &canvas)
    if !look.isOnStage { header.write(unplacedKeys, on: &canvas) }
    let tableKeys = header.write(legend.keys(for: layout.logs?.columns ?? []) + (layout.stores?.notes ?? []), on: &canvas)
    let ballots = (look.isOnStage ? [] : view.nodes.flatMap(source.tallies)).map { TallyMeter(tally: $0, glyphs: canvas.glyphs) }
    let tallyKeys = legend.keys(for: ballots + (layout.logs?.shownMeters ?? []))
    footer.write(tableKeys + tallyKeys, on: &canvas)
    if layout.nodes.hasTimers { footer.write(legend.timerKeys, on: &canvas) }
  }

  /// Returns the notes on what is not drawn, and the legend of what is.
  ///
  /// - Parameter freeHeader: Gets the room that the waves' titles leave.
  private func drawMessages(
    _ layout: BoardLayout, _ legend: BoardLegend, freeHeader: inout TextFlow, on canvas: inout PictureCanvas
  ) -> (notes: [StyledText], keys: [StyledText]) {
    let rows = layout.rows
    let area = layout.wavesArea
    let style = WaveStyle(
      glyphs: canvas.glyphs, width: area.width - 1, hasTwoLabelLines: rows.header.height > 1, hasSpareLines: rows.step > 1,
      usesPaperNames: look.isOnStage && view.fastTrack == .unsupported, nameOfKind: nameOfKind)
    let waves = look.waves(of: view, among: rows.ids)
    let topics = look.topics(among: waves)
    let toldEvent = subject?.kind == .quiet ? nil : subject?.event
    let selection = WaveSelection(waves, style, isPlaying: look.isPlaying) { message in
      let isChosen = message.number == look.selectedMessage || look.pointsAt(message)
      let isLostHeartbeat = message.isRoutine && message.status == .lost
      let isTold = toldEvent != nil && message.endedIn == toldEvent && !isLostHeartbeat
      return isChosen || isTold || topics.contains(message.number)
    }
    var drawing = WavesDrawing(view, look, rows, style, span: area.x..<area.maxX)
    drawing.place(selection.columns, from: area.x)
    let isMoving = look.isPlaying || time ?? 0 > view.time
    drawing.draw(at: isMoving ? time : nil, firstBrightWave: selection.exchangeStart, on: &canvas)
    layout.nodes.drawNames(x: rows.header.x + 1, on: &canvas)
    if rows.header.height == NodeRows.fullHeaderHeight {
      let row = rows.header.row(0)
      let end = WaveTitles(drawing, waves: waves, subject: subject).draw(in: row, on: &canvas)
      freeHeader.lines = [row.columns(max(end + FanShape.labelGap, layout.nodesArea.x + 1) - row.x)]
    }
    let leftOut = drawing.leftOut
    drawNodesHeader(leftOut: leftOut, in: layout.nodesArea.intersection(rows.header).columns(1), on: &canvas)
    let undrawn = UndrawnMessages(leftOut, beside: selection.columns, in: view)
    var notes = undrawn.inFlightTexts(width: layout.noteLines.map { $0.width }.min() ?? 0)
    // A lesson's text says what has happened, and a trace may not know what is in flight.
    if !look.isOnStage && !look.isPlaying {
      let isQuiet = view.isComplete && !view.messages.contains { $0.status == .inFlight }
      notes += isQuiet ? [StyledText("nothing in flight")] : undrawn.causeTexts
      notes += (layout.logs?.shownMeters ?? []).compactMap { $0.tally.reasons.first }.map { StyledText($0, .dim) }
    }
    return (notes, legend.keys(for: drawing.fans, spellsBlocked: style.usesPaperNames))
  }

  private func drawNodesHeader(leftOut: [MessageView], in place: Rect, on canvas: inout PictureCanvas) {
    canvas.write(StyledText("now", .dim), row: place.height - 1, in: place)
    guard !leftOut.isEmpty else { return }
    let count = "\(leftOut.count) more"
    let blockedCount = leftOut.count { $0.status == .blocked }
    var long = count
    if leftOut.allSatisfy({ $0.status == .inFlight }) {
      long += " in flight"
    } else if blockedCount > 0 {
      long += blockedCount == leftOut.count ? " blocked" : " (\(blockedCount) ø)"
    }
    // The stores have their title on this line.
    let room = contents.hasStores ? place.width : place.width + 1
    let fitsLong = place.height > 1 && long.count <= room
    canvas.write(StyledText(fitsLong ? long : count, .dim), at: Point(x: place.x, y: max(place.maxY - 2, place.y)))
  }

  private func drawWalls(_ rows: NodeRows, over columns: Range<Int>, on canvas: inout PictureCanvas) {
    for y in rows.walls { canvas.rule("╍", Style(.linkCut), over: columns, y: y) }
    guard let enclosed = rows.enclosedLines else { return }
    for y in enclosed { canvas.write(StyledText("┃", .linkCut), at: Point(x: columns.upperBound - 1, y: y)) }
  }

  private func drawTables(_ layout: BoardLayout, on canvas: inout PictureCanvas) {
    let rows = layout.rows
    let titleRow = rows.header.row(rows.header.height - 1)
    if let logs = layout.logs {
      let age = time.map { $0 - min($0, view.time) } ?? 0
      let isFlashing = look.isPlaying && (1...Self.flashMicroseconds).contains(age)
      logs.draw(rows, in: layout.logsArea, tallyArea: layout.tallyArea, isFlashing: isFlashing, on: &canvas)
      let title = StyledText(logs.columns.isEmpty ? "empty logs" : "index", .dim)
      let place = logs.columns.isEmpty ? layout.logsArea : layout.nodesArea
      canvas.buffer.write(title, row: 0, aligned: logs.columns.isEmpty ? .left : .right, in: place.intersection(titleRow))
    }
    layout.stores?.draw(rows, in: layout.storesArea, on: &canvas)
  }
}
