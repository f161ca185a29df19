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
    "a-rule-switched-off", "pre-vote", "a-lost-disk", "delays-and-time", "tour",
  ].map { BuiltInLesson($0) }

  public static func named(_ name: String) -> BuiltInLesson? { all.first { $0.name == name } }
}
