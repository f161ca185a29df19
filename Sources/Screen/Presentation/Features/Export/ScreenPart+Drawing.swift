import ClusterView
import Explanations
import Exports
import Pictures
import Runs
import Simulation
import TerminalUI

extension ScreenPart {
  /// Draws this part of the screen, cropped to its contents. The result is blank for `.race`, because the render context doesn't include
  /// the state of race mode.
  ///
  /// - Parameter growsToFit: Whether the message diagram may be taller than `size`.
  func buffer(_ context: RenderContext, size: Size, growsToFit: Bool) -> CellBuffer {
    let view: ClusterView = context.cluster
    let clients = self == .clients ? context.source.clientHistory?.lines(width: size.width, context.ui.glyphs) ?? [] : []
    let height: Int =
      switch self {
      case .logs, .cluster: BoardDrawing.height(nodeCount: view.nodes.count, step: 2)
      case .messages: min(SequenceLines(view).lines.count + 1, growsToFit ? .max : size.height)
      case .clients: clients.count
      case .votes, .race: size.height
      }
    var canvas = Canvas(size: Size(width: size.width, height: height), glyphs: context.ui.glyphs, keys: context.keys)
    switch self {
    case .votes: for (row, line) in VotesPane.lines(context, size: size).enumerated() { canvas.write(line, row: row, in: canvas.bounds) }
    case .messages:
      var drawing = SequenceDrawing(context)
      drawing.allowsSpacers = false
      drawing.dimsOldRows = false
      canvas.paint { drawing.draw(in: $0.bounds, on: &$0) }
    case .clients: for (row, line) in clients.enumerated() { canvas.write(line, row: row, in: canvas.bounds) }
    case .cluster, .logs:
      var drawing = BoardDrawing(context, contents: self == .logs ? .wholeEntries : BoardContents())
      drawing.look.selectedNode = nil
      canvas.paint { drawing.draw(in: $0.bounds, on: &$0) }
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
