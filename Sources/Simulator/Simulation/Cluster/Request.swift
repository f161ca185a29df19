import Raft

/// A value that a client proposed during the simulation.
package struct Request: Hashable, Sendable {
  package var id: RequestID
  package var value: EntryValue
  /// The number of the event in which the client proposed the value.
  package var event: Int
}
