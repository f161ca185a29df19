import BuiltInFiles
import RaftSession

/// A lesson that is embedded in the program.
public struct BuiltInLesson: Hashable, Sendable {
  public enum Difficulty: String, Hashable, Sendable {
    case easy, medium, hard
  }

  /// The name on the command line, such as `leader-election`.
  public var name: String
  /// The contents of the lesson file.
  public var text: String
  /// How hard the exercise is. Nil for a lesson that sets no task.
  public var difficulty: Difficulty?
  /// The length of a lesson that is mostly movement and play, which its words do not measure.
  private let minutes: Int?

  init(_ name: String, difficulty: Difficulty? = nil, minutes: Int? = nil) {
    self.minutes = minutes
    self.difficulty = difficulty
    self.name = name
    text = BuiltInFile.text("\(name).lesson")
  }

  /// A one-line summary of what the reader learns.
  public var teaches: String { (try? lesson().teaches) ?? "" }

  public var title: String { (try? lesson().title) ?? "" }

  /// A lesson's reading time, such as `5 min`, or an exercise's difficulty.
  public var effort: String { statedEffort ?? (try? lesson().readingTime) ?? "" }

  /// Nil if the effort is estimated from the text.
  package var statedEffort: String? { difficulty?.rawValue ?? minutes.map { "\($0) min" } }

  /// Parses the lesson. A test checks that all built-in lessons are valid.
  ///
  /// - Throws: ``ScenarioError``.
  public func lesson() throws(ScenarioError) -> Lesson { try Lesson.parse(text, file: "\(name).lesson") }

  /// The lessons and exercises, in the order of the contents.
  public static let course: [BuiltInLesson] = CourseChapter.all.flatMap { $0.lessons }

  /// The lessons that set no task.
  public static let all: [BuiltInLesson] = course.filter { $0.difficulty == nil }

  public static func named(_ name: String) -> BuiltInLesson? { course.first { $0.name == name } }
}
