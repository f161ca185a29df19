import TerminalUI

/// The text and the buttons under a lesson's pictures. The terminal draws it in cells, and the web page as HTML.
package struct LessonCard: Hashable, Sendable {
  package struct Block: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable {
      case text, question, verdict, goal, hint, commands
      /// One row of a diagram, which needs a monospaced font.
      case diagram
    }

    package let kind: Kind
    package let text: StyledText

    init(_ kind: Kind, _ text: StyledText) {
      self.kind = kind
      self.text = text
    }
  }

  package let chapter: String?
  package let lessonTitle: String
  /// The page's title.
  package var title: String
  package let pageNumber: Int
  package let pageCount: Int
  package var blocks: [Block] = []
  /// The answers to a question, or the actions of a page that invites experiments.
  package var answers: [Control] = []
  package var buttons: [Control] = []

  /// The chapter and the lesson.
  package var heading: String { chapter.map { "\($0) › \(lessonTitle)" } ?? lessonTitle }

  /// What a screen reader says.
  var spokenText: String {
    let text = blocks.filter { $0.kind != .diagram }.map { $0.text.plain }
    return (["\(title)."] + text + answers.map { "\($0.name): \($0.label)." }).joined(separator: " ")
  }
}
