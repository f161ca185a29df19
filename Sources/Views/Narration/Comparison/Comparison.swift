import Explanations
import Runs
import Simulation
import TextFormats

/// Two states of a run, side by side in words.
package struct Comparison: Sendable {
  package let title: String
  /// The names of the two states.
  package let names: [String]
  package let conclusion: String
  package let topics: [RunDifference.Topic]
  /// The first of two events, or the last event that two branches share.
  package let event: Int
}

extension Run {
  /// Compares the states after two events of the current branch, field by field.
  package func compare(_ event: Int, _ other: Int) -> Comparison {
    let topics = RunDifference(from: moved(to: event), to: moved(to: other)).fields
    let conclusion = topics.isEmpty ? "The two states are identical." : "They differ in \(counted(topics.count, "field"))."
    return Comparison(
      title: "Events \(event) and \(other) of \(branches[branch].name)", names: ["event \(event)", "event \(other)"],
      conclusion: conclusion, topics: topics, event: event)
  }

  /// Compares the ends of the current branch and another. Given the current one, it takes its parent, or else the newest branch.
  ///
  /// - Returns: Nil if there is no other branch.
  package func compare(branch chosen: Branch.ID) -> Comparison? {
    let other = chosen == branch ? branches[branch].parent ?? revision?.source ?? branches.count - 1 : chosen
    guard other != branch, branches.indices.contains(other) else { return nil }
    return RunDifference(from: end(of: min(branch, other)), to: end(of: max(branch, other))).comparison
  }

  private func end(of branch: Branch.ID) -> Run {
    var end = self
    end.checkout(branch)
    return end
  }
}
