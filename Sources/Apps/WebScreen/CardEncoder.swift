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
      let spans: [String] = block.text.spans.map { Self.json(of: $0, appearance) }
      return JSONText.array([JSONText.string(block.kind.rawValue), JSONText.array(spans)])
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

  private static func json(of span: StyledText.Span, _ appearance: Appearance) -> String {
    let look: Appearance.Look = appearance.look(of: span.style)
    return JSONText.array([
      JSONText.string(span.text),
      look.color == appearance.ground.foreground ? "null" : String(look.color.value),
      look.background == appearance.ground.background ? "null" : String(look.background.value),
      look.attributes.contains(.bold) ? "1" : "0",
    ])
  }
}

extension Control {
  /// The JSON array `[name, label, isPrimary]`.
  var json: String { JSONText.array([JSONText.string(name), JSONText.string(label), isPrimary ? "1" : "0"]) }
}
