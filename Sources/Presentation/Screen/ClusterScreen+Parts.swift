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

  private func buffer(of part: ScreenPart, from first: Int? = nil, size: Size, glyphs: GlyphSet) -> CellBuffer {
    let layout = ScreenLayout(size: size, nodeCount: run.nodeIDs.count)
    var scene = scene(sight(in: layout))
    (scene.glyphs, scene.layout) = (glyphs, layout)
    var canvas = Canvas(size: size, glyphs: glyphs, keys: keyMap)
    switch part {
    case .logs: MatrixDrawing(rect: layout[.matrix], scene: scene, view: scene.view, layout: layout).draw(on: &canvas)
    case .votes:
      for (row, line) in TallyPane.text(scene, width: size.width, glyphs).enumerated() { canvas.write(line, row: row, in: canvas.bounds) }
    case .messages: canvas = diagram(scene, from: first, size: size)
    case .race:
      var drawing = RaceDrawing(race, on: canvas)
      drawing.drawRace(in: canvas.bounds)
      canvas = drawing.canvas
    }
    return canvas.buffer.trimmed()
  }

  private func diagram(_ scene: Scene, from first: Int?, size: Size) -> Canvas {
    var scale = DiagramScale()
    scale.isComplete = first != nil
    let columns = first.map { TimeSpaceDiagram.columns(eventCount: run.cursor - $0 + 1, scale) } ?? 0
    let size = Size(width: max(size.width, columns), height: TimeSpaceDiagram.rows(nodeCount: scene.view.rows.count, of: .max))
    var canvas = Canvas(size: size, glyphs: scene.glyphs, keys: keyMap)
    TimeSpaceDiagram(run: run, view: scene.view, scale: scale, first.map(run.timeSpace)).draw(in: canvas.bounds, on: &canvas)
    return canvas
  }
}
