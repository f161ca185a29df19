import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

/// A lesson: a scenario that is told, page by page, with claims that are checked by running it and questions that its run answers.
public struct Lesson: Hashable, Sendable {
  /// A page: narration, what is done, and questions, in order.
  public struct Page: Hashable, Sendable {
    /// Its position in the file, counted from 1.
    public var line: Int
    /// What it is about.
    public var title: String
    /// What is on it.
    public var items: [Item]
  }

  /// Something on a page.
  public enum Item: Hashable, Sendable {
    /// A paragraph of narration.
    case paragraph(Paragraph)
    /// A command or an expectation.
    case step(Scenario.Step)
    /// A question; what follows on the page answers it.
    case question(LessonQuestion)
  }

  /// A paragraph of narration.
  public struct Paragraph: Hashable, Sendable {
    /// Its parts, in order.
    public var spans: [Span]
    /// Groups of nodes that are drawn instead, where it is no text.
    public var sets: LessonSets?

    /// The paragraph as it is read.
    public var text: String { spans.map(\.text).joined() }

    /// The paragraph or the picture, as characters of one width show it.
    public var plainText: String { sets?.lines.joined(separator: "\n") ?? text }
  }

  /// A part of a paragraph.
  public struct Span: Hashable, Sendable {
    /// Its position in the file, counted from 1.
    public var line: Int
    /// What is read.
    public var text: String
    /// The question about the cluster whose answer the text is, when it makes a claim.
    public var claim: LessonQuery?
  }

  /// What it is called: its first comment.
  public var title: String
  /// What one knows after it, in one line.
  public var teaches: String
  /// How the cluster is set up.
  public var settings: ClusterSettings
  /// The pages.
  public var pages: [Page]
  /// Likely mistakes that the parser found.
  public var warnings: [FileWarning] = []

  /// How many claims it makes: those within sentences, expectations, and the answers of its questions.
  public var claimCount: Int {
    pages.flatMap(\.items).reduce(0) { count, item in
      switch item {
      case .paragraph(let paragraph): count + paragraph.spans.count { $0.claim != nil }
      case .step(let step): if step.command.claim != nil { count + 1 } else { count }
      case .question(let question): count + 1 + question.claims.count
      }
    }
  }
}

/// A question to think about before going on.
public struct LessonQuestion: Hashable, Sendable {
  /// An answer to choose.
  public struct Option: Hashable, Sendable {
    /// What it says.
    public var text: String
    /// Whether it is right; checked by running the lesson.
    public var isRight: Bool
  }

  /// Its position in the file, counted from 1.
  public var line: Int
  /// What is asked.
  public var text: String
  /// What the cluster is asked at the next stop to find out which option is right.
  public var query: LessonQuery
  /// The options, in the order of the file.
  public var options: [Option]
  /// Whether the reader answers by pointing at a node. The options are the nodes then, in their order; the run says which one is right.
  public var isPointedAt = false
  /// The claims inside ``text``. They are checked where the question is asked.
  public var claims: [Lesson.Span] = []
}
