import Lessons
import Pictures
import Runs
import TerminalUI

extension ExhibitPicture {
  private static let exportSize = Size(width: 80, height: 24)
  /// A forecast lists every quorum.
  private static let forecastHeight: Int = 400

  /// Empty if the web page's painter cannot draw the exhibit.
  func scenes(_ context: RenderContext) -> [ScenePicture] { canvas(asScene: true, context).hosted.pictures.map { $0.picture } }

  func canvas(asScene: Bool, _ context: RenderContext) -> Canvas {
    var context = context
    context.ui.paintsVectors = asScene
    context.ui.showsKeyHints = false
    var size = Self.exportSize
    if exhibit == .forecast { size.height = Self.forecastHeight }
    var canvas = Canvas(size: size, glyphs: .unicode, keys: context.keys)
    canvas.showsKeyHints = false
    drawAlone(on: &canvas, context)
    return canvas
  }
}
