import RaftSession

/// A lesson that is embedded in the program.
public struct BuiltInLesson: Hashable, Sendable {
  /// The name on the command line, such as `leader-election`.
  public var name: String
  /// The contents of the lesson file.
  public var text: String

  private init(_ name: String, _ bytes: [UInt8]) {
    self.name = name
    text = String(decoding: bytes, as: UTF8.self)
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
    BuiltInLesson("what-is-a-log", PackageResources.what_is_a_log_lesson),
    BuiltInLesson("leader-election", PackageResources.leader_election_lesson),
    BuiltInLesson("split-votes-and-timers", PackageResources.split_votes_and_timers_lesson),
    BuiltInLesson("replication-and-commit", PackageResources.replication_and_commit_lesson),
    BuiltInLesson("log-repair", PackageResources.log_repair_lesson),
    BuiltInLesson("figure-8", PackageResources.figure_8_lesson),
    BuiltInLesson("safety-in-one-picture", PackageResources.safety_in_one_picture_lesson),
    BuiltInLesson("partitions-and-stale-leaders", PackageResources.partitions_and_stale_leaders_lesson),
    BuiltInLesson("reads", PackageResources.reads_lesson),
    BuiltInLesson("reads-by-lease", PackageResources.reads_by_lease_lesson),
    BuiltInLesson("snapshots", PackageResources.snapshots_lesson),
    BuiltInLesson("membership-changes", PackageResources.membership_changes_lesson),
    BuiltInLesson("the-fast-track", PackageResources.the_fast_track_lesson),
    BuiltInLesson("quorum-arithmetic", PackageResources.quorum_arithmetic_lesson),
    BuiltInLesson("contention-and-fall-back", PackageResources.contention_and_fall_back_lesson),
    BuiltInLesson("leader-dies-after-a-fast-commit", PackageResources.leader_dies_after_a_fast_commit_lesson),
    BuiltInLesson("why-the-new-leader-must-ask", PackageResources.why_the_new_leader_must_ask_lesson),
    BuiltInLesson("two-frontiers", PackageResources.two_frontiers_lesson),
    BuiltInLesson("a-rule-switched-off", PackageResources.a_rule_switched_off_lesson),
    BuiltInLesson("pre-vote", PackageResources.pre_vote_lesson),
    BuiltInLesson("a-lost-disk", PackageResources.a_lost_disk_lesson),
    BuiltInLesson("delays-and-time", PackageResources.delays_and_time_lesson),
    BuiltInLesson("tour", PackageResources.tour_lesson),
  ]

  public static func named(_ name: String) -> BuiltInLesson? { all.first { $0.name == name } }
}
