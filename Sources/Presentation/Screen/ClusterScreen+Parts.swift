import ClusterView
import RaftExplanation
import RaftExport
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// How many events before the cursor the SVG message diagram covers by default.
  private static let diagramEventCount: Int = 100

  /// Exports one part of the screen, cropped to its contents.
  ///
  /// - Parameters:
  ///   - first: The first event whose messages are drawn. The image grows to fit them. If nil, the most recent messages are drawn.
  ///   - size: The available space.
  /// - Returns: Nil if the format can't export a single part.
  public func picture(
    _ format: PictureFormat, of part: ScreenPart, from first: Int? = nil, size: Size, glyphs: GlyphSet, theme: Theme
  ) -> String? {
    guard format.hasParts else { return nil }
    let title: String = "\(scenarioTitle ?? "fastraft"): \(part.rawValue)"
    if format == .svg && part == .messages {
      let diagram: TimeDiagram = TimeDiagram(run, from: first ?? run.cursor - Self.diagramEventCount + 1, names: names)
      return TimeDiagramSVG(diagram: diagram, theme: theme, ground: .matching(theme)).text(title: title)
    }
    let buffer: CellBuffer = names.render { self.buffer(of: part, from: first, size: size, glyphs: glyphs) }
    return format.text(of: buffer, theme: theme, title: title)
  }

  private func buffer(of part: ScreenPart, from first: Int?, size: Size, glyphs: GlyphSet) -> CellBuffer {
    let source: CachedViewModel.Source = viewModel(width: size.width).source
    var context: RenderContext = context(CachedViewModel(run, source, history: first.map(run.messageHistory)))
    context.glyphs = glyphs
    guard part == .race else { return part.buffer(context, size: size, growsToFit: first != nil) }
    var drawing: RaceDrawing = RaceDrawing(race, on: Canvas(size: size, glyphs: glyphs, keys: keyMap))
    drawing.drawRace(in: Rect(size))
    return drawing.canvas.buffer.trimmed()
  }
}

extension ScreenPart {
  /// Draws this part of the screen, cropped to its contents. The result is blank for `.race`, because the render context doesn't include
  /// the state of race mode.
  ///
  /// - Parameter growsToFit: Whether the message diagram may be taller than `size`.
  func buffer(_ context: RenderContext, size: Size, growsToFit: Bool) -> CellBuffer {
    let view: ClusterView = context.cluster
    let height: Int =
      switch self {
      case .logs: LogsDrawing.height(for: view) + view.nodes.count + 3
      case .messages: min(SequenceLines(view).lines.count + 1, growsToFit ? .max : size.height)
      case .votes, .race: size.height
      }
    var canvas: Canvas = Canvas(size: Size(width: size.width, height: height), glyphs: context.glyphs, keys: context.keys)
    switch self {
    case .logs: LogsDrawing(view: view).draw(in: canvas.bounds, on: &canvas)
    case .votes: for (row, line) in VotesPane.lines(context, size: size).enumerated() { canvas.write(line, row: row, in: canvas.bounds) }
    case .messages:
      var drawing: SequenceDrawing = SequenceDrawing(context)
      (drawing.allowsSpacers, drawing.dimsOldRows) = (false, false)
      drawing.draw(in: canvas.bounds, on: &canvas)
    case .race: break
    }
    return canvas.buffer.trimmed()
  }
}

extension PictureFormat {
  /// Renders a single frame as SVG or as plain text.
  func text(of buffer: CellBuffer, theme: Theme, title: String) -> String {
    self == .svg ? SVGExport.text(of: buffer, theme: theme, ground: .matching(theme), title: title) : buffer.picture() + "\n"
  }
}
