import Pictures
import Races
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// A race or a forecast as a slide. It is worked out once, for the run up to the slide's event.
struct ExhibitPicture: Sendable {
  private enum Content: Sendable {
    case race(RaceMode)
    case forecast(ElectionForecast)
  }

  private static let forecastWidthMax: Int = 110

  let exhibit: Exhibit
  let place: Bookmark
  private let content: Content

  /// Returns nil for the results, which have a pane.
  init?(_ exhibit: Exhibit, of run: Run, _ context: RenderContext) {
    self.exhibit = exhibit
    place = run.bookmark
    switch exhibit {
    case .results: return nil
    case .forecast: content = .forecast(ElectionForecast(completing: run.cluster))
    case .race:
      // A race replays its whole branch, and the audience has not seen the rest of this one.
      var past = run
      past.fork()
      var context = context
      context.ui.selectedNode = run.nodeIDs.first { $0 != run.leaderID } ?? 1
      content = .race(RaceMode(settled: past, context))
    }
  }

  var banner: Banner {
    switch content {
    case .race(let race): RaceWording(mode: race, rows: race.race.rows).headline
    case .forecast(let forecast): Banner(text: forecast.answer(at: Self.positions(in: forecast)[0]).lead, role: .candidate)
    }
  }

  /// The sentences that follow the banner's.
  var detail: String {
    switch content {
    case .race(let race): RaceWording(mode: race, rows: race.race.rows).explanation
    case .forecast(let forecast): forecast.answer(at: Self.positions(in: forecast)[0]).detail
    }
  }

  func draw(in rect: Rect, scroll: inout CardScroll, on canvas: inout Canvas, _ context: RenderContext) {
    switch content {
    case .race(let race):
      var drawing = RaceDrawing(race, on: canvas)
      drawing.canvas.showsKeyHints = false
      drawing.paintsVectors = context.ui.paintsVectors
      drawing.drawRace(in: rect)
      drawing.canvas.showsKeyHints = canvas.showsKeyHints
      canvas = drawing.canvas
    case .forecast(let forecast):
      let title = forecast.question(at: Self.positions(in: forecast)[0])
      let width = min(rect.width, Self.forecastWidthMax)
      let lines = Self.lines(of: forecast, width: rect.columns(0, count: width).inset(columns: 2).width, context)
      let frame = rect.centered(Size(width: width, height: min(lines.count + 2, rect.height)))
      let room = Panel(StyledText(title, .title, .bold)).draw(in: frame, glyphs: canvas.glyphs, on: &canvas.buffer)
      scroll.fit(lineCount: lines.count, rowCount: room.height)
      for (row, line) in lines.dropFirst(scroll.firstLine).prefix(room.height).enumerated() { canvas.write(line, row: row, in: room) }
      canvas.drawMore(first: scroll.firstLine, count: lines.count, beside: room)
    }
  }

  /// The open indexes, each of which has a table. Without any, a single table lists the winners.
  private static func positions(in forecast: ElectionForecast) -> [Int?] {
    guard forecast.isFastPath && !forecast.indexes.isEmpty else { return [nil] }
    return forecast.indexes.indices.map { Optional($0) }
  }

  /// Every quorum at every open index.
  private static func lines(of forecast: ElectionForecast, width: Int, _ context: RenderContext) -> [StyledText] {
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
