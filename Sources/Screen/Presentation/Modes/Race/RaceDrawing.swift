import ClusterView
import ClusterViewBuilder
import Pictures
import Races
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Draws one frame of race mode. The frame shows the fast-track and classic clusters in separate panes, and the result of each proposal.
struct RaceDrawing {
  var canvas: Canvas
  let mode: RaceMode
  /// Kept for the frame, because a race after a load has many.
  private let rows: [RaceRow]
  var paintsVectors: Bool = false
  /// Set on the web page's stage.
  private var stage: StageLook?
  private var stacksLanes: Bool = false
  private var glyphs: GlyphSet { canvas.glyphs }
  private var wording: RaceWording { RaceWording(mode: mode, rows: rows) }

  private static let sizeMin = Size(width: 40, height: 12)
  /// The least height that leaves room for a banner in presenter mode.
  private static let heightForBanner: Int = 19
  /// A lower stage has room only for the two clusters.
  private static let stageHeightForLogs: Int = 14
  /// The columns of the status line that the program's name and the gaps take.
  private static let statusMargin: Int = 25

  init(_ mode: RaceMode, on canvas: Canvas) {
    self.mode = mode
    rows = mode.sweeps == nil ? mode.race.rows : []
    self.canvas = canvas
    if mode.shownTime == nil { self.canvas.tokenPlaces.lanes = DrawnTokens().lanes }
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
      let room: Rect = free.takeBottom(min(lines.count, 2))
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
    stage = StageLook.playing(hasLeader: mode.race.fast.leaderID != nil)
    stacksLanes = layout.isNarrowPlayStage
    drawBars(in: layout[.results])
    draw(.clusters, in: layout[.cluster])
    if !stacksLanes && layout[.logs].height >= Self.stageHeightForLogs { draw(.logs, in: layout[.logs]) }
    canvas.showsKeyHints = true
    var card = PlayCard(lead: wording.headline.text, detail: wording.explanation)
    let network = mode.script.options.network == nil ? nil : wording.networkText
    card.buttons = PlayCard.raceButtons(network: network, isPlaying: mode.play.isPlaying)
    canvas.hosted.play = card
  }

  /// Draws the result bars, and above them as many views of the two clusters as fit, beginning with the one that the user chose.
  /// While the charts are open, draws the one that is shown instead.
  mutating func drawRace(in area: Rect) {
    if let sweeps = mode.sweeps { return RaceSweepDrawing(sweeps, glyphs: canvas.glyphs).draw(in: area, on: &canvas) }
    let run = mode.race.fast
    let hasCutLinks = !run.cluster.network.cutLinks.isEmpty
    let layout = RaceLayout(in: area, nodeCount: run.nodeIDs.count, hasCutLinks: hasCutLinks, choice: mode.viewChoice)
    drawBars(in: layout.bars)
    for (view, rect) in layout.views { draw(view, in: rect) }
  }

  private mutating func draw(_ view: RaceMode.View, in rect: Rect) {
    guard !rect.isEmpty else { return }
    let stacked = [rect.rows(0, count: rect.height / 2), rect.rows(rect.height / 2)]
    let halves: [Rect] = stacksLanes ? stacked : rect.splitColumns([.share(1), .share(1)], gap: 1)
    let last: RaceRow? = rows.last
    let fastTitle = mode.script.options.commitsDirectly ? "Fast + direct" : "Fast track"
    for (lane, (title, run)) in [(fastTitle, mode.race.fast), ("Classic Raft", mode.race.classic)].enumerated() {
      switch view {
      case .clusters:
        let history: MessageHistory = run.messageHistory(from: run.cursor - Self.rivalEventCount)
        let cluster = run.clusterView(indexes: 1...1, history: history, tallyCount: 0)
        let moment = PictureMoment(event: run.cursor, time: mode.shownTime ?? mode.race.time, isPlaying: mode.play.isPlaying)
        let drawing = ClusterDrawing(view: cluster, look: ClusterLook(selectedNode: markedNode, stage: stage), moment: moment)
        var lanePlaces = canvas.tokenPlaces.lanes[lane]
        if paintsVectors {
          canvas.place(drawing.scene(title: title, places: &lanePlaces), in: halves[lane])
        } else {
          canvas.paint { drawing.drawPane(title: title, in: halves[lane], places: &lanePlaces, on: &$0) }
        }
        canvas.tokenPlaces.lanes[lane] = lanePlaces
      case .messages: drawDiagram(title, run, from: lane == 0 ? last?.fast : last?.classic, in: halves[lane])
      case .logs: drawLogs(title, run, in: halves[lane])
      }
    }
  }

  /// Draws a cluster's messages since the last proposal.
  private mutating func drawDiagram(_ title: String, _ run: Run, from proposal: ProposalResult?, in place: Rect) {
    let room: Rect = Panel(title).draw(in: place, glyphs: glyphs, on: &canvas.buffer)
    let history: MessageHistory? = proposal.map { run.messageHistory(from: max($0.proposedByEvent, run.cursor - Self.eventCountMax)) }
    var view: ClusterView = run.clusterView(indexes: 1...1, history: history, tallyCount: 0)
    // Hide the messages that were delivered after the proposal committed, so that they don't scroll the proposal out of view.
    // Keep the one that told the proposer.
    if let end = view.sequence.lastIndex(where: { $0.note?.kind == .commit }),
      !view.sequence[end...].contains(where: { $0.note?.kind.isOpening == true })
    {
      let later = view.sequence[(end + 1)...].filter { row in
        row.isPending || row.group?.messages.contains { $0.endedIn == proposal?.answeredByEvent } == true
      }
      view.sequence = view.sequence[...end] + later
    }
    var drawing = SequenceDrawing(view: view, enlargeKey: canvas.keys.name(of: .enlarge), nameOfKind: MessageNames.etcd.name(of:))
    drawing.isTechnical = !mode.isPresented
    canvas.paint { drawing.draw(in: room, framedBy: place, on: &$0) }
  }

  /// A slide or an exported picture has no selection.
  private var markedNode: NodeID? { canvas.showsKeyHints ? mode.selectedNode : nil }

  /// The number of past events that are searched for the order of competing proposals, which decides their colours.
  private static let rivalEventCount: Int = 40
  /// The maximum number of events in a diagram.
  private static let eventCountMax: Int = 500

  private mutating func drawStatus(in rect: Rect) {
    var left = StyledText(" fastraft", .statusBarStrong, .bold)
    var right = StyledText()
    if let sweeps = mode.sweeps {
      left.append("   race   " + RaceSweepDrawing(sweeps, glyphs: glyphs).clusterText, .statusBar)
    } else {
      left.append("   race" + (overallResultFitsInStatus ? "   \(wording.overallResultText)" : ""), .statusBar)
      right.append(wording.stateText, .statusBar)
    }
    Bar(.statusBar, left: glyphs.show(left), right: right).draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
  }

  /// Whether the overall result fits in the status line. If not, it goes above the bars.
  private var overallResultFitsInStatus: Bool {
    wording.overallResultText.columns + wording.stateText.columns + Self.statusMargin <= canvas.buffer.size.width
  }

  private mutating func drawLogs(_ title: String, _ run: Run, in rect: Rect) {
    let view: ClusterView = run.clusterView(
      indexes: LogsPane().window(width: rect.width, lastIndex: run.indexLast),
      history: run.messageHistory(from: run.cursor - Self.rivalEventCount), tallyCount: 0)
    if paintsVectors {
      var scene = TableScene(nodes: view.nodes, stage: stage ?? .presenting)
      scene.title = stage == nil ? title : ""
      return canvas.place(scene.picture(ofLogsIn: view), in: rect)
    }
    let room: Rect = Panel(title, note: "term \(view.term)").draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
    var drawing = LogsDrawing(view: view, selectedNode: markedNode, scrollKeys: canvas.keys.rowKeysText)
    drawing.allowsTermColours = false
    canvas.paint { drawing.draw(in: room, on: &$0) }
  }

  private mutating func drawBars(in frame: Rect) {
    let width = frame.inset(columns: 2).width
    var opening: [StyledText] = []
    if rows.isEmpty && canvas.showsKeyHints {
      opening = glyphs.show(StyledText(wording.invitation(keys: canvas.keys))).wrapped(toColumns: width)
    } else if !overallResultFitsInStatus && rows.count > 1 {
      opening = glyphs.show(StyledText(wording.overallResultText, .title, .bold)).wrapped(toColumns: width)
    }
    let results = RaceResults(mode: mode, rows: rows, size: Size(width: width, height: frame.height - 2 - opening.count), glyphs: glyphs)
    var title = mode.unit == .time ? "Results in message delays, to scale in time" : "Results in message delays"
    if results.hidesDifference { title = "Results" }
    if results.pairs.count < rows.count { title += ": the last \(results.pairs.count) of \(rows.count)" }
    if results.hidesDifference { title += "; your run differed in an earlier one" }
    if paintsVectors { return canvas.place(results.scene(title: title, opening: opening), in: frame) }
    let room = Panel(title).draw(in: frame, glyphs: glyphs, on: &canvas.buffer)
    for (row, line) in (opening + results.lines).enumerated() { canvas.write(line, row: row, in: room) }
    let marks = rows.isEmpty ? [] : results.drawing.legend
    let traffic: (fast: RaceTraffic, classic: RaceTraffic) = mode.race.traffic
    let unit: String = "\(canvas.keys.name(of: .changeLook)) \(mode.unit == .time ? "for delays" : "for time")"
    var sent = "total sent: fast \(traffic.fast.text); classic \(traffic.classic.text)"
    if marks.reduce(sent.columns, { $0 + $1.columns + 2 }) > frame.width - PictureCanvas.legendMargin {
      sent = "messages: fast \(traffic.fast.messageCount), classic \(traffic.classic.messageCount)"
    }
    canvas.writeLegend(marks + (canvas.showsKeyHints ? [sent, unit] : [sent]).map { StyledText($0, .dim) }, below: frame)
  }
}
