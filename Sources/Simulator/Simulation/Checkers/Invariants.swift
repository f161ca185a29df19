import HistoryChecker

/// The set of all safety checkers, which are run together on every observed state change.
package struct Invariants: Sendable {
  private var electionSafety = ElectionSafety()
  private var oneVote = OneVote()
  private var logMatching = LogMatching()
  private var leaderAppendOnly = LeaderAppendOnly()
  private var leaderCompleteness = LeaderCompleteness()
  private var oneValue = OneValue()
  private var oneIndex = OneIndex()
  private var contentIdentity = ContentIdentity()
  private var commitIndexesMonotone = CommitIndexesMonotone()
  private var appliedBounded = AppliedBounded()
  private var appliedAgree = AppliedAgree()
  private var exactlyOnce = ExactlyOnce()
  private var durablePromises = DurablePromises()
  private var durableApplies = DurableApplies()
  private var noHalt = NoHalt()

  package init() {}

  /// Passes an observation to every checker and returns the violations found.
  package mutating func check(_ observation: Observation, event: Int) -> [Violation] {
    var found: [Violation] = []
    Self.ask(&electionSafety, observation, event, &found)
    Self.ask(&oneVote, observation, event, &found)
    Self.ask(&logMatching, observation, event, &found)
    Self.ask(&leaderAppendOnly, observation, event, &found)
    Self.ask(&leaderCompleteness, observation, event, &found)
    Self.ask(&oneValue, observation, event, &found)
    Self.ask(&oneIndex, observation, event, &found)
    Self.ask(&contentIdentity, observation, event, &found)
    Self.ask(&commitIndexesMonotone, observation, event, &found)
    Self.ask(&appliedBounded, observation, event, &found)
    Self.ask(&appliedAgree, observation, event, &found)
    Self.ask(&exactlyOnce, observation, event, &found)
    Self.ask(&durablePromises, observation, event, &found)
    Self.ask(&durableApplies, observation, event, &found)
    Self.ask(&noHalt, observation, event, &found)
    return found
  }

  private static func ask<Asked: Checker>(
    _ checker: inout Asked, _ observation: Observation, _ event: Int, _ found: inout [Violation]
  ) {
    guard let explanation = checker.check(observation) else { return }
    found.append(Violation(checker: Asked.name, rule: Asked.rule, explanation: explanation, event: event))
  }

  /// The descriptions of all checkers, in the order they run.
  package static let catalogue: [InvariantDescription] = [
    describe(ElectionSafety.self), describe(OneVote.self), describe(LogMatching.self),
    describe(LeaderAppendOnly.self), describe(LeaderCompleteness.self), describe(OneValue.self), describe(OneIndex.self),
    describe(ContentIdentity.self), describe(CommitIndexesMonotone.self), describe(AppliedBounded.self), describe(AppliedAgree.self),
    describe(ExactlyOnce.self), describe(DurablePromises.self), describe(DurableApplies.self), describe(NoHalt.self),
    InvariantDescription(name: Linearizability.name, rule: Linearizability.rule, property: Linearizability.property),
  ]

  private static func describe(_ checker: (some Checker).Type) -> InvariantDescription {
    InvariantDescription(name: checker.name, rule: checker.rule, property: checker.property)
  }
}

/// Describes a safety property.
package struct InvariantDescription: Hashable, Sendable {
  /// The property's name, as written in the scenario command `expect violation NAME`.
  package var name: String
  /// The protocol rules that the safety property depends on.
  package var rule: String
  /// A one-sentence statement of the safety property.
  package var property: String
}
