import ClusterView
import ClusterViewBuilder
import Pictures
import Races
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Draws one frame of race mode. It shows the two clusters as boards on one axis, and the result of each proposal.
struct RaceDrawing {
  var canvas: Canvas
  let mode: RaceMode
  /// Kept for the frame, because a race after a load has many.
  private let rows: [RaceRow]
  var paintsVectors: Bool = false
  private var glyphs: GlyphSet { canvas.glyphs }
  private var wording: RaceWording { RaceWording(mode: mode, rows: rows) }

  private static let sizeMin = Size(width: 40, height: 12)
  /// The least height that leaves room for a banner in presenter mode.
  private static let heightForBanner: Int = 21
  /// The columns of the status line that the program's name and the gaps take.
  private static let statusMargin: Int = 25

  init(_ mode: RaceMode, on canvas: Canvas) {
    self.mode = mode
    rows = mode.sweeps == nil ? mode.race.rows : []
    self.canvas = canvas
  }

  mutating func draw(in whole: Rect) {
    drawStatus(in: whole.row(0))
    guard whole.size.holds(Self.sizeMin) else { return }
    var free: Rect = whole.rows(1, count: whole.height - 3)
    RaceOptionsLine(mode).draw(in: free.takeTop(1), on: &canvas)
    if mode.sweeps != nil { return drawRace(in: free) }
    let headline = wording.headline
    if mode.isPresented && free.height >= Self.heightForBanner {
      headline.draw(in: free.takeTop(3), on: &canvas)
    } else {
      let lead = StyledText(headline.text + (headline.text.last == "?" ? " " : ". "), headline.role, .bold)
      let lines: [StyledText] = glyphs.show(lead + StyledText(wording.explanation)).wrapped(toColumns: free.width - 2)
      let room: Rect = free.takeBottom(2)
      for (row, line) in lines.enumerated() { canvas.write(line, row: row, column: 1, in: room) }
    }
    drawRace(in: free)
    guard canvas.showsKeyHints else { return }
    let isEcho = mode.notice.kind == .command
    if !(mode.isPresented && isEcho) { canvas.write(StyledText(" " + mode.notice.text, .prompt), row: whole.height - 2, in: whole) }
  }

  /// Leaves the words and the buttons to the web page.
  mutating func draw(onStage layout: ScreenLayout) {
    if let sweeps = mode.sweeps {
      return RaceSweepDrawing(sweeps, glyphs: glyphs).draw(onStage: canvas.bounds.rows(0, count: layout.notice.y), on: &canvas)
    }
    canvas.showsKeyHints = false
    drawBars(in: layout[.results])
    drawBoards(in: layout[.cluster])
    canvas.showsKeyHints = true
    var card = PlayCard(lead: wording.headline.text, detail: wording.explanation)
    let network = mode.script.options.network == nil ? nil : wording.networkText
    card.buttons = PlayCard.raceButtons(network: network, isPlaying: mode.play.isPlaying)
    canvas.hosted.play = card
  }

  /// Draws the result bars, and above them the boards, the logs or both.
  /// While the charts are open, draws the one that is shown instead.
  mutating func drawRace(in area: Rect) {
    if let sweeps = mode.sweeps { return RaceSweepDrawing(sweeps, glyphs: canvas.glyphs).draw(in: area, on: &canvas) }
    let layout = RaceLayout(in: area, nodeCount: mode.race.fast.nodeIDs.count, proposalCount: rows.count, prefersLogs: mode.prefersLogs)
    drawBoards(in: layout.boards)
    drawLogs(in: layout.logs)
    drawBars(in: layout.bars)
  }

  private var lanes: [LanePictures] { LanePictures.lanes(of: mode, latest: rows.last) }

  private mutating func drawBoards(in rect: Rect) {
    guard !rect.isEmpty else { return }
    let boards = RaceBoards(lanes.map { $0.board }, selectedNode: markedNode, time: mode.play.isPlaying ? mode.shownTime : nil)
    canvas.paint { boards.draw(in: rect, on: &$0) }
  }

  private mutating func drawLogs(in rect: Rect) {
    guard !rect.isEmpty else { return }
    for (lane, half) in zip(lanes, rect.splitColumns([.share(1), .share(1)], gap: 1)) {
      var drawing = BoardDrawing(view: lane.logs(width: half.width), look: ClusterLook(selectedNode: markedNode), contents: .logs)
      drawing.contents.hasTallies = false
      drawing.contents.hasBadges = false
      canvas.divider([lane.title + StyledText(": logs")], in: half)
      canvas.paint { drawing.draw(in: half.rows(1), on: &$0) }
    }
  }

  /// A slide or an exported picture has no selection.
  private var markedNode: NodeID? { canvas.showsKeyHints ? mode.selectedNode : nil }

  private mutating func drawStatus(in rect: Rect) {
    var left = StyledText(" fastraft", .statusBarStrong, .bold)
    var right = StyledText()
    if let sweeps = mode.sweeps {
      left.append("   race   " + RaceSweepDrawing(sweeps, glyphs: glyphs).clusterText, .statusBar)
    } else {
      left.append("   race" + (overallResultFitsInStatus ? "   \(wording.overallResultText)" : ""), .statusBar)
      right.append(wording.stateText, .statusBar)
      if !overallResultFitsInStatus && rows.count > 1 { left = StyledText(wording.overallResultText, .statusBar) }
    }
    Bar(.statusBar, left: glyphs.show(left), right: right).draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
  }

  /// Whether the overall result fits in the status line. If not, it replaces the program's name there, and goes above the bars.
  private var overallResultFitsInStatus: Bool {
    wording.overallResultText.columns + wording.stateText.columns + Self.statusMargin <= canvas.buffer.size.width
  }

  private mutating func drawBars(in frame: Rect) {
    let room = frame.rows(1).inset(columns: 1, rows: 0)
    let width = room.width
    var opening: [StyledText] = []
    if rows.isEmpty && canvas.showsKeyHints {
      opening = glyphs.show(StyledText(wording.invitation(keys: canvas.keys))).wrapped(toColumns: width)
    } else if !overallResultFitsInStatus && rows.count > 1 {
      opening = glyphs.show(StyledText(wording.overallResultText, .title, .bold)).wrapped(toColumns: width)
    }
    let results = RaceResults(mode: mode, rows: rows, size: Size(width: width, height: room.height - opening.count), glyphs: glyphs)
    var title = mode.unit == .time ? "Results in message delays, to scale in time" : "Results in message delays"
    if results.hidesDifference || results.pairs.count < rows.count { title = "Results" }
    if results.pairs.count < rows.count { title += ": the last \(results.pairs.count) of \(rows.count)" }
    if results.hidesDifference { title += "; your run differed" + (results.hidesLatestDifference ? "" : " in an earlier one") }
    if paintsVectors { return canvas.place(results.scene(title: title, opening: opening), in: frame) }
    let lines = opening + results.lines
    let traffic = mode.race.traffic
    var notes = ["messages: fast \(traffic.fast.messageCount), classic \(traffic.classic.messageCount)"]
    if canvas.showsKeyHints { notes.append("\(canvas.keys.name(of: .changeLook)) \(mode.unit == .time ? "for delays" : "for time")") }
    let marks = rows.isEmpty ? [] : results.drawing.legend
    if lines.count < room.height {
      let sent = StyledText("total sent: fast \(traffic.fast.text); classic \(traffic.classic.text)", .dim)
      canvas.write(StyledText.joining(marks + [sent], within: width, glyphs), row: room.height - 1, in: room)
    }
    let dropsOpening = lines.count > room.height && !rows.isEmpty && !opening.isEmpty
    if dropsOpening && !results.hidesDifference { title = wording.overallResultText }
    canvas.divider([StyledText(title, .title, .bold)] + notes.map { StyledText($0, .dim) }, in: frame)
    let shown = dropsOpening ? results.lines : lines
    for (row, line) in shown.enumerated() { canvas.write(line, row: row, in: room) }
  }
}
