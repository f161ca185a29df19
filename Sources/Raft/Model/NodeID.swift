/// The identifier of a node of the cluster. No node has the number 0, and the two highest numbers name a node's own storage threads.
///
/// It is a type of its own, so that nobody gives an index or a term where a node is wanted. Number literals are nodes, and nodes make ranges:
/// `for id: NodeID in 1...3`. Where there may be no node, such as a leader that is unknown, the library has an optional.
@frozen
public struct NodeID: Hashable, Sendable {
  /// The identifier as a number.
  public var value: UInt64

  /// The node with a number.
  @inlinable
  public init(_ value: UInt64) { self.value = value }

  /// The node with a number that is not negative.
  @inlinable
  public init(_ value: some BinaryInteger) { self.value = UInt64(value) }

  /// Whether two identifiers name the same node.
  @inlinable
  public static func == (left: NodeID, right: NodeID) -> Bool { left.value == right.value }
}

/// What etcd/raft writes for "no node", on the wire and on disk. The state machine keeps it too, since an optional would take a second word.
@inlinable
package var noNode: NodeID { 0 }

extension NodeID {
  /// The target of messages to the node's own append thread (asynchronous storage writes, etcd/raft's `LocalAppendThread`).
  @inlinable
  public static var localAppendThread: NodeID { NodeID(UInt64.max) }

  /// The target of messages to the node's own apply thread (asynchronous storage writes, etcd/raft's `LocalApplyThread`).
  @inlinable
  public static var localApplyThread: NodeID { NodeID(UInt64.max - 1) }

  /// Whether the identifier names one of the node's own storage threads rather than a peer.
  @inlinable
  public var isLocalThread: Bool { self >= .localApplyThread }

  /// The node, or nil for `noNode`.
  @inlinable
  package var ifAny: NodeID? { self == noNode ? nil : self }
}

extension NodeID: ExpressibleByIntegerLiteral {
  /// The node with a number.
  @inlinable
  public init(integerLiteral value: UInt64) { self.value = value }
}

extension NodeID: Strideable {
  /// Whether one node has a lower number than another.
  @inlinable
  public static func < (left: NodeID, right: NodeID) -> Bool { left.value < right.value }

  /// The node whose number is so much higher.
  @inlinable
  public func advanced(by count: Int) -> NodeID { NodeID(value.advanced(by: count)) }

  /// How much higher the number of another node is.
  @inlinable
  public func distance(to other: NodeID) -> Int { value.distance(to: other.value) }
}

extension NodeID: LosslessStringConvertible {
  /// The node with a decimal number; nil if the text is none.
  public init?(_ text: some StringProtocol) {
    guard let value = UInt64(text) else { return nil }
    self.value = value
  }

  /// The decimal number.
  public var description: String { value.description }
}

extension Int {
  /// The number of a node, for example to find it in an array. It must fit.
  @inlinable
  public init(_ node: NodeID) { self.init(node.value) }
}
