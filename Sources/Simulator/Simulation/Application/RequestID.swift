import Raft

/// Identifies a client request. Each node has one client, which numbers its requests from 1.
public struct RequestID: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// The node that the client is attached to.
  public var client: NodeID
  public var number: UInt64

  public init(client: NodeID, number: UInt64) {
    self.client = client
    self.number = number
  }

  /// Orders request IDs by client, then by request number.
  public static func < (left: RequestID, right: RequestID) -> Bool {
    (left.client, left.number) < (right.client, right.number)
  }

  /// The request ID as text, such as `S3's request 2`.
  public var description: String { "\(nodeName(client))'s request \(number)" }
}
