import ClusterView
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// One part of the screen as a picture, as large as what it shows and with nothing around it.
  ///
  /// - Parameters:
  ///   - part: Which part.
  ///   - first: The first event whose messages are drawn; nil for as many of the last as there is width for. The picture gets as wide as it takes.
  ///   - size: How much room there is.
  /// - Returns: Nil for a recording, which has no parts.
  public func picture(
    _ format: PictureFormat, of part: ScreenPart, from first: Int? = nil, size: Size, glyphs: GlyphSet, theme: Theme
  ) -> String? {
    let buffer = names.render { self.buffer(of: part, from: first, size: size, glyphs: glyphs) }
    switch format {
    case .asciicast: return nil
    case .svg:
      return SVGExport.text(of: buffer, theme: theme, ground: .suiting(theme), title: "\(scenarioTitle ?? "fastraft"): \(part.help)")
    case .text: return buffer.picture() + "\n"
    }
  }

  private func buffer(of part: ScreenPart, from first: Int?, size: Size, glyphs: GlyphSet) -> CellBuffer {
    let source: Sight.Source = sight(width: size.width).source
    var scene: Scene = scene(Sight(run, source, history: first.map(run.messageHistory)))
    scene.glyphs = glyphs
    let view: ClusterView = scene.cluster
    let height: Int =
      switch part {
      case .logs: LogsDrawing.height(for: view) + view.nodes.count + 3
      case .messages: min(SequenceLines(view).lines.count + 1, first == nil ? size.height : .max)
      case .votes, .race: size.height
      }
    var canvas: Canvas = Canvas(size: Size(width: size.width, height: height), glyphs: glyphs, keys: keyMap)
    switch part {
    case .logs: LogsDrawing(view: view).draw(in: canvas.bounds, on: &canvas)
    case .votes: for (row, line) in VotesPane.lines(scene, size: size).enumerated() { canvas.write(line, row: row, in: canvas.bounds) }
    case .messages:
      var drawing: SequenceDrawing = SequenceDrawing(scene)
      (drawing.allowsSpacers, drawing.dimsOldRows) = (false, false)
      drawing.draw(in: canvas.bounds, on: &canvas)
    case .race:
      var drawing: RaceDrawing = RaceDrawing(race, on: canvas)
      drawing.drawRace(in: canvas.bounds)
      canvas = drawing.canvas
    }
    return canvas.buffer.trimmed()
  }
}
