import ClusterView
import Pictures
import Races
import Runs
import Simulation
import TerminalUI
import TextFormats

/// Lays out a sweep: its chart, and the sentences that say where each mechanism pays.
struct RaceSweepDrawing {
  private let sweep: Sweep
  private let glyphs: GlyphSet

  private static let question: String = "When does the fast track win?"
  private static let legend: String = "direct only: the recommended settings without the fast track"
  /// The lines that the conclusion usually takes.
  private static let conclusionHeight: Int = 4

  init(_ sweeps: RaceSweeps, glyphs: GlyphSet) {
    sweep = sweeps.shown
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
    canvas.writeLegend([StyledText(Self.legend, .dim)], below: frame)
    let sentences = conclusion.flatMap { glyphs.show($0).wrapped(toColumns: room.width) }
    // The chart keeps its place when the conclusion appears.
    let below = room.takeBottom(max(sentences.count, Self.conclusionHeight))
    for (row, line) in sentences.enumerated() { canvas.write(line, row: row, in: below) }
    let heading = room.takeTop(1)
    let chart = chart
    if chart.stacksBars(in: room.size) { canvas.buffer.write(StyledText(sweep.spreadText, .dim), row: 0, aligned: .right, in: heading) }
    canvas.write(StyledText(sweep.axisTitle, .dim), row: 0, in: heading)
    for (row, line) in chart.lines(in: room.size).enumerated() { canvas.write(line, row: row, in: room) }
  }

  /// Leaves the chart and the conclusion to the web page.
  func draw(onStage rect: Rect, on canvas: inout Canvas) {
    let title = "\(sweep.measureText), by \(sweep.axisTitle)"
    canvas.place(chart.scene(title: title, key: "\(clusterText) \(sweep.spreadText)"), in: rect)
    let sentences = conclusion.map { $0.plain }
    var card = PlayCard(lead: sentences.first ?? Self.question, detail: sentences.dropFirst().joined(separator: " "))
    card.buttons = PlayCard.sweepButtons
    canvas.hosted.play = card
  }

  private var conclusion: [StyledText] {
    let progress = "\(sweep.points.count) of \(sweep.conditions.count), seed \(sweep.unfinishedSeedCount + 1)"
    guard sweep.isComplete else { return [StyledText("Measuring: " + progress, .dim)] }
    return sweep.verdict.map { StyledText($0, .text, .bold) } + (sweep.remark.map { [StyledText($0)] } ?? [])
  }

  private var chart: SweepChart {
    var rows = sweep.conditions.map { sweep.label(of: $0) }.map { SweepChart.Row(name: $0.name, remark: $0.remark) }
    let modes = sweep.cluster.modes
    for (position, point) in sweep.points.enumerated() { rows[position].bars = modes.map { Self.bar(of: $0, at: point) } }
    return SweepChart(rows, modes: modes.map { SweepChart.Mode(name: $0.name, role: $0.role) }, glyphs: glyphs)
  }

  private static func bar(of mode: ComparedMode, at point: Sweep.Point) -> SweepChart.Bar {
    let contest = point.contest(mode)
    let role: StyleRole = contest.result.map { $0 == .won ? .success : .warning } ?? .dim
    let difference = mode == .classic ? StyledText() : StyledText(contest.differenceText, role)
    return SweepChart.Bar(mean: point[mode].meanMicroseconds, seedMeans: point[mode].seedMeans.compactMap { $0 }, difference: difference)
  }
}
