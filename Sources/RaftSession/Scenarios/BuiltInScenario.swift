import TextFormats

/// A scenario that ships with the program.
public struct BuiltInScenario: Hashable, Sendable {
  /// The name that selects the scenario, such as `fast-commit`.
  public var name: String
  public var text: String
  public var group: Group

  public enum Group: String, Hashable, Sendable, CaseIterable {
    case story = "How it works"
    /// Scenarios that show why a safety rule is needed by disabling it.
    case breakIt = "Break it: a safety rule is switched off, and something goes wrong"
  }

  init(_ name: String, _ bytes: [UInt8], _ group: Group = .story) {
    self.name = name
    self.group = group
    text = String(decoding: bytes, as: UTF8.self)
  }

  public var title: String { Scenario.title(of: SourceText.lines(of: text)) }

  /// Parses the scenario's text. A test checks that this succeeds for every built-in scenario.
  public func scenario() throws(ScenarioError) -> Scenario { try Scenario.parse(text, file: "\(name).fastraft") }

  /// All built-in scenarios, in the suggested reading order.
  public static let all: [BuiltInScenario] = stories + breakIt

  private static let stories: [BuiltInScenario] = [
    BuiltInScenario("first-steps", PackageResources.first_steps_fastraft),
    BuiltInScenario("fast-commit", PackageResources.fast_commit_fastraft),
    BuiltInScenario("classic-commit", PackageResources.classic_commit_fastraft),
    BuiltInScenario("contention", PackageResources.contention_fastraft),
    BuiltInScenario("split-vote", PackageResources.split_vote_fastraft),
    BuiltInScenario("leader-dies-after-fast-commit", PackageResources.leader_dies_after_fast_commit_fastraft),
    BuiltInScenario("leader-dies-with-minority", PackageResources.leader_dies_with_minority_fastraft),
    BuiltInScenario("partition", PackageResources.partition_fastraft),
    BuiltInScenario("crash-before-vote", PackageResources.crash_before_vote_fastraft),
    BuiltInScenario("lost-votes", PackageResources.lost_votes_fastraft),
    BuiltInScenario("late-joiner", PackageResources.late_joiner_fastraft),
  ]

  public static func named(_ name: String) -> BuiltInScenario? { all.first { $0.name == name } }
}
