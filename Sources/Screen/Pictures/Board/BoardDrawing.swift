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
    NodeRows.fullHeaderHeight + max(nodeCount - 1, 0) * step + 1 + NodeRows.fullFooterHeight
  }

  /// More fans than a board of this width can draw, beside its nodes and logs.
  package static func fanCountMax(width: Int) -> Int { width / 2 / WaveSelection.fanWidthMin }

  /// The earliest time at which the board looks as it does at `time`, apart from its tokens.
  package static func phaseStart(of time: UInt64, afterEventAt start: UInt64) -> UInt64 { time <= start ? start : start + 1 }

  package func draw(in rect: Rect, on canvas: inout PictureCanvas) {
    guard !rect.isEmpty else { return }
    // A long text takes the empty row first.
    let keepsRow = look.stage?.readoutRows ?? 0 > 0
    let yieldsRow = keepsRow && contents.coveredRows > 0
    let lines = ReadoutLayout(readouts, keepsRow: keepsRow && !yieldsRow, in: rect, nodeCount: view.nodes.count, glyphs: canvas.glyphs)
    for (row, line) in lines.rows.enumerated() { canvas.buffer.write(line, row: row, aligned: .center, in: lines.area) }

    var board = self
    board.contents.coveredRows += lines.extraCount - (yieldsRow ? 1 : 0)
    board.drawPicture(in: lines.picture, on: &canvas)
  }

  private func drawPicture(in rect: Rect, on canvas: inout PictureCanvas) {
    let hasTable = contents.hasLogs || contents.hasStores
    if contents.hasMessages && hasTable && rect.width < BoardLayout.fullWidthMin {
      drawStacked(in: rect, on: &canvas)
    } else if look.traits.fillsRoom && !hasTable && view.network.sides.isEmpty && view.waves.allSatisfy({ $0.fans.isEmpty }) {
      drawNodesAlone(in: rect, on: &canvas)
    } else {
      let isAlone = !hasTable && look.stage?.keepsSecondPlace != true
      let size = Size(width: isAlone ? Self.widthMaxWithoutLogs : rect.width, height: rect.height)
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
      upper.contents.hasStores = false
      upper.look.stage?.keepsSecondPlace = false
      let lowerHeight = min(room.height / 2, Self.height(nodeCount: view.nodes.count, step: 1))
      upper.drawRows(in: free.takeTop(room.height - lowerHeight), on: &canvas)
      lower.contents.hasBadges = false
    }
    lower.drawRows(in: free, on: &canvas)
  }

  /// Before the first message, a lesson has nothing to show but the nodes.
  private func drawNodesAlone(in room: Rect, on canvas: inout PictureCanvas) {
    let values = BoardValues(view, length: Self.largeNodeWidth, glyphs: canvas.glyphs)
    let badges = NodeBadges(view: view, look: look, contents: contents, values: values, glyphs: canvas.glyphs)
    let nodes = NodeColumn(badges: badges, layout: BoardLayout(view, look, contents, in: room))
    nodes.drawLarge(in: room.centered(Size(width: min(Self.largeNodeWidth, room.width / 3), height: room.height)), on: &canvas)
  }

  private func drawRows(in room: Rect, on canvas: inout PictureCanvas) {
    let layout = BoardLayout(view, look, contents, in: room)
    let length = (layout.logs?.entries ?? EntrySize(view, look, contents, boardWidth: room.width)).valueLength
    let values = BoardValues(view, length: length, glyphs: canvas.glyphs)
    let logs = layout.logs.map { LogsDrawing(view, look, layout.rows, $0, values) }
    let counters = (subject?.nodes ?? []) + [look.selectedNode].compactMap { $0 }
    let tallies = logs.map { TalliesDrawing($0, layout, preferring: contents.hasTallies && view.nodes.count > 1 ? counters : nil) }
    var badges = NodeBadges(view: view, look: look, contents: contents, values: values, glyphs: canvas.glyphs)
    badges.counts = tallies?.undrawnCounts ?? [:]
    let nodes = NodeColumn(badges: badges, layout: layout)
    let partition = PartitionDrawing(view: view, layout: layout)

    var line = NoteLine(layout, sharesHeader: tallies?.isInHeader == true)
    line.add(situation(layout.rows) + partition.note)
    let waves = contents.hasMessages ? waves(layout, values, canvas.glyphs) : nil
    waves?.drawing.drawBackground(on: &canvas)
    partition.drawWalls(on: &canvas)
    if let waves { draw(waves, nodes, on: &canvas) }
    line.add(nodes.draw(on: &canvas))
    logs?.draw(on: &canvas)
    if logs != nil {
      canvas.write(firstOf: [StyledText("log index", .dim)], aligned: .right, in: layout.nodes.row(layout.rows.header.height - 1))
    }
    if contents.hasStores, let stores = view.stores {
      let table = StoresTable(
        stores, hidingAnswersUpTo: look.stage?.lastHiddenReadEvent ?? 0, width: layout.stores.width, glyphs: canvas.glyphs)
      table.draw(layout.rows, in: layout.stores, on: &canvas)
    }
    partition.drawCaptions(on: &canvas)
    let legend = BoardLegend(view, look, contents, logs: logs, hasLateMarks: tallies?.hasLateMarks == true, glyphs: canvas.glyphs)
    let legendEnd = legend.draw(layout, on: &canvas)
    tallies?.draw(after: legendEnd, on: &canvas)
    line.draw(UndrawnMessages(waves?.drawing.leftOut ?? [], in: view), on: &canvas)
  }

  private func situation(_ rows: NodeRows) -> [StyledText] {
    var notes: [StyledText] = []
    if rows.ids.count < view.nodes.count { notes.append(StyledText("\(rows.ids.count) of \(view.nodes.count) nodes", .warning)) }
    if let property = view.violatedProperty, look.traits.reportsViolations {
      notes.append(StyledText("VIOLATED: \(property)", .error, [.bold, .reverse]))
    }
    if let joint = view.jointText, contents.hasBadges { notes.append(StyledText(joint, .milestone)) }
    return notes
  }

  private func waves(_ layout: BoardLayout, _ values: BoardValues, _ glyphs: GlyphSet) -> BoardWaves {
    // The paper's names are long, so a lesson's last fan may touch the nodes.
    let margin = look.traits.fillsRoom && !layout.rows.needsLetters ? 0 : 1
    var style = WaveStyle(
      glyphs: glyphs, values: values, width: layout.waves.width - margin, hasTwoLabelLines: layout.rows.header.height > 1)
    if layout.rows.step > 1 { style.nodesWithSpareLine = layout.rows.ids.dropLast(layout.rows.hasFullFooter ? 0 : 1) }
    style.usesPaperNames = look.traits.prefersPaperNames && view.fastTrack == .unsupported
    style.nameOfKind = nameOfKind
    style.hasTitles = layout.rows.header.height == NodeRows.fullHeaderHeight
    return BoardWaves(view, look, layout, style, subject: subject)
  }

  private func draw(_ waves: BoardWaves, _ nodes: NodeColumn, on canvas: inout PictureCanvas) {
    let isMoving = look.isPlaying || time ?? 0 > view.time
    waves.draw(at: isMoving ? time : nil, on: &canvas)
    nodes.drawNames(on: &canvas)
  }
}
