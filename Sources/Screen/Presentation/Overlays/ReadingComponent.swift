import TerminalUI

/// A read-only text dialog.
protocol ReadingComponent: Component {
  /// The preferred width, including the frame.
  static var width: Int { get }
  var scrolling: Scrolling { get set }
  func title(_ glyphs: GlyphSet) -> String
  /// The text, wrapped to `width`.
  func lines(width: Int, _ context: RenderContext) -> [StyledText]
}

extension ReadingComponent {
  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    scrolling.handle(press.action) ? [] : press.closing
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) { drawInCells(in: rect, on: &canvas, context) }

  mutating func drawInCells(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let width = min(Self.width, rect.width)
    canvas.text(title(canvas.glyphs), lines(width: max(width - 4, 1), context), from: &scrolling.line, width: width, keyHints)
  }
}
