import Lessons
import Pictures
import TerminalUI

/// What all the captions of a talk need on a screen of some width.
struct CaptionMeasure: Sendable {
  private static let gap: Int = 2

  let width: Int
  let glyphs: GlyphSet
  private let numberColumns: Int
  /// The most lines that a caption has below its first.
  private(set) var textRowCount: Int = 0
  private(set) var hasLargeHeading: Bool = false

  /// - Parameter count: The highest number that a slide shows.
  init(_ slides: [LessonStop], count: Int, width: Int, glyphs: GlyphSet) {
    self.width = width
    self.glyphs = glyphs
    numberColumns = "\(count) of \(count)".columns
    let captions = Set(slides.map { SlideCaption($0) })
    textRowCount = captions.reduce(0) { max($0, lines(of: $1).count - 1) }
    hasLargeHeading = captions.contains { largeHeading(of: $0) != nil }
  }

  private var textWidth: Int { width - 2 }

  func lines(of caption: SlideCaption) -> [StyledText] {
    caption.lines(headingWidth: textWidth - numberColumns - Self.gap, textWidth: textWidth, glyphs: glyphs)
  }

  /// Nil if it does not fit.
  func largeHeading(of caption: SlideCaption) -> [String]? {
    LargeText.rows(of: caption.heading).flatMap { $0[0].columns <= textWidth ? $0 : nil }
  }
}
