import Lessons
import Pictures
import TerminalUI

/// The words above a slide.
struct SlideCaption: Hashable, Sendable {
  let heading: String
  let paragraphs: [String]

  init(_ stop: LessonStop) {
    heading = stop.title
    paragraphs = stop.paragraphs.map { $0.text }
  }

  /// The first line shares its row with the slide's number.
  func lines(headingWidth: Int, textWidth: Int, glyphs: GlyphSet) -> [StyledText] {
    func wrap(_ text: String, _ style: Style, width: Int) -> [StyledText] {
      let legible = glyphs == .ascii ? String(text.map { $0.withoutAccent }) : text
      return glyphs.show(StyledText(legible, style)).wrapped(toColumns: max(width, 1))
    }
    return wrap(heading, Style(.leader, .bold), width: headingWidth)
      + paragraphs.flatMap { wrap($0, Style(.text, .bold), width: textWidth) }
  }
}
