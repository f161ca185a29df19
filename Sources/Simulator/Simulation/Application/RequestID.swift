import Raft

/// Identifies a client request. Each node has one client, which numbers its requests from 1.
package struct RequestID: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// The node that the client is attached to.
  package var client: NodeID
  package var number: UInt64

  package init(client: NodeID, number: UInt64) {
    self.client = client
    self.number = number
  }

  /// Orders request IDs by client, then by request number.
  package static func < (left: RequestID, right: RequestID) -> Bool {
    (left.client, left.number) < (right.client, right.number)
  }

  /// The request ID as text, such as `S3's request 2`.
  package var description: String { "\(nodeName(client))'s request \(number)" }
}
