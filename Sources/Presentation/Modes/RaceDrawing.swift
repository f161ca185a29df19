import ClusterView
import Raft
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

/// Draws one frame of race mode. The frame shows the fast-track and classic clusters in separate panes, and the result of each proposal.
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
    var free: Rect = whole.rows(1, count: whole.height - 3)
    drawOptions(in: free.takeTop(1))
    if mode.isPresented && free.height >= 19 {
      headline.draw(in: free.takeTop(3), on: &canvas)
    } else {
      let text: StyledText = StyledText(" " + headline.text + (headline.text.last == "?" ? " " : ". "), headline.role, .bold)
      canvas.write(
        StyledText.joining([text, StyledText(explanation)], separator: "", within: free.width, glyphs), row: 0, in: free.takeBottom(1))
    }
    drawRace(in: free)
    canvas.write(StyledText(" " + mode.notice, .prompt), row: whole.height - 2, in: whole)
  }

  /// Draws the result bars, and above them the two clusters' message diagrams, their logs, or both if there is room.
  mutating func drawRace(in area: Rect) {
    var free: Rect = area
    let nodeCount: Int = mode.race.fast.settings.nodeCount
    let (logRows, diagramRows): (Int, Int) = (nodeCount + 3, 9)
    let hasBoth: Bool = free.height >= logRows + diagramRows + 9 + 4 * min(max(mode.race.rows.count, 1), 3)
    // Each cluster's message diagram needs three terminal columns per node, plus room for a label.
    let hasDiagrams: Bool = hasBoth || (free.width / 2 >= 3 * nodeCount + 24) != mode.isSwapped
    let reserved: Int = hasBoth ? logRows + diagramRows + 6 : hasDiagrams ? diagramRows : logRows
    drawBars(below: &free, heightLimit: max(free.height - reserved, 5))
    if hasBoth || !hasDiagrams { drawLogs(in: free.takeBottom(hasDiagrams ? logRows : free.height)) }
    if hasDiagrams { drawDiagrams(in: free) }
  }

  /// Draws the race's settings, such as the loss rate, each with the key that changes it.
  private mutating func drawOptions(in rect: Rect) {
    let options: RaceOptions = mode.script.options
    let items: [(action: Action, name: String, value: String)] = [
      (.nextNetwork, "network", options.network?.title ?? "unchanged"), (.rowDown, "proposer", nodeName(mode.selectedNode)),
      (.loseMore, "loss", "\(options.lossPermille / 10)%"), (.eagerAppend, "eager append", options.appendsEagerly ? "on" : "off"),
    ]
    var column: Int = 1
    for item in items {
      let keys: [Action] = item.action == .rowDown ? [.rowDown, .rowUp] : [item.action]
      let text: StyledText =
        StyledText(keys.map(canvas.keys.name).joined(separator: " "), .text, .bold) + StyledText(" \(item.name): ", .dim)
        + StyledText(item.value)
      canvas.write(text, row: 0, column: column, in: rect)
      if let key = canvas.keys.keys(of: item.action).first { canvas.hit(rect.columns(column, count: text.columns), .key(key)) }
      column += text.columns + (rect.width >= 90 ? 4 : 2)
    }
  }

  /// A sentence that compares how many message delays (network hops) the latest proposal took on the fast and classic tracks. Fewer hops
  /// don't always mean less time.
  private var explanation: String {
    guard !hasLeaderChanged, let row = mode.race.rows.last, !row.hasWaited, let fast = row.fast.delaysToCommit,
      let classic = row.classic.delaysToCommit, mode.race.rows.count(where: { $0.proposedAt == row.proposedAt }) == 1
    else { return "" }
    return fast == classic ? "Both took \(counted(fast, "message delay"))." : "Message delays: fast \(fast), classic \(classic)."
  }

  private var headline: Banner {
    guard let row = mode.race.rows.last else { return Banner(text: "Fast track or classic Raft?", role: .text) }
    if hasLeaderChanged {
      let leaders: [NodeID] = [mode.race.fast.leaderID, mode.race.classic.leaderID].compactMap { $0 }
      if leaders.count < 2 { return Banner(text: "Waiting for an election", role: .candidate) }
      return Banner(
        text: leaders[0] == leaders[1] ? "\(nodeName(leaders[0])) is the new leader" : "Both clusters have a new leader", role: .leader)
    }
    if let waitText = row.waitText { return Banner(text: "No winner: \(waitText)", role: .candidate) }
    guard let lead = RaceLead.latest(mode.race.rows, unit: mode.unit) else {
      return Banner(text: "\(nodeName(row.request.client)) proposes \(row.tag)", role: .text)
    }
    guard let track = lead.track else { return Banner(text: "It is a tie", role: .text) }
    return Banner(text: "\(track == .fast ? "The fast track" : "Classic Raft") wins by \(lead.amount)", role: lead.role)
  }

  /// Whether the leader has crashed or changed since the last proposal committed.
  private var hasLeaderChanged: Bool {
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

  /// Draws the two clusters' messages since the last proposal, side by side.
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
      // Hide the messages that were delivered after the proposal committed, so that they don't scroll the proposal out of view.
      if let end = view.sequence.lastIndex(where: { $0.note?.kind == .commit }),
        !view.sequence[end...].contains(where: { $0.note?.kind.isOpening == true })
      {
        view.sequence = view.sequence[...end] + view.sequence[(end + 1)...].filter { $0.isPending }
      }
      SequenceDrawing(view: view).draw(in: room, framedBy: place, on: &canvas)
    }
  }

  /// The maximum number of events in a diagram.
  private static let eventCountMax: Int = 500

  private mutating func drawStatus(in rect: Rect) {
    var left = StyledText(" fastraft", .statusBarStrong, .bold)
    left.append("   race" + (overallResultFitsInStatus ? "   \(overallResultText)" : ""), .statusBar)
    let right = StyledText(stateText, .statusBar)
    Bar(.statusBar, left: glyphs.show(left), right: right).draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
  }

  /// The overall result of the race, in milliseconds or message delays to match the bars.
  private var overallResultText: String {
    let standing = mode.race.standing
    guard standing.proposalCount > 0 else { return standing.text }
    let counts =
      "commits: fast \(standing.fastCommitCount)/\(standing.proposalCount), "
      + "classic \(standing.classicCommitCount)/\(standing.proposalCount)"
    guard let lead = RaceLead(mode.race.rows, unit: mode.unit) else { return counts }
    guard let track = lead.track else { return "\(counts)   overall, a tie" }
    return "\(counts)   overall, \(track == .fast ? "fast" : "classic") leads by \(lead.amount)"
  }

  private var stateText: String {
    "\(mode.play.isPlaying ? "playing \(mode.play.text)" : "paused")   \(mode.race.time / 1000) ms "
  }

  /// Whether the overall result fits in the status line. If not, it goes above the bars.
  private var overallResultFitsInStatus: Bool { overallResultText.columns + stateText.columns + 25 <= canvas.buffer.size.width }

  private mutating func drawLane(_ title: String, _ run: Run, in rect: Rect) {
    let view: ClusterView = run.clusterView(
      indexes: LogsPane().window(width: rect.width, lastIndex: run.indexLast), history: MessageHistory())
    let room: Rect = Panel(title, note: "term \(view.term)").draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
    LogsDrawing(view: view, selectedNode: mode.selectedNode).draw(in: room, on: &canvas)
  }

  /// Draws the bars at the bottom of `area`, and shrinks `area` by the rows that they use.
  private mutating func drawBars(below area: inout Rect, heightLimit: Int) {
    let (rows, width): ([RaceRow], Int) = (mode.race.rows, area.width - 4)
    var lines: [StyledText] = []
    var title: String = mode.unit == .time ? "Time until the leader commits" : "Message delays until the leader commits"
    if rows.isEmpty {
      let (start, step): (String, String) = (canvas.keys.name(of: .playPause), canvas.keys.name(of: .forward))
      lines = [StyledText("Press \(start) or \(step) to start. \(nodeName(mode.selectedNode)) will propose in both clusters.")]
    } else {
      if !overallResultFitsInStatus && rows.count > 1 {
        lines = glyphs.show(StyledText(overallResultText, .title, .bold)).wrapped(toColumns: width)
      }
      let bars: RaceBars = RaceBars(
        rows: rows, unit: mode.unit, hasEqualDelays: mode.race.fast.settings.latencyMatrix.isEmpty, glyphs: glyphs)
      let pairs: [[StyledText]] = bars.pairs(width: width, height: heightLimit - 2 - lines.count)
      lines += pairs.joined()
      if pairs.count < rows.count { title += ": the last \(pairs.count) of \(rows.count)" }
    }
    let frame: Rect = area.takeBottom(min(max(lines.count, 2) + 2, heightLimit))
    let room: Rect = Panel(title).draw(in: frame, glyphs: glyphs, on: &canvas.buffer)
    for (row, line) in lines.enumerated() { canvas.write(line, row: row, in: room) }
    let traffic: (fast: RaceTraffic, classic: RaceTraffic) = mode.race.traffic
    let unit: String = "\(canvas.keys.name(of: .changeLook)) \(mode.unit == .time ? "for delays" : "for time")"
    let notes: [String] = ["total sent: fast \(traffic.fast.text); classic \(traffic.classic.text)", unit]
    canvas.writeLegend(notes.map { StyledText($0, .dim) }, below: frame)
  }
}
