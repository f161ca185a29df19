import RaftLessons
import TerminalUI

/// The words above a slide.
struct SlideCaption: Hashable, Sendable {
  let heading: String
  let text: String

  init(_ stop: LessonStop) {
    heading = stop.title
    text = stop.paragraphs.map { $0.text }.joined(separator: " ")
  }

  /// The first line shares its row with the slide's number.
  func lines(headingWidth: Int, textWidth: Int, glyphs: GlyphSet) -> [StyledText] {
    let headingLines = glyphs.show(StyledText(heading, .leader, .bold)).wrapped(toColumns: max(headingWidth, 1))
    let textLines = text.isEmpty ? [] : glyphs.show(StyledText(text, .text)).wrapped(toColumns: max(textWidth, 1))
    return headingLines + textLines
  }
}
