import ClusterView
import RaftExport
import RaftTraces
import TerminalUI

extension TraceScreen {
  private static let recordedStepCount: Int = 1000
  private static let diagramStepCount: Int = 200

  public mutating func picture(_ format: PictureFormat, of part: ScreenPart?, size: Size, glyphs: GlyphSet, theme: Theme) -> String? {
    guard exportsClients else { return picture(format, of: part, from: nil, size: size, glyphs: glyphs, theme: theme) }
    let lines: [StyledText] = run.clientHistory.lines(width: size.width, glyphs)
    var canvas: Canvas = Canvas(size: Size(width: size.width, height: lines.count), glyphs: glyphs, keys: keyMap)
    for (row, line) in lines.enumerated() { canvas.write(line, row: row, in: canvas.bounds) }
    return format.text(of: canvas.buffer.trimmed(), theme: theme, title: "\(title): clients")
  }

  /// Exports the screen or one of its parts. The asciicast format records the events that lead up to the current one.
  ///
  /// - Parameter first: For an asciicast, the first event to record. For a picture of one part, the first event whose messages are drawn.
  public func picture(_ format: PictureFormat, of part: ScreenPart?, from first: Int?, size: Size, glyphs: GlyphSet, theme: Theme) -> String
  {
    var screen: TraceScreen = self
    if format == .asciicast {
      var recording: ScreenRecording = ScreenRecording(size: size, theme: theme, title: title)
      for (number, other) in (max(first ?? 0, step - Self.recordedStepCount, 0)...step).enumerated() {
        screen.seek(to: other)
        recording.add(screen.frame(size: size, glyphs: glyphs), atMilliseconds: 300 * number)
      }
      return recording.cast.text
    }
    guard let part else { return format.text(of: screen.frame(size: size, glyphs: glyphs), theme: theme, title: title) }
    let title: String = "\(title): \(part.rawValue)"
    if format == .svg, part == .messages, let diagram = TimeDiagram(run, from: first ?? max(step - Self.diagramStepCount, 1), to: step) {
      return TimeDiagramSVG(diagram: diagram, theme: theme, ground: .matching(theme)).text(title: title)
    }
    var context: RenderContext = context(width: size.width)
    if let first {
      context.trace = RenderContext.Trace(run: run, step: step, view: run.view(at: step, indexes: 1...1, messagesFrom: first))
    }
    (context.glyphs, context.highlights) = (glyphs, [])
    return format.text(of: part.buffer(context, size: size, growsToFit: first != nil), theme: theme, title: title)
  }
}
