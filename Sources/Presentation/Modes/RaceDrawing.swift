import ClusterView
import Raft
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

/// One frame of race mode: a lane for each track, and under them who is ahead, proposal by proposal.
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

  /// The bars, and below them the logs and the messages of both lanes, as far as there is room.
  mutating func drawRace(in below: Rect) {
    let laneRows = mode.race.fast.settings.nodeCount
    // The logs of both lanes, their messages, or both: what there is height for beside the bars.
    let hasBoth = below.height >= 46
    let diagramRowsLeast = 2 * laneRows + 1
    let hasDiagrams = hasBoth || (below.height >= diagramRowsLeast + 12) != mode.isSwapped
    let logRows = below.height >= laneRows + 9 && (hasBoth || !hasDiagrams) ? laneRows + 3 : 0
    let diagramRows = hasDiagrams ? min(4 * laneRows, max(below.height - logRows - 12, diagramRowsLeast), max(below.height - 6, 0)) : 0
    drawBars(in: below.rows(0, count: below.height - logRows - diagramRows))
    drawLogs(in: below.rows(below.height - logRows - diagramRows, count: logRows))
    drawDiagrams(in: below.rows(below.height - diagramRows, count: diagramRows))
  }

  /// Before an audience, what has just happened, in large letters.
  ///
  /// - Returns: the room below.
  private mutating func drawHeadline(in rect: Rect) -> Rect {
    guard mode.isPresented, rect.height >= 20 else { return rect }
    headline.draw(
      in: rect.rows(0, count: 3).columns(1, count: rect.width - 2), glyphs: glyphs, on: &canvas.buffer)
    return rect.rows(4)
  }

  private var headline: BlockLetters {
    guard let row = mode.race.rows.last else { return BlockLetters("fast or classic", Style(.text, .bold)) }
    if hasNews {
      let leaders = [mode.race.fast.leaderID, mode.race.classic.leaderID].compactMap { $0 }
      let text =
        leaders.isEmpty
        ? "no leader" : leaders.count == 1 ? "an election" : leaders[0] == leaders[1] ? "\(nodeName(leaders[0])) leads" : "new leaders"
      return BlockLetters(text, Style(leaders.count == 2 ? .leader : .candidate, .bold))
    }
    guard let lead = RaceLead.latest(mode.race.rows, unit: mode.unit) else {
      return BlockLetters("\(row.tag.prefix(6)) proposed", Style(.text, .bold))
    }
    return BlockLetters(lead.text, lead.style)
  }

  /// Whether the leader has gone or changed since the last proposal was committed: then that is what there is to see.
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

  /// The messages of both lanes since the last proposal or election, beside each other: what stands in the same column happened equally long after it.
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
      SequenceDrawing(view: run.clusterView(indexes: 1...1, history: history)).draw(in: room, framedBy: place, on: &canvas)
    }
  }

  /// How far back the last proposal is looked for.
  private static let eventCountMax: Int = 500

  private mutating func drawStatus(in rect: Rect) {
    var left = StyledText(" fastraft", .statusBarStrong, .bold)
    left.append("   race" + (hasStandingInStatus ? "   \(standingText)" : ""), .statusBar)
    let right = StyledText(stateText, .statusBar)
    Bar(.statusBar, left: glyphs.show(left), right: right).draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
  }

  /// Who is ahead in all, in what the bars count.
  private var standingText: String {
    let standing = mode.race.standing
    guard standing.proposalCount > 0 else { return standing.text }
    let counts = "committed: fast \(standing.fastCommitCount), classic \(standing.classicCommitCount) of \(standing.proposalCount)"
    guard let lead = RaceLead(mode.race.rows, unit: mode.unit), let track = lead.track else { return counts }
    return "\(counts)   in all \(track == .fast ? "fast" : "classic") is ahead by \(lead.amount)"
  }

  private var stateText: String {
    "\(mode.lossPermille == 0 ? "" : "loss \(mode.lossPermille / 10) %   ")\(mode.play.isPlaying ? "playing \(mode.play.text)" : "manual")   \(mode.race.time / 1000) ms "
  }

  /// Whether the status line has room for who is ahead; above the table otherwise.
  private var hasStandingInStatus: Bool { standingText.columns + stateText.columns + 25 <= canvas.buffer.size.width }

  private mutating func drawLane(_ title: String, _ run: Run, in rect: Rect) {
    let view: ClusterView = run.clusterView(
      indexes: LogsPane().window(width: rect.width, lastIndex: run.indexLast), history: MessageHistory())
    let room: Rect = Panel(title, note: "term \(view.term)").draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
    LogsDrawing(view: view, selectedNode: mode.selectedNode).draw(in: room, on: &canvas)
  }

  private mutating func drawBars(in rect: Rect) {
    guard rect.height > 2 else { return }
    let unit = mode.unit == .time ? "time until the first node knows the commit" : "message delays until the first node knows the commit"
    let room = Panel("Proposals", note: "\(unit) (key \(canvas.keys.name(of: .changeLook)))").draw(
      in: rect, glyphs: glyphs, on: &canvas.buffer)
    var lines: [StyledText] = []
    if !hasStandingInStatus { lines += glyphs.show(StyledText(standingText, .title, .bold)).wrapped(toColumns: room.width) }
    if mode.race.rows.isEmpty {
      let (start, step) = (canvas.keys.name(of: .playPause), canvas.keys.name(of: .forward))
      lines.append(StyledText("\(start) or \(step) starts the race: \(nodeName(mode.selectedNode)) proposes a value in both lanes.", .text))
    } else {
      let traffic = mode.race.traffic
      lines.append(StyledText("fast: \(traffic.fast.text)   classic: \(traffic.classic.text)   with elections", .dim))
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
