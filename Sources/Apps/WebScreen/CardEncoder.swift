import Exports
import Presentation
import TerminalUI
import TextFormats

/// Encodes a lesson's text and buttons, which the page shows as HTML.
///
/// A block is the JSON array `[kind, spans]`, and a span is `[text, colour, background, isBold]`. The colours of ordinary text are null.
struct CardEncoder {
  private var previous: LessonCard?
  private var hasEncoded: Bool = false

  /// Returns the card as JSON, or nil if it has not changed.
  mutating func changed(_ card: LessonCard?, _ appearance: Appearance) -> String? {
    if hasEncoded && card == previous { return nil }
    hasEncoded = true
    previous = card
    guard let card else { return "null" }
    let blocks: [String] = card.blocks.map { block in
      JSONText.array([JSONText.string(block.kind.rawValue), appearance.json(of: block.text)])
    }
    return JSONText.object([
      ("chapter", JSONText.string(card.chapter ?? "")),
      ("lessonTitle", JSONText.string(card.lessonTitle)),
      ("title", JSONText.string(card.title)),
      ("pageNumber", String(card.pageNumber)),
      ("pageCount", String(card.pageCount)),
      ("blocks", JSONText.array(blocks)),
      ("answers", JSONText.array(card.answers.map { $0.json })),
      ("buttons", JSONText.array(card.buttons.map { $0.json })),
    ])
  }
}

extension Appearance {
  /// A JSON array of spans.
  func json(of text: StyledText) -> String { JSONText.array(text.spans.map(json(ofSpan:))) }

  private func json(ofSpan span: StyledText.Span) -> String {
    let look: Look = look(of: span.style)
    return JSONText.array([
      JSONText.string(span.text),
      look.color == ground.foreground ? "null" : String(look.color.value),
      look.background == ground.background ? "null" : String(look.background.value),
      look.attributes.contains(.bold) ? "1" : "0",
    ])
  }
}

/// The JSON array `[name, label, isPrimary]`.
func buttonJSON(name: String, label: String, isPrimary: Bool) -> String {
  JSONText.array([JSONText.string(name), JSONText.string(label), isPrimary ? "1" : "0"])
}

extension Control {
  var json: String { buttonJSON(name: name, label: label, isPrimary: isPrimary) }
}

extension PlayCard.Button {
  var json: String { buttonJSON(name: action.rawValue, label: label, isPrimary: isPrimary) }
}
