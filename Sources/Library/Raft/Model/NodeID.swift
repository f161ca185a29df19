/// The identifier of a node. Zero is invalid, and the two highest values are reserved for a node's local storage threads.
///
/// This is a distinct type so that an index or term cannot be passed by mistake. It supports integer literals and ranges: `for id: NodeID
/// in 1...3`. The library uses an optional wherever a node may be absent, such as an unknown leader.
@frozen
public struct NodeID: Hashable, Sendable {
  /// The numeric value of the ID.
  public var value: UInt64

  /// Creates an ID with the given value.
  @inlinable
  public init(_ value: UInt64) { self.value = value }

  /// Creates an ID from a non-negative integer.
  @inlinable
  public init(_ value: some BinaryInteger) { self.value = UInt64(value) }

  /// Returns whether two IDs are equal.
  @inlinable
  public static func == (left: NodeID, right: NodeID) -> Bool { left.value == right.value }
}

/// etcd/raft's sentinel for "no node" on the wire and on disk. It is also used internally, because an optional `NodeID` would take more
/// than 8 bytes.
@inlinable
package var noNode: NodeID { 0 }

extension NodeID {
  /// The target of messages to the node's own append thread (asynchronous storage writes, etcd/raft's `LocalAppendThread`).
  @inlinable
  public static var localAppendThread: NodeID { NodeID(UInt64.max) }

  /// The target of messages to the node's own apply thread (asynchronous storage writes, etcd/raft's `LocalApplyThread`).
  @inlinable
  public static var localApplyThread: NodeID { NodeID(UInt64.max - 1) }

  /// Whether the ID refers to a local storage thread rather than a peer.
  @inlinable
  public var isLocalThread: Bool { self >= .localApplyThread }

  /// This ID, or nil if it is `noNode`.
  @inlinable
  package var ifAny: NodeID? { self == noNode ? nil : self }
}

extension NodeID: ExpressibleByIntegerLiteral {
  /// Creates an ID from an integer literal.
  @inlinable
  public init(integerLiteral value: UInt64) { self.value = value }
}

extension NodeID: Strideable {
  /// Orders IDs by numeric value.
  @inlinable
  public static func < (left: NodeID, right: NodeID) -> Bool { left.value < right.value }

  /// Returns the ID offset by `count`.
  @inlinable
  public func advanced(by count: Int) -> NodeID { NodeID(value.advanced(by: count)) }

  /// Returns the numeric distance from this ID to `other`.
  @inlinable
  public func distance(to other: NodeID) -> Int { value.distance(to: other.value) }
}

extension NodeID: LosslessStringConvertible {
  /// Parses a decimal ID, or returns nil if the text is not a valid number.
  public init?(_ text: some StringProtocol) {
    guard let value = UInt64(text) else { return nil }
    self.value = value
  }

  /// The ID in decimal.
  public var description: String { value.description }
}

extension Int {
  /// Converts a node ID to an integer, for example to index an array. Traps if the value doesn't fit.
  @inlinable
  public init(_ node: NodeID) { self.init(node.value) }
}
