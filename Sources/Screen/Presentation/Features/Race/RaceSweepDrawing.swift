import ClusterView
import Pictures
import Races
import Runs
import Simulation
import TerminalUI
import TextFormats

/// Lays out a sweep: its chart, and a sentence that says where the fast track stops winning.
struct RaceSweepDrawing {
  private let sweep: Sweep
  private let rules: RaceOptions.Rules?
  private let otherRules: RaceOptions.Rules?
  private let glyphs: GlyphSet

  private static let question: String = "When does the fast track win?"

  init(_ sweeps: RaceSweeps, glyphs: GlyphSet) {
    sweep = sweeps.shown
    rules = sweeps.rules
    otherRules = sweeps.otherRules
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
    let title = StyledText(Self.question + " ", .title, .bold) + StyledText(sweep.measureText, .title)
    var room = Panel(title).draw(in: frame, glyphs: glyphs, on: &canvas.buffer)
    canvas.writeLegend([StyledText(settingsText, .dim)], below: frame)
    let sentences = conclusion.flatMap { glyphs.show($0).wrapped(toColumns: room.width) }
    // The chart keeps its place when the conclusion appears.
    let below = room.takeBottom(max(sentences.count, 3))
    for (row, line) in sentences.enumerated() { canvas.write(line, row: row, in: below) }
    canvas.buffer.write(StyledText(sweep.spreadText, .dim), row: 0, aligned: .right, in: room)
    canvas.write(StyledText(sweep.axisTitle, .dim), row: 0, in: room.takeTop(1))
    for (row, line) in chart.lines(in: room.size).enumerated() { canvas.write(line, row: row, in: room) }
  }

  /// Leaves the chart and the conclusion to the web page.
  func draw(onStage rect: Rect, on canvas: inout Canvas) {
    let title = "\(sweep.measureText), by \(sweep.axisTitle)"
    canvas.place(chart.scene(title: title, key: "\(clusterText) \(sweep.spreadText)"), in: rect)
    let sentences = conclusion.map { $0.plain }
    var card = PlayCard(lead: sentences.first ?? Self.question, detail: sentences.dropFirst().joined(separator: " "))
    card.buttons = PlayCard.sweepButtons(otherSettings: otherRules?.phrase ?? "your settings")
    canvas.hosted.play = card
  }

  private var settingsText: String {
    let owner = rules?.phrase ?? "your run's settings"
    let yields = sweep.cluster.settings.yieldsUnderContention
    return "\(owner): proposers \(yields ? "leave" : "stay on") the fast track when they collide"
  }

  private var conclusion: [StyledText] {
    let progress = "\(sweep.points.count) of \(sweep.conditions.count), seed \(sweep.unfinishedSeedCount + 1)"
    guard sweep.isComplete else { return [StyledText("Measuring: " + progress, .dim)] }
    return sweep.verdict.map { StyledText($0, .text, .bold) } + (sweep.remark.map { [StyledText($0)] } ?? [])
  }

  private var chart: SweepChart {
    var rows = sweep.conditions.map { sweep.label(of: $0) }.map { SweepChart.Row(name: $0.name, remark: $0.remark) }
    for (position, point) in sweep.points.enumerated() {
      rows[position].bars = [(false, point.classic), (true, point.fast)].map { isFast, figures in
        SweepChart.Bar(isFast: isFast, mean: figures.meanMicroseconds, seedMeans: figures.seedMeans.compactMap { $0 })
      }
      let role: StyleRole = point.winner.map { $0 == .fast ? .success : .warning } ?? .dim
      rows[position].difference = StyledText(point.differenceText, role)
    }
    return SweepChart(rows, glyphs: glyphs)
  }
}
