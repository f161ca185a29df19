import Raft

/// A client's proposal.
public struct Request: Hashable, Sendable {
  public var id: RequestID
  public var value: EntryValue
  /// The event in which it was proposed.
  public var event: Int
}
