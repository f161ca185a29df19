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
  /// Where the tokens of the fast and the classic cluster are.
  var places: [TokenPlaces]
  private var glyphs: GlyphSet { canvas.glyphs }

  init(_ mode: RaceMode, on canvas: Canvas) {
    self.mode = mode
    places = mode.shownTime == nil ? [TokenPlaces(), TokenPlaces()] : mode.places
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
      let lead = StyledText(headline.text + (headline.text.last == "?" ? " " : ". "), headline.role, .bold)
      let lines: [StyledText] = glyphs.show(lead + StyledText(explanation)).wrapped(toColumns: free.width - 2)
      let room: Rect = free.takeBottom(min(lines.count, 2))
      for (row, line) in lines.enumerated() { canvas.write(line, row: row, column: 1, in: room) }
    }
    drawRace(in: free)
    canvas.write(StyledText(" " + mode.notice, .prompt), row: whole.height - 2, in: whole)
  }

  /// Draws the result bars, and above them as many views of the two clusters as fit, beginning with the one that the user chose.
  mutating func drawRace(in area: Rect) {
    let nodeCount: Int = mode.race.fast.nodeIDs.count
    // A message diagram needs three terminal columns per node, plus room for a label.
    let possible: [RaceMode.View] = RaceMode.View.allCases.filter { view in
      view == .logs || area.width / 2 >= (view == .messages ? 3 * nodeCount + 24 : 11 * max((nodeCount - 1) / 2, 3) + 2)
    }
    let chosen: RaceMode.View = possible[mode.viewChoice % possible.count]
    var heights: [RaceMode.View: Int] = [:]
    var spare: Int = area.height - 6
    for view in [chosen] + [.logs, .clusters, .messages].filter({ $0 != chosen && possible.contains($0) }) {
      let least: Int =
        view == .logs ? nodeCount + 3 + (mode.race.fast.cluster.network.cutLinks.isEmpty ? 0 : 1) : view == .clusters ? 14 : 9
      guard view == chosen || least + 2 <= spare else { break }
      (heights[view], spare) = (least, spare - least)
    }
    if let rows = heights[.logs], heights.count > 1, spare >= nodeCount + 12 {
      (heights[.logs], spare) = (rows + nodeCount + 2, spare - nodeCount - 2)
    }
    // The bars keep their share whatever they hold, so that the clusters don't move.
    var free: Rect = area
    drawBars(in: free.takeBottom(6 + min(max(spare, 0), 4) + min(max(spare - 4, 0) / 2, 4)))
    let order: [RaceMode.View] = RaceMode.View.allCases.filter { heights[$0] != nil }
    for view in order.dropFirst().reversed() { draw(view, in: free.takeBottom(heights[view] ?? 0)) }
    draw(order[0], in: free)
  }

  private mutating func draw(_ view: RaceMode.View, in rect: Rect) {
    guard !rect.isEmpty else { return }
    let halves: [Rect] = rect.splitColumns([.share(1), .share(1)], gap: 1)
    let last: RaceRow? = mode.race.rows.last
    for (lane, (title, run)) in [("Fast track", mode.race.fast), ("Classic Raft", mode.race.classic)].enumerated() {
      switch view {
      case .clusters:
        let history: MessageHistory = run.messageHistory(from: run.cursor - Self.rivalEventCount)
        ClusterDrawing(
          view: run.clusterView(indexes: 1...1, history: history, tallyCount: 0), selectedNode: mode.selectedNode,
          time: mode.shownTime ?? mode.race.time, run: run
        )
        .drawPane(title: title, in: halves[lane], places: &places[lane], on: &canvas)
      case .messages: drawDiagram(title, run, from: (lane == 0 ? last?.fast : last?.classic)?.proposedByEvent, in: halves[lane])
      case .logs: drawLogs(title, run, in: halves[lane])
      }
    }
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
    let scope: String = mode.race.rows.count > 1 ? " for the last proposal" : ""
    return fast == classic
      ? "Both took \(counted(fast, "message delay"))\(scope)." : "Message delays\(scope): fast \(fast), classic \(classic)."
  }

  private var headline: Banner {
    guard let row = mode.race.rows.last else { return Banner(text: "Fast track or classic Raft?", role: .text) }
    if hasLeaderChanged {
      let leaders: [NodeID] = [mode.race.fast.leaderID, mode.race.classic.leaderID].compactMap { $0 }
      if leaders.count < 2 { return Banner(text: "Waiting for an election", role: .candidate) }
      return Banner(
        text: leaders[0] == leaders[1] ? "\(nodeName(leaders[0])) is the new leader" : "The two clusters have different leaders",
        role: .leader)
    }
    if let waitText = row.waitText { return Banner(text: "No winner: \(waitText)", role: .candidate) }
    guard let (lead, tag) = RaceLead.latest(mode.race.rows, unit: mode.unit) else {
      return Banner(text: "\(nodeName(row.request.client)) proposes \(row.tag)", role: .text)
    }
    guard let track = lead.track else {
      return Banner(text: "\(mode.race.rows.count > 1 ? "‘\(tag)’" : "It") is a tie", role: .text)
    }
    let scope: String = mode.race.rows.count { $0.proposedAt == row.proposedAt } > 1 ? " for ‘\(tag)’" : ""
    return Banner(text: "\(track == .fast ? "The fast track" : "Classic Raft") wins by \(lead.amount)\(scope)", role: lead.role)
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

  /// Draws a cluster's messages since the last proposal.
  private mutating func drawDiagram(_ title: String, _ run: Run, from proposal: Int?, in place: Rect) {
    let room: Rect = Panel(title).draw(in: place, glyphs: glyphs, on: &canvas.buffer)
    let history: MessageHistory? = proposal.map { run.messageHistory(from: max($0, run.cursor - Self.eventCountMax)) }
    var view: ClusterView = run.clusterView(indexes: 1...1, history: history, tallyCount: 0)
    // Hide the messages that were delivered after the proposal committed, so that they don't scroll the proposal out of view.
    if let end = view.sequence.lastIndex(where: { $0.note?.kind == .commit }),
      !view.sequence[end...].contains(where: { $0.note?.kind.isOpening == true })
    {
      view.sequence = view.sequence[...end] + view.sequence[(end + 1)...].filter { $0.isPending }
    }
    SequenceDrawing(view: view).draw(in: room, framedBy: place, on: &canvas)
  }

  /// The number of past events that are searched for the order of competing proposals, which decides their colours.
  private static let rivalEventCount: Int = 40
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
    let waited: Int = mode.race.rows.count { $0.hasWaited }
    let scope: String = waited == 0 ? "overall" : "without the \(waited) that waited"
    guard let track = lead.track else { return "\(counts)   \(scope), a tie" }
    return "\(counts)   \(scope), \(track == .fast ? "fast" : "classic") leads by \(lead.amount)"
  }

  private var stateText: String {
    "\(mode.play.isPlaying ? "playing \(mode.play.text)" : "paused")   \((mode.shownTime ?? mode.race.time) / 1000) ms "
  }

  /// Whether the overall result fits in the status line. If not, it goes above the bars.
  private var overallResultFitsInStatus: Bool { overallResultText.columns + stateText.columns + 25 <= canvas.buffer.size.width }

  private mutating func drawLogs(_ title: String, _ run: Run, in rect: Rect) {
    let view: ClusterView = run.clusterView(
      indexes: LogsPane().window(width: rect.width, lastIndex: run.indexLast),
      history: run.messageHistory(from: run.cursor - Self.rivalEventCount), tallyCount: 0)
    let room: Rect = Panel(title, note: "term \(view.term)").draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
    LogsDrawing(view: view, selectedNode: mode.selectedNode, allowsTermColours: false).draw(in: room, on: &canvas)
  }

  private mutating func drawBars(in frame: Rect) {
    let (rows, width): ([RaceRow], Int) = (mode.race.rows, frame.width - 4)
    var lines: [StyledText] = []
    var title: String = mode.unit == .time ? "Time until the leader commits" : "Message delays until the leader commits"
    if rows.isEmpty {
      let (start, step): (String, String) = (canvas.keys.name(of: .playPause), canvas.keys.name(of: .forward))
      let proposer: String = nodeName(mode.selectedNode)
      let clusters: [Cluster] = [mode.race.fast.cluster, mode.race.classic.cluster]
      var text: String = "Press \(start) or \(step) to start."
      if mode.script.hasPendingSteps {
        text += " Both clusters will replay your run with their own timing."
      } else if clusters.allSatisfy({ $0.running(mode.selectedNode) == nil }) {
        text = "\(proposer) is down. Press \(canvas.keys.name(of: .restart)) to restart it."
      } else if clusters.allSatisfy({ $0.acceptsProposal(at: mode.selectedNode) }) {
        text += " \(proposer) will propose in both clusters."
      }
      lines = [StyledText(text)]
    } else {
      if !overallResultFitsInStatus && rows.count > 1 {
        lines = glyphs.show(StyledText(overallResultText, .title, .bold)).wrapped(toColumns: width)
      }
      let bars: RaceBars = RaceBars(
        rows: rows, unit: mode.unit, hasEqualDelays: mode.race.fast.settings.latencyMatrix.isEmpty, glyphs: glyphs)
      let pairs: [[StyledText]] = bars.pairs(width: width, height: frame.height - 2 - lines.count)
      lines += pairs.joined()
      if pairs.count < rows.count { title += ": the last \(pairs.count) of \(rows.count)" }
    }
    let room: Rect = Panel(title).draw(in: frame, glyphs: glyphs, on: &canvas.buffer)
    for (row, line) in lines.enumerated() { canvas.write(line, row: row, in: room) }
    let traffic: (fast: RaceTraffic, classic: RaceTraffic) = mode.race.traffic
    let unit: String = "\(canvas.keys.name(of: .changeLook)) \(mode.unit == .time ? "for delays" : "for time")"
    let notes: [String] = ["total sent: fast \(traffic.fast.text); classic \(traffic.classic.text)", unit]
    canvas.writeLegend(notes.map { StyledText($0, .dim) }, below: frame)
  }
}
