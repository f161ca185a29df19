import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

/// A scenario with pages of text, questions, and claims that are checked by running it.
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
    /// A question, which the rest of the page answers.
    case question(LessonQuestion)
    case cue(LessonCue)
  }

  public struct Paragraph: Hashable, Sendable {
    public var spans: [Span]
    /// If set, the paragraph is a diagram of node groups instead of text.
    public var sets: LessonSets?

    public var text: String { spans.map(\.text).joined() }

    /// The text, or the diagram for a monospaced font.
    public var plainText: String { sets?.lines.joined(separator: "\n") ?? text }
  }

  public struct Span: Hashable, Sendable {
    public var line: Int
    public var text: String
    /// If set, `text` must be the answer to this query.
    public var claim: LessonQuery?
  }

  /// The first comment.
  public var title: String
  /// A one-line summary of what the reader learns.
  public var teaches: String
  public var settings: ClusterSettings
  public var pages: [Page]
  /// Likely mistakes that the parser found.
  public var warnings: [FileWarning] = []

  /// The number of claims in text, expectations and questions.
  public var claimCount: Int {
    pages.flatMap(\.items).reduce(0) { count, item in
      switch item {
      case .paragraph(let paragraph): count + paragraph.spans.count { $0.claim != nil }
      case .step(let step): if step.command.claim != nil { count + 1 } else { count }
      case .question(let question): count + 1 + question.claims.count
      case .cue: count
      }
    }
  }
}

/// A question that the reader answers before continuing.
public struct LessonQuestion: Hashable, Sendable {
  public struct Option: Hashable, Sendable {
    public var text: String
    /// Verified by running the lesson.
    public var isRight: Bool
  }

  public var line: Int
  public var text: String
  /// Evaluated at the next paragraph or question, to verify the options.
  public var query: LessonQuery
  /// In file order.
  public var options: [Option]
  /// Whether the reader answers by selecting a node. The options are then the nodes, and the run determines the right one.
  public var isPointedAt = false
  /// The claims inside ``text``. They are checked where the question is asked.
  public var claims: [Lesson.Span] = []
}
