import Raft

/// The result of a linearizable read.
public struct ReadAnswer: Hashable, Sendable {
  public var request: ReadRequest
  /// The value, or nil if the key does not exist.
  public var value: String?
  /// The node's applied index when it served the read.
  public var applied: LogIndex
  /// The number of the event in which the read was served.
  public var event: Int
}
