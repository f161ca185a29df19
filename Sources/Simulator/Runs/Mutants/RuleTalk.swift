import Simulation

/// A safety rule whose scenario is a talk: it shows a loss with the rule off, and then the same actions with the rule on.
package struct RuleTalk: Sendable {
  package enum Origin: String, Sendable {
    case fastRaft = "Fast Raft"
    /// A rule of the fast track that its paper does not have.
    case addition = "our addition"
    case raft = "Raft"
  }

  package let mutant: Mutant
  package let scenario: BuiltInScenario
  package let origin: Origin

  package static let all: [RuleTalk] =
    talks(["M2", "M9", "M8", "M8b", "M6"], from: .fastRaft) + talks(["M12", "M4"], from: .addition)
    + talks(
      ["voteForgotten", "logsNotCompared", "acknowledgementBeforeDurable", "olderTermsCommittedByCount", "readsUnconfirmed"], from: .raft)

  private static func talks(_ mutants: [String], from origin: Origin) -> [RuleTalk] {
    mutants.compactMap(Mutant.named).map { RuleTalk(mutant: $0, scenario: BuiltInScenario($0.scenarioName, in: .breakIt), origin: origin) }
  }
}
