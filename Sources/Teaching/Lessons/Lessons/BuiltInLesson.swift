import BuiltInFiles
import Raft
import Runs

/// A lesson that is embedded in the program.
package struct BuiltInLesson: Hashable, Sendable {
  package enum Difficulty: String, Hashable, Sendable {
    case easy, medium, hard
  }

  /// The name on the command line, such as `leader-election`.
  package var name: String
  /// The contents of the lesson file.
  package var text: String
  /// How hard the exercise is. Nil for a lesson that sets no task.
  package var difficulty: Difficulty?
  /// The length of a lesson that is mostly movement and play, which its words do not measure.
  private let minutes: Int?

  init(_ name: String, difficulty: Difficulty? = nil, minutes: Int? = nil) {
    self.minutes = minutes
    self.difficulty = difficulty
    self.name = name
    text = BuiltInFile.text("\(name).lesson")
  }

  /// A one-line summary of what the reader learns.
  package var teaches: String { (try? lesson().teaches) ?? "" }

  package var title: String { (try? lesson().title) ?? "" }

  /// A lesson's reading time, such as `5 min`, or an exercise's difficulty.
  package var effort: String { statedEffort ?? (try? lesson().readingTime) ?? "" }

  /// Nil if the effort is estimated from the text.
  package var statedEffort: String? { difficulty?.rawValue ?? minutes.map { "\($0) min" } }

  /// Parses the lesson. A test checks that all built-in lessons are valid.
  ///
  /// - Throws: ``ScenarioError``.
  package func lesson() throws(ScenarioError) -> Lesson { try Lesson.parse(text, file: "\(name).lesson", rules: .current) }

  /// The lessons and exercises, in the order of the contents.
  package static let course: [BuiltInLesson] = CourseChapter.all.flatMap { $0.lessons }

  /// The lessons that set no task.
  package static let all: [BuiltInLesson] = course.filter { $0.difficulty == nil }

  package static func named(_ name: String) -> BuiltInLesson? { course.first { $0.name == name } }
}
