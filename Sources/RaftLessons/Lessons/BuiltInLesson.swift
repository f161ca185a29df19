import BuiltInFiles
import RaftSession

/// A lesson that is embedded in the program.
public struct BuiltInLesson: Hashable, Sendable {
  /// The name on the command line, such as `leader-election`.
  public var name: String
  /// The contents of the lesson file.
  public var text: String

  private init(_ name: String) {
    self.name = name
    text = BuiltInFile.text("\(name).lesson")
  }

  /// A one-line summary of what the reader learns.
  public var teaches: String { (try? lesson().teaches) ?? "" }

  public var title: String { (try? lesson().title) ?? "" }

  /// Parses the lesson. A test checks that all built-in lessons are valid.
  ///
  /// - Throws: ``ScenarioError``.
  public func lesson() throws(ScenarioError) -> Lesson { try Lesson.parse(text, file: "\(name).lesson") }

  /// All lessons in course order: Raft, the fast track, further topics, and the tour. Add new ones at the end to keep the numbers stable.
  public static let all: [BuiltInLesson] = [
    "what-is-a-log", "leader-election", "split-votes-and-timers", "replication-and-commit", "log-repair", "figure-8",
    "safety-in-one-picture", "partitions-and-stale-leaders", "reads", "reads-by-lease", "snapshots", "membership-changes", "the-fast-track",
    "quorum-arithmetic", "contention-and-fall-back", "leader-dies-after-a-fast-commit", "why-the-new-leader-must-ask", "two-frontiers",
    "a-rule-switched-off", "pre-vote", "a-lost-disk", "delays-and-time", "figure-7", "two-halves", "tour",
  ].map { BuiltInLesson($0) }

  /// The lessons that consist of one task, from easy to hard.
  public static let exercises: [BuiltInLesson] = [
    "elect-a-leader", "commit-a-value", "two-leaders", "open-the-fast-track", "elect-the-laggard", "lose-an-entry", "split-the-vote",
    "force-a-fall-back", "win-a-collision", "recover-a-value", "lose-a-committed-value", "read-a-stale-value", "wipe-out-a-commit",
    "lose-a-fast-commit", "vote-twice", "replay-figure-8",
  ].map { BuiltInLesson($0) }

  /// The lessons, followed by the exercises.
  public static let course: [BuiltInLesson] = all + exercises

  public static func named(_ name: String) -> BuiltInLesson? { course.first { $0.name == name } }
}
