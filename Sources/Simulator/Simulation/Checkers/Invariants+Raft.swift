import HistoryChecker

extension Invariants {
  /// Returns the classic Raft rules that a checker's property depends on. Violations cite these when the fast track is disabled.
  static func classicRules(behind checker: String) -> String {
    switch checker {
    case ElectionSafety.name: "one vote a term, majority, durability"
    case OneVote.name: "one vote a term, durability"
    case LogMatching.name, ContentIdentity.name: "log matching"
    case LeaderAppendOnly.name: "leader append-only"
    case LeaderCompleteness.name: "election restriction, commit rule"
    case OneValue.name, AppliedAgree.name: "commit rule, election restriction"
    case CommitIndexesMonotone.name, AppliedBounded.name, NoHalt.name: "commit index"
    case DurablePromises.name, DurableApplies.name: "durability"
    case Linearizability.name: "read index"
    default: "thesis 6.3"
    }
  }

  /// Returns the statement of a property, without fast track terminology if the fast track is disabled.
  package static func property(of checker: String, fastPath: Bool) -> String {
    let property = catalogue.first { $0.name == checker }?.property ?? ""
    if fastPath { return property }
    return switch checker {
    case LogMatching.name: "Entries with the same index and term have the same value and the same preceding entry."
    case LeaderCompleteness.name: "A new leader's log holds every value that was committed in an earlier term."
    case CommitIndexesMonotone.name: "While a node runs, its commit index and applied index never decrease."
    case AppliedBounded.name: "A node applies nothing beyond its commit index."
    default: property
    }
  }
}
