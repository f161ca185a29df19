/// Why a read index cannot be had now.
public enum ReadRefusal: Hashable, Sendable, CustomStringConvertible {
  /// No leader is known. Ask again after the next election.
  case noLeader

  /// The reason in words.
  public var description: String { "there is no leader" }
}
