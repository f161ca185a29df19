import BuiltInFiles
import Raft
import TextFormats

/// A scenario that ships with the program.
package struct BuiltInScenario: Hashable, Sendable {
  /// The name that selects the scenario, such as `fast-commit`.
  package var name: String
  package var text: String
  package var group: Group

  package enum Group: String, Hashable, Sendable, CaseIterable {
    case story = "How it works"
    /// Scenarios that show why a safety rule is needed by disabling it.
    case breakIt = "Break it: a safety rule is switched off, and something goes wrong"
  }

  init(_ name: String, in group: Group) {
    self.name = name
    self.group = group
    text = BuiltInFile.text("\(name).fastraft")
  }

  package var title: String { Scenario.title(of: SourceText.lines(of: text)) }

  /// Parses the scenario's text. A test checks that this succeeds for every built-in scenario.
  package func scenario() throws(ScenarioError) -> Scenario { try Scenario.parse(text, file: "\(name).fastraft", rules: .current) }

  /// All built-in scenarios, in the suggested reading order.
  package static let all: [BuiltInScenario] = stories + breakIt

  private static let stories: [BuiltInScenario] = [
    "first-steps", "fast-commit", "classic-commit", "contention", "split-vote", "leader-dies-after-fast-commit",
    "leader-dies-with-minority", "partition", "crash-before-vote", "lost-votes", "late-joiner", "fast-raft-in-ten-minutes",
  ].map { BuiltInScenario($0, in: .story) }

  package static func named(_ name: String) -> BuiltInScenario? { all.first { $0.name == name } }
}
