import TerminalUI

/// A read-only text dialog.
protocol ReadingComponent: Component {
  /// The preferred width, including the frame.
  static var width: Int { get }
  var scrolling: Scrolling { get set }
  func title(_ glyphs: GlyphSet) -> String
  /// The text, wrapped to `width`.
  func lines(width: Int, _ scene: Scene) -> [StyledText]
}

extension ReadingComponent {
  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? { scrolling.handle(press.action) ? [] : press.closing }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    let width = min(Self.width, rect.width)
    canvas.text(title(canvas.glyphs), lines(width: max(width - 4, 1), scene), from: &scrolling.line, width: width, offers)
  }
}
