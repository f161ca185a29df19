import ClusterView
import RaftSession

/// A point at which a lesson pauses to show text or ask a question.
public struct LessonStop: Hashable, Sendable {
  /// The number of the event after which the lesson pauses.
  public var event: Int
  /// The page's title.
  public var title: String
  /// The page's number, starting at 1.
  public var pageNumber: Int
  public var pageCount: Int
  /// The commands that the lesson ran since its previous pause.
  public var commands: [String] { commandLines.map(MessageNames.current.translating) }
  var commandLines: [String]
  public var paragraphs: [Lesson.Paragraph]
  /// Whether the text reveals the answer to the question asked at the previous pause.
  public var isReveal: Bool
  public var question: LessonQuestion?
  public var exercise: Exercise?
  /// The pane to show if the screen is too small to show more than one pane.
  public var pane: LessonPaneChoice
  /// The nodes, entries and messages to highlight.
  public var highlights: Set<Highlight> = []
}
