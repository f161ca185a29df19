import Raft

/// A value that a client proposed during the simulation.
public struct Request: Hashable, Sendable {
  public var id: RequestID
  public var value: EntryValue
  /// The number of the event in which the client proposed the value.
  public var event: Int
}
