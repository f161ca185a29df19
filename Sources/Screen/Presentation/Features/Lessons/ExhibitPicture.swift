import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Pictures
import Races
import Raft
import Runs
import Simulation
import TerminalUI

/// The results, a race or a forecast as a slide. It is worked out once, for the run up to the slide's event.
struct ExhibitPicture: Sendable {
  private indirect enum Content: Sendable {
    /// The Results pane draws these.
    case results
    /// Each result of a talk, with that of the same request in classic Raft.
    case comparison([[RequestResult]])
    case race(RaceMode)
    case forecast(ElectionForecast)
  }

  /// At this width, each result gets two lines.
  private static let widthMax: Int = 110
  private static let resultRowsMin: Int = 12

  let exhibit: Exhibit
  let bookmark: Bookmark
  let names: MessageNames
  private let content: Content

  init(_ exhibit: Exhibit, of run: Run, _ context: RenderContext) {
    self.exhibit = exhibit
    bookmark = run.bookmark
    names = context.ui.names
    switch exhibit {
    case .results:
      let isLesson = context.ui.stage?.traits == .lesson
      content = (isLesson ? nil : Self.comparison(of: run)).map { .comparison($0) } ?? .results
    case .forecast: content = .forecast(ElectionForecast(completing: run.cluster))
    case .race: content = .race(Self.race(of: run))
    case .recommendedRace: content = .race(Self.race(of: run, rules: .recommended))
    }
  }

  private static func race(of run: Run, rules: RaceOptions.Rules? = nil) -> RaceMode {
    // A race replays its whole branch, and the audience has not seen the rest of this one.
    var past = run
    past.fork()
    // A slide keeps to its two lanes, unless it is the one that introduces the recommended settings.
    return RaceMode(settled: past, proposer: run.nodeIDs.first { $0 != run.leaderID } ?? 1, rules: rules, comparesAllModes: rules != nil)
  }

  /// Nil unless the run has the fast track and a few requests, all of them writes.
  private static func comparison(of run: Run) -> [[RequestResult]]? {
    guard run.settings.fastPath, run.requestCount > 0, !run.hasManyRequests() else { return nil }
    let mode = race(of: run)
    let pairs = mode.report.rows.compactMap { row -> [RequestResult]? in
      guard var own = mode.script.originalResult(of: row), var classic = mode.race.result(of: row, on: .classic) else { return nil }
      own.place = "fast"
      // The audience has not seen the classic cluster, so the details of its election would only puzzle.
      if row.classicProgress.wait == .election && classic.isAnswered { classic.reasons = ["it waited for an election"] }
      classic.timeText = durationText(row.classicProgress.microseconds)
      return [own, classic]
    }
    return pairs.count == run.requestCount ? pairs : nil
  }

  var banner: Banner? {
    switch content {
    case .results, .comparison: nil
    case .race(let race): race.report.banner
    case .forecast(let forecast): Banner(text: forecast.answer(at: Self.positions(in: forecast)[0]).lead, role: .candidate)
    }
  }

  /// The sentences that follow the banner's.
  var detail: String {
    switch content {
    case .results, .comparison: ""
    case .race(let race): race.report.hasManyRows ? race.report.detail : race.report.ranking?.remarks.joined(separator: " ") ?? ""
    case .forecast(let forecast): forecast.answer(at: Self.positions(in: forecast)[0]).detail
    }
  }

  /// Gives the exhibit the room of the panes.
  func place(in rect: Rect, of plan: inout FramePlan, scroll: inout CardScroll, _ context: RenderContext) {
    plan.panes = []
    switch content {
    case .results:
      plan.panes = [.results]
      plan.layout[.results] = Self.frame(height: max(2 * context.cluster.requestCount + 2, Self.resultRowsMin), in: rect)
    case .forecast(let forecast):
      let lineCount = Self.lines(of: forecast, in: rect, context).count
      scroll.fit(lineCount: lineCount, rowCount: max(min(lineCount, rect.height - 2), 0))
    case .race, .comparison: break
    }
  }

  private static func frame(height: Int, in rect: Rect) -> Rect {
    rect.centered(Size(width: min(rect.width, widthMax), height: min(height, rect.height)))
  }

  func draw(in rect: Rect, scroll: CardScroll, on canvas: inout Canvas, _ context: RenderContext) {
    switch content {
    case .results: break
    case .comparison(let results): Self.draw(results, in: rect, on: &canvas, context)
    case .race(let race):
      var drawing = RaceDrawing(race, on: canvas, context)
      drawing.canvas.showsKeyHints = false
      drawing.drawRace(in: rect)
      drawing.canvas.showsKeyHints = canvas.showsKeyHints
      canvas = drawing.canvas
    case .forecast(let forecast):
      let title = forecast.question(at: Self.positions(in: forecast)[0])
      let lines = Self.lines(of: forecast, in: rect, context)
      let frame = Self.frame(height: lines.count + 2, in: rect)
      let room = Panel(StyledText(title, .title, .bold)).draw(in: frame, glyphs: canvas.glyphs, on: &canvas.buffer)
      for (row, line) in lines.dropFirst(scroll.firstLine).prefix(room.height).enumerated() { canvas.write(line, row: row, in: room) }
      canvas.drawMore(first: scroll.firstLine, count: lines.count, beside: room)
    }
  }

  /// Draws the exhibit where there are no panes, as in a handout.
  func drawAlone(on canvas: inout Canvas, _ context: RenderContext) {
    guard case .results = content else { return draw(in: canvas.bounds, scroll: CardScroll(), on: &canvas, context) }
    var pane = ResultsPane()
    pane.fit(in: canvas.bounds, context)
    pane.draw(in: canvas.bounds, on: &canvas, context)
  }

  private static func draw(_ results: [[RequestResult]], in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let size = rect.rows(1).inset(columns: 1, rows: 0).size
    var pairs = ResultPairs(size: size, isTimeScale: false, glyphs: canvas.glyphs)
    let hasGaps = 3 * results.count <= ResultsDrawing.capacity(of: size)
    for pair in results.reversed() { pairs.prepend(pair, notes: hasGaps ? [StyledText()] : []) }
    let title = "Fast and classic Raft" + (pairs.count < results.count ? ": the last \(pairs.count) requests" : "")
    if context.ui.paintsVectors { return canvas.place(pairs.scene(title: title), in: rect) }
    let lines = pairs.lines
    let frame = rect.centered(Size(width: rect.width, height: min(lines.count + 1, rect.height)))
    canvas.divider([StyledText(title, .title, .bold)] + pairs.legend, in: frame)
    for (row, line) in lines.enumerated() { canvas.write(line, row: row + 1, column: 1, in: frame) }
  }

  /// The open indexes, each of which has a table. Without any, a single table lists the winners.
  private static func positions(in forecast: ElectionForecast) -> [Int?] {
    guard forecast.isFastPath && !forecast.indexes.isEmpty else { return [nil] }
    return forecast.indexes.indices.map { Optional($0) }
  }

  /// Every quorum at every open index.
  private static func lines(of forecast: ElectionForecast, in rect: Rect, _ context: RenderContext) -> [StyledText] {
    let width = frame(height: rect.height, in: rect).inset(columns: 2).width
    var lines: [StyledText] = []
    for position in positions(in: forecast) {
      if !lines.isEmpty {
        let heading = StyledText(forecast.question(at: position), .title, .bold) + StyledText(" " + forecast.answer(at: position).text)
        lines += [StyledText()] + context.ui.glyphs.show(heading).wrapped(toColumns: max(width, 1))
      }
      let groups = forecast.groups(at: position, listingUpTo: position == nil ? 0 : .max)
      let table = ForecastTable(forecast, groups: groups, at: position, selected: nil, width: width, context)
      lines += (table.header + table.lines).map { $0.text }
    }
    return lines
  }
}
