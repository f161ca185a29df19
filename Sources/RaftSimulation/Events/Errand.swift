/// What only a leader can serve.
public enum Errand: Hashable, Sendable {
  /// A value for the log.
  case proposal
  /// A linearizable read.
  case read
  /// The transfer of its leadership.
  case transfer
}
