import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

/// An interactive lesson: a scenario with pages of text and questions. Statements in the text are checked by running the scenario.
public struct Lesson: Hashable, Sendable {
  public struct Page: Hashable, Sendable {
    public var line: Int
    public var title: String
    public var items: [Item]
  }

  public enum Item: Hashable, Sendable {
    case paragraph(Paragraph)
    /// A command or an expectation.
    case step(Scenario.Step)
    /// A question for the reader. The commands and text that follow it on the page reveal the answer.
    case question(LessonQuestion)
    case cue(LessonCue)
    /// Something for the reader to do. The lesson itself continues from the state before the task.
    case task(LessonTask)
  }

  public struct Paragraph: Hashable, Sendable {
    public var spans: [Span]
    /// If set, the paragraph is a diagram of node groups instead of text.
    public var sets: LessonSets?

    public var text: String { spans.map { $0.text }.joined() }

    /// The paragraph's text or, if the paragraph is a diagram, the diagram drawn for a monospaced font.
    public var plainText: String { sets?.lines.joined(separator: "\n") ?? text }
  }

  public struct Span: Hashable, Sendable {
    public var line: Int
    public var text: String
    /// A query about the cluster whose answer must match `text`. Nil for plain text.
    public var claim: LessonQuery?
  }

  /// The title, taken from the first comment in the lesson file.
  public var title: String
  /// A one-line summary of what the reader learns.
  public var teaches: String
  public var settings: ClusterSettings
  public var pages: [Page]
  /// Likely mistakes that the parser found.
  public var warnings: [FileWarning] = []

  private static let wordsPerMinute: Int = 120
  /// Thinking about a question takes as long as reading this many words.
  private static let wordsPerQuestion: Int = 90

  /// An estimate such as `5 min`.
  public var readingTime: String {
    var words = 0
    for item in pages.flatMap({ $0.items }) {
      if case .paragraph(let paragraph) = item { words += paragraph.text.utf8.count { $0 == UInt8(ascii: " ") } + 1 }
      if case .question = item { words += Self.wordsPerQuestion }
    }
    let minutes = (words + Self.wordsPerMinute / 2) / Self.wordsPerMinute
    return "\(max(minutes, 1)) min"
  }
}

/// A question that the reader answers before continuing.
public struct LessonQuestion: Hashable, Sendable {
  public struct Option: Hashable, Sendable {
    public var text: String
    /// Whether this option is the correct answer. The flag is checked when the lesson runs.
    public var isRight: Bool
    /// What a reader who chooses this option is told. May be empty.
    public var explanation: String = ""
  }

  public var line: Int
  public var text: String
  /// The query that determines the correct option. It is evaluated when the lesson reaches its next paragraph or question.
  /// Nil if the run cannot decide the question, in which case the author's answer is unchecked.
  public var query: LessonQuery?
  /// The possible answers, in the order of the lesson file.
  public var options: [Option]
  /// Whether the reader answers by selecting a node. If so, each node is an option, and running the lesson determines which is correct.
  public var isAnsweredByNode = false
  /// The checked statements inside ``text``. They are evaluated at the point where the question is asked.
  public var claims: [Lesson.Span] = []

  /// Whether the reader only thinks about the question, having nothing to choose from.
  var isOpenEnded: Bool { query == nil && options.isEmpty }
}
