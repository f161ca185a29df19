import Raft

/// The result of a linearizable read.
package struct ReadAnswer: Hashable, Sendable {
  package var request: ReadRequest
  /// The value, or nil if the key does not exist.
  package var value: String?
  /// The node's applied index when it served the read.
  package var applied: LogIndex
  /// The number of the event in which the read was served.
  package var event: Int
}
