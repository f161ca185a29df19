/// Why a read index request was rejected.
public enum ReadRefusal: Hashable, Sendable, CustomStringConvertible {
  /// No leader is known. Try again after the next election.
  case noLeader

  /// A human-readable description of the reason.
  public var description: String { "there is no leader" }
}
