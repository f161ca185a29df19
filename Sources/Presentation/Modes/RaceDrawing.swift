import ClusterView
import Raft
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

/// Draws one frame of race mode: the result of each proposal and a pane for each lane.
struct RaceDrawing {
  var canvas: Canvas
  let mode: RaceMode
  private var glyphs: GlyphSet { canvas.glyphs }

  init(_ mode: RaceMode, on canvas: Canvas) {
    self.mode = mode
    self.canvas = canvas
  }

  mutating func draw(in whole: Rect) {
    drawStatus(in: whole.row(0))
    guard whole.width >= 40, whole.height >= 12 else { return }
    drawRace(in: drawHeadline(in: whole.rows(1, count: whole.height - 3)))
    canvas.write(StyledText(" " + mode.notice, .prompt), row: whole.height - 2, in: whole)
  }

  /// Draws the bars and, if there is room, the logs and messages of both lanes.
  mutating func drawRace(in below: Rect) {
    let laneRows = mode.race.fast.settings.nodeCount
    // Show the logs, the messages or both, depending on the height left by the bars.
    let hasBoth = below.height >= 46
    let diagramRowsLeast = 2 * laneRows + 1
    let hasDiagrams = hasBoth || (below.height >= diagramRowsLeast + 12) != mode.isSwapped
    let logRows = below.height >= laneRows + 9 && (hasBoth || !hasDiagrams) ? laneRows + 3 : 0
    let diagramRows = hasDiagrams ? min(4 * laneRows, max(below.height - logRows - 12, diagramRowsLeast), max(below.height - 6, 0)) : 0
    drawBars(in: below.rows(0, count: below.height - logRows - diagramRows))
    drawLogs(in: below.rows(below.height - logRows - diagramRows, count: logRows))
    drawDiagrams(in: below.rows(below.height - diagramRows, count: diagramRows))
  }

  /// Draws the banner in presenter mode, and returns the area below it.
  private mutating func drawHeadline(in rect: Rect) -> Rect {
    guard mode.isPresented, rect.height >= 20 else { return rect }
    let banner: Banner = headline
    banner.draw(in: rect.rows(0, count: 3), on: &canvas)
    return rect.rows(4)
  }

  private var headline: Banner {
    guard let row = mode.race.rows.last else { return Banner(text: "Fast track or classic Raft?", role: .text) }
    if hasNews {
      let leaders: [NodeID] = [mode.race.fast.leaderID, mode.race.classic.leaderID].compactMap { $0 }
      if leaders.count < 2 { return Banner(text: "Waiting for an election", role: .candidate) }
      return Banner(
        text: leaders[0] == leaders[1] ? "\(nodeName(leaders[0])) is the new leader" : "Both lanes have a new leader", role: .leader)
    }
    if let waitText = row.waitText { return Banner(text: "No winner: \(waitText)", role: .candidate) }
    guard let lead = RaceLead.latest(mode.race.rows, unit: mode.unit) else {
      return Banner(text: "\(nodeName(row.request.client)) proposes \(row.tag)", role: .text)
    }
    guard let track = lead.track else { return Banner(text: "It is a tie", role: .text) }
    return Banner(text: "\(track == .fast ? "The fast track" : "Classic Raft") wins by \(lead.amount)", role: lead.role)
  }

  /// Whether the leader has crashed or changed since the last proposal committed.
  private var hasNews: Bool {
    guard let row = mode.race.rows.last, row.classic.isCommitted, let taken = row.fast.microseconds else { return false }
    let run = mode.race.fast
    let elected = run.milestones.last { $0.kind == .election }.flatMap {
      $0.event > row.fast.proposedByEvent ? run.record(of: $0.event) : nil
    }
    return run.leaderID == nil || elected?.time ?? 0 > row.proposedAt + taken
  }

  private mutating func drawLogs(in rect: Rect) {
    guard !rect.isEmpty else { return }
    let halves = rect.splitColumns([.share(1), .share(1)], gap: 1)
    drawLane("Fast track", mode.race.fast, in: halves[0])
    drawLane("Classic Raft", mode.race.classic, in: halves[1])
  }

  /// Draws both lanes' messages since the last proposal, side by side.
  private mutating func drawDiagrams(in rect: Rect) {
    guard !rect.isEmpty else { return }
    let last: RaceRow? = mode.race.rows.last
    let halves: [Rect] = rect.splitColumns([.share(1), .share(1)], gap: 1)
    for (title, run, proposal, place) in [
      ("Fast track", mode.race.fast, last?.fast.proposedByEvent, halves[0]),
      ("Classic Raft", mode.race.classic, last?.classic.proposedByEvent, halves[1]),
    ] {
      let room: Rect = Panel(title).draw(in: place, glyphs: glyphs, on: &canvas.buffer)
      let history: MessageHistory? = proposal.map { run.messageHistory(from: max($0, run.cursor - Self.eventCountMax)) }
      var view: ClusterView = run.clusterView(indexes: 1...1, history: history)
      // The race ends at the commit, so finished rows after it would only push the proposal out of view.
      if let end = view.sequence.lastIndex(where: { $0.note?.kind == .commit }),
        !view.sequence[end...].contains(where: { $0.note?.kind.isOpening == true })
      {
        view.sequence = view.sequence[...end] + view.sequence[(end + 1)...].filter(\.isPending)
      }
      SequenceDrawing(view: view).draw(in: room, framedBy: place, on: &canvas)
    }
  }

  /// The maximum number of events in a diagram.
  private static let eventCountMax: Int = 500

  private mutating func drawStatus(in rect: Rect) {
    var left = StyledText(" fastraft", .statusBarStrong, .bold)
    left.append("   race" + (hasStandingInStatus ? "   \(standingText)" : ""), .statusBar)
    let right = StyledText(stateText, .statusBar)
    Bar(.statusBar, left: glyphs.show(left), right: right).draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
  }

  /// The overall result, in the unit of the bars.
  private var standingText: String {
    let standing = mode.race.standing
    guard standing.proposalCount > 0 else { return standing.text }
    let counts = "committed: fast \(standing.fastCommitCount), classic \(standing.classicCommitCount) of \(standing.proposalCount)"
    guard let lead = RaceLead(mode.race.rows, unit: mode.unit) else { return counts }
    guard let track = lead.track else { return "\(counts)   overall, a tie" }
    return "\(counts)   overall, \(track == .fast ? "fast" : "classic") leads by \(lead.amount)"
  }

  private var stateText: String {
    "\(mode.lossPermille == 0 ? "" : "loss \(mode.lossPermille / 10) %   ")\(mode.play.isPlaying ? "playing \(mode.play.text)" : "paused")   \(mode.race.time / 1000) ms "
  }

  /// Whether the overall result fits in the status line. If not, it goes above the bars.
  private var hasStandingInStatus: Bool { standingText.columns + stateText.columns + 25 <= canvas.buffer.size.width }

  private mutating func drawLane(_ title: String, _ run: Run, in rect: Rect) {
    let view: ClusterView = run.clusterView(
      indexes: LogsPane().window(width: rect.width, lastIndex: run.indexLast), history: MessageHistory())
    let room: Rect = Panel(title, note: "term \(view.term)").draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
    LogsDrawing(view: view, selectedNode: mode.selectedNode).draw(in: room, on: &canvas)
  }

  private mutating func drawBars(in rect: Rect) {
    guard rect.height > 2 else { return }
    let unit = mode.unit == .time ? "time until the leader commits" : "message delays until the leader commits"
    let room = Panel("Proposals", note: "\(unit) (key \(canvas.keys.name(of: .changeLook)))").draw(
      in: rect, glyphs: glyphs, on: &canvas.buffer)
    var lines: [StyledText] = []
    if !hasStandingInStatus { lines += glyphs.show(StyledText(standingText, .title, .bold)).wrapped(toColumns: room.width) }
    if mode.race.rows.isEmpty {
      let (start, step) = (canvas.keys.name(of: .playPause), canvas.keys.name(of: .forward))
      lines.append(StyledText("\(start) or \(step) starts the race: \(nodeName(mode.selectedNode)) proposes a value in both lanes.", .text))
    } else {
      let traffic = mode.race.traffic
      lines.append(StyledText("fast: \(traffic.fast.text)   classic: \(traffic.classic.text)   including elections", .dim))
      let pairs = RaceBars(rows: mode.race.rows, unit: mode.unit, glyphs: glyphs).pairs(
        width: room.width, height: room.height - lines.count)
      lines += pairs.joined()
      if pairs.count < mode.race.rows.count {
        canvas.write(
          StyledText("Proposals: the last \(pairs.count) of \(mode.race.rows.count) ", .title, .bold), row: 0, column: 3, in: rect)
      }
    }
    for (row, line) in lines.prefix(room.height).enumerated() { canvas.write(line, row: row, in: room) }
  }
}
