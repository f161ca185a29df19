import TerminalUI

/// Shows plain text, such as the description of a rule.
struct TextOverlay: TextDialog {
  static let place = "a text dialog"
  static let allKeyHints = KeyHintSpec.reading()

  let title: String
  let text: String
  let shape: DialogShape = .text(width: 80)
  var cursor = ListCursor()

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let paragraphs = text.split(separator: "\n", omittingEmptySubsequences: false)
    return DialogContent(title: title, body: paragraphs.map { .paragraph(StyledText(String($0))) })
  }
}
