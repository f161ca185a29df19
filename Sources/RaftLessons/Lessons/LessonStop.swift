import ClusterView
import RaftSession

/// A point at which a lesson pauses to show text or ask a question.
public struct LessonStop: Hashable, Sendable {
  /// The event on the lesson's branch.
  public var event: Int
  /// The page's title.
  public var title: String
  /// Counted from 1.
  public var pageNumber: Int
  public var pageCount: Int
  /// The commands since the previous stop.
  public var commands: [String] { commandLines.map(MessageNames.current.translating) }
  var commandLines: [String]
  public var paragraphs: [Lesson.Paragraph]
  /// Whether it answers the previous stop's question.
  public var isReveal: Bool
  public var question: LessonQuestion?
  /// The pane to show where there is room for only one.
  public var pane: LessonPaneChoice
  /// What the text points at.
  public var highlights: Set<Highlight> = []
}
