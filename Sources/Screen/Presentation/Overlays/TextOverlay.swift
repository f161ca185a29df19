import TerminalUI

/// Shows plain text, such as the description of a rule.
struct TextOverlay: ReadingComponent {
  static let place = "a text dialog"
  static let allKeyHints = KeyHintSpec.reading()
  static let width = 80

  let title: String
  let text: String
  var scrolling = Scrolling()

  init(title: String, text: String) {
    self.title = title
    self.text = text
  }

  func title(_ glyphs: GlyphSet) -> String { title }

  func lines(width: Int, _ context: RenderContext) -> [StyledText] {
    text.split(separator: "\n", omittingEmptySubsequences: false).flatMap { part in
      part.isEmpty ? [StyledText()] : context.ui.glyphs.show(StyledText(String(part))).wrapped(toColumns: width)
    }
  }
}
