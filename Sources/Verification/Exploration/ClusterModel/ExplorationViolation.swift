/// A violation of a safety property.
package struct ExplorationViolation: Hashable, Sendable, CustomStringConvertible {
  /// The properties that a search checks.
  package enum Property: String, Hashable, Sendable, CaseIterable {
    /// At most one value is ever committed at each index.
    case oneValue = "one-value"
    /// Leader-approved entries with the same index and term hold the same value.
    case logMatching = "log-matching"
    /// Each term has at most one leader. Only a single-message search can find a violation, because a macro-step search allows only one
    /// candidate per term.
    case oneLeader = "one-leader"
    /// A new leader has every committed value.
    case leaderCompleteness = "leader-completeness"
    /// A node that acknowledges the leader's entries has stored them.
    case trueAcknowledgement = "true-acknowledgement"
    /// A read observes every value that any node knows to be committed.
    case linearizable
    /// No node halts.
    case noHalt = "no-halt"
    /// The outcome that a proposer infers from a rejection agrees with the value committed at that index (rule E3). The proposer reports a
    /// commit only if its own value committed there, and retries at another index only if a different value did.
    case trueRejection = "true-rejection"
    /// A proposal whose moved entry commits is neither committed at another index nor handed over (rule E10).
    case oneIndex = "one-index"
  }

  /// The violated property.
  package var property: Property
  /// A human-readable account of the violation.
  package var explanation: String

  /// The property's name followed by the explanation.
  package var description: String { "\(property.rawValue): \(explanation)" }
}
