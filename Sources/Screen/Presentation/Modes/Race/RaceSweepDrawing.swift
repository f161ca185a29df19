import ClusterView
import Pictures
import Races
import RaftSession
import RaftSimulation
import TerminalUI
import TextFormats

/// Draws a sweep: a pair of bars for each condition, and a sentence that says where the fast track stops winning.
struct RaceSweepDrawing {
  private let sweep: Sweep
  private let isRecommended: Bool
  private let glyphs: GlyphSet

  private static let question: String = "When does the fast track win?"
  private static let labelWidthMax: Int = 20
  private static let trackWidth: Int = "classic ".count
  private static let timeWidth: Int = " 0.00 ms".count
  private static let differenceWidth: Int = "  10 times as long".count
  /// A bar is cut at this many times the longest classic one, so that an overloaded row does not flatten the others.
  private static let classicBarsMax: UInt64 = 3

  init(_ sweeps: RaceSweeps, glyphs: GlyphSet) {
    sweep = sweeps.shown
    isRecommended = sweeps.isRecommended
    self.glyphs = glyphs
  }

  /// The cluster that is measured, such as `5 nodes, 24 ms per round trip`.
  var clusterText: String {
    let settings = sweep.cluster.settings
    let size = counted(settings.nodeCount, "node")
    let links = sweep.cluster.hasImpairedLinks ? ", with your slow or lossy links" : ""
    return "\(size), round trips of \(durationText(settings.meanRoundTripMicroseconds))\(links)"
  }

  func draw(in frame: Rect, on canvas: inout Canvas) {
    let title = StyledText(Self.question + " ", .title, .bold) + StyledText(measureText, .title)
    var room = Panel(title).draw(in: frame, glyphs: glyphs, on: &canvas.buffer)
    canvas.writeLegend([StyledText(settingsText, .dim)], below: frame)
    let sentences = conclusion.flatMap { glyphs.show($0).wrapped(toColumns: room.width) }
    // The chart keeps its place when the conclusion appears.
    let below = room.takeBottom(max(sentences.count, 3))
    for (row, line) in sentences.enumerated() { canvas.write(line, row: row, in: below) }
    canvas.write(StyledText(sweep.axisTitle, .dim), row: 0, in: room.takeTop(1))
    for (row, line) in chart(in: room.size).enumerated() { canvas.write(line, row: row, in: room) }
  }

  /// Leaves the chart and the conclusion to the web page.
  func draw(onStage rect: Rect, on canvas: inout Canvas) {
    var scene = ResultsScene(title: "\(measureText), by \(sweep.axisTitle)", isTimeScale: true)
    scene.key = clusterText
    for point in sweep.points {
      add(.classic, point.classic, label: sweep.label(of: point.condition).name, note: StyledText(), to: &scene)
      add(.fast, point.fast, label: "", note: difference(at: point), to: &scene)
    }
    canvas.place(scene.picture, in: rect)
    let sentences = conclusion.map { $0.plain }
    var card = PlayCard(lead: sentences.first ?? Self.question, detail: sentences.dropFirst().joined(separator: " "))
    card.buttons = PlayCard.sweepButtons(isRecommended: isRecommended)
    canvas.hosted.play = card
  }

  private func add(_ track: CommitTrack, _ measurement: Sweep.Measurement, label: String, note: StyledText, to scene: inout ResultsScene) {
    let mean = measurement.meanMicroseconds
    scene.add(
      mean: min(mean ?? 0, scale), label: label, track: track == .fast ? "fast" : "classic",
      role: track == .fast ? .selfApproved : .leaderApproved, time: mean.map(durationText) ?? "no answer", note: note)
  }

  private var measureText: String { "Mean wait of " + (sweep.axis == .proposer ? "a client" : "a follower's client") }

  private var settingsText: String {
    let owner = isRecommended ? "the recommended settings" : "your run's settings"
    let yields = sweep.cluster.settings.yieldsUnderContention
    return "\(owner): proposers \(yields ? "leave" : "stay on") the fast track when they collide"
  }

  private var conclusion: [StyledText] {
    guard sweep.isComplete else { return [StyledText("Measuring: \(sweep.points.count) of \(sweep.conditions.count)", .dim)] }
    return sweep.verdict.map { StyledText($0, .text, .bold) } + (sweep.remark.map { [StyledText($0)] } ?? [])
  }

  private func chart(in size: Size) -> [StyledText] {
    let labels = sweep.conditions.map(label)
    let labelWidth = min(labels.map { $0.columns }.max() ?? 0, Self.labelWidthMax) + 2
    // The last pair needs no blank line after it.
    let hasGaps = 3 * labels.count - 1 <= size.height
    let linesPerPoint = hasGaps ? 3 : min(size.height / labels.count, 2)
    let isSideBySide = linesPerPoint < 2
    let figureWidth = Self.trackWidth + Self.timeWidth
    let free = size.width - labelWidth - Self.differenceWidth
    let barWidth = max(isSideBySide ? free / 2 - figureWidth - 1 : free - figureWidth, 1)
    var lines: [StyledText] = []
    for (position, label) in labels.enumerated() {
      let start = label.cut(toColumns: labelWidth - 2, glyphs).padded(toColumns: labelWidth)
      var rows = [start]
      if sweep.points.indices.contains(position) {
        let point = sweep.points[position]
        let classic = start + bar(.classic, point.classic, width: barWidth)
        let fast = bar(.fast, point.fast, width: barWidth) + difference(at: point)
        let indent = isSideBySide ? labelWidth + figureWidth + barWidth + 1 : labelWidth
        rows = isSideBySide ? [classic.padded(toColumns: indent) + fast] : [classic, StyledText().padded(toColumns: indent) + fast]
      }
      lines += rows + [StyledText](repeating: StyledText(), count: max(linesPerPoint - rows.count, 0))
    }
    return lines
  }

  private func label(of condition: Sweep.Condition) -> StyledText {
    let label = sweep.label(of: condition)
    let nameWidth = sweep.conditions.map { sweep.label(of: $0).name.columns }.max() ?? 0
    let name = StyledText(label.name.padded(toColumns: nameWidth), .text, .bold)
    return glyphs.show(label.remark.isEmpty ? name : name + StyledText(" " + label.remark, .dim))
  }

  /// The time that a bar of full width stands for.
  private var scale: UInt64 {
    let classic = sweep.points.compactMap { $0.classic.meanMicroseconds }.max() ?? 0
    let fast = sweep.points.compactMap { $0.fast.meanMicroseconds }.max() ?? 0
    return max(classic, min(fast, Self.classicBarsMax * classic), 1)
  }

  private func bar(_ track: CommitTrack, _ measurement: Sweep.Measurement, width: Int) -> StyledText {
    let role: StyleRole = track == .fast ? .selfApproved : .leaderApproved
    var text = StyledText((track == .fast ? "fast" : "classic").padded(toColumns: Self.trackWidth))
    guard let mean = measurement.meanMicroseconds else { return text + StyledText("no answer", .fault) }
    let length = max(Int(clamping: (min(mean, scale) * UInt64(width) + scale / 2) / scale), 1)
    let isCut = mean > scale
    text.append(String(repeating: glyphs.barFull, count: isCut ? length - 1 : length) + (isCut ? glyphs.ellipsis : ""), role)
    text.append(" " + durationText(mean))
    return text
  }

  private func difference(at point: Sweep.Point) -> StyledText {
    let role: StyleRole = point.winner == .fast ? .success : .warning
    guard let percent = point.extraPercent else {
      return StyledText("  unanswered: \(point.fast.unansweredCount) against \(point.classic.unansweredCount)", role)
    }
    if point.winner == nil { return StyledText("  tie", .dim) }
    let percentMax = 200
    if percent >= percentMax { return StyledText("  \((percent + 150) / 100) times as long", role) }
    return StyledText("  \(abs(percent))% \(percent < 0 ? "less" : "more")", role)
  }
}
