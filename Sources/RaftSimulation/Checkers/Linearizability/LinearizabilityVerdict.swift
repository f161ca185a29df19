/// The result of a linearizability check.
public enum LinearizabilityVerdict: Hashable, Sendable {
  /// Some order of the operations explains every read.
  case linearizable
  /// No order of the operations explains every read.
  case violated
  /// The search reached its step limit.
  case undecided
}
