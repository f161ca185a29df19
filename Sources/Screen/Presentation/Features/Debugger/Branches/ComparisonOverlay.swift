import Explanations
import Narration
import TerminalUI

/// Compares two events, or the ends of two branches.
struct ComparisonOverlay: TextDialog {
  static let place = "a comparison"
  static let allKeyHints =
    [KeyHintSpec.rows("scroll"), KeyHintSpec(.choose, label: "go there")] + KeyHintSpec.close() + KeyHintSpec.pages()
  /// Every line is wrapped again for each frame.
  private static let topicCountMax: Int = 200
  private static let indentMax: Int = 20

  let comparison: Comparison
  let shape: DialogShape = .text(width: 110)
  var cursor = ListCursor()

  var keyHints: [KeyHintSpec] {
    var keyHints = Self.allKeyHints
    keyHints[1].label = "go to event \(comparison.event)"
    return keyHints
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] { [.choose: [.close, .seek(comparison.event)]] }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let labels = comparison.names.map { "  \($0): " }
    let indent = min(max(labels[0].columns, labels[1].columns), Self.indentMax)
    var body: [DialogLine] = [.paragraph(StyledText(comparison.conclusion, .title, .bold))]
    for topic in comparison.topics.prefix(Self.topicCountMax) {
      body += [DialogLine(kind: .spacer), .paragraph(StyledText(topic.heading, .heading, .bold))]
      for (label, text) in zip(topic.differs ? labels : ["  both: "], topic.texts) {
        body.append(.paragraph(StyledText(label, .branch).padded(toColumns: indent) + StyledText(text), hangingIndent: indent))
      }
    }
    let omittedCount = comparison.topics.count - Self.topicCountMax
    if omittedCount > 0 { body.append(.paragraph(StyledText("and \(omittedCount) more", .dim))) }
    return DialogContent(title: comparison.title, body: body, buttons: [(.choose, "Go to event \(comparison.event)")])
  }
}
