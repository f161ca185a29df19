/// A violation of a safety property.
public struct ExplorationViolation: Hashable, Sendable, CustomStringConvertible {
  /// The properties that a search checks.
  public enum Property: String, Hashable, Sendable, CaseIterable {
    /// At most one value is ever committed at each index.
    case oneValue = "one-value"
    /// Leader-approved entries with the same index and term hold the same value.
    case logMatching = "log-matching"
    /// Each term has at most one leader. Macro steps allow only one candidate per term, so only a single-message search can find two.
    case oneLeader = "one-leader"
    /// A new leader has every committed value.
    case leaderCompleteness = "leader-completeness"
    /// A node that acknowledges the leader's entries has stored them.
    case trueAcknowledgement = "true-acknowledgement"
    /// A read observes every value that any node knows to be committed.
    case linearizable
    /// No node halts.
    case noHalt = "no-halt"
    /// A rejection makes a proposer report a commit, or retry at another index, only if the committed value justifies it (rule E3).
    case trueRejection = "true-rejection"
  }

  /// The violated property.
  public var property: Property
  /// A human-readable account of the violation.
  public var explanation: String

  /// The property's name followed by the explanation.
  public var description: String { "\(property.rawValue): \(explanation)" }
}
