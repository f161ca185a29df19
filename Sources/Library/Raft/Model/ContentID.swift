/// A permanently unique identifier for a payload: the node that first proposed or appended it, that node's incarnation (its start count),
/// and a sequence number.
///
/// In the fast-track rules, "the same value" means the same content ID. IDs are assigned only when the fast track is enabled, and
/// configuration changes always carry ``none``.
public struct ContentID: Hashable, Comparable, Sendable {
  /// The node that assigned the ID.
  public var node: NodeID
  /// The number of times the node had started when it assigned the ID. This count persists across restarts.
  public var incarnation: UInt64
  /// The sequence number within that incarnation, starting at 1. Bit 52 marks a moved entry (rule E10), so store all 64 bits.
  public var sequence: UInt64

  /// Creates a content ID. The caller must ensure that no other payload has the same ID.
  public init(node: NodeID, incarnation: UInt64, sequence: UInt64) {
    self.node = node
    self.incarnation = incarnation
    self.sequence = sequence
  }

  /// The absence of an ID, used for classic entries and configuration changes.
  public static let none = ContentID(node: noNode, incarnation: 0, sequence: 0)

  /// Whether this is ``none``.
  public var isNone: Bool { node == noNode }

  /// Orders IDs by node, then incarnation, then sequence. This order breaks ties between values with equal votes.
  public static func < (left: ContentID, right: ContentID) -> Bool {
    if left.node != right.node { return left.node < right.node }
    if left.incarnation != right.incarnation { return left.incarnation < right.incarnation }
    return left.sequence < right.sequence
  }
}

/// A *moved* entry is a fast proposal that lost its index, and that the leader appended at a later one (rule E10.1). The mark is part of
/// the ID, so that a storage or a transport keeps it without knowing of it.
extension ContentID {
  /// The highest bit that a `Double` still holds exactly.
  @inline(__always)
  private static var movedBit: UInt64 { 1 << 52 }

  @inline(__always)
  package var isMoved: Bool { sequence & Self.movedBit != 0 }

  /// The ID of this proposal's moved entry.
  package var moved: ContentID { ContentID(node: node, incarnation: incarnation, sequence: sequence | Self.movedBit) }

  /// The ID under which the payload was proposed.
  package var original: ContentID { ContentID(node: node, incarnation: incarnation, sequence: sequence & ~Self.movedBit) }
}

extension ContentID: CustomStringConvertible {
  /// The ID formatted as `node.incarnation.sequence`, or `none` if there is no ID. A moved entry's ID ends in `*`.
  public var description: String {
    if isNone { return "none" }
    return "\(node).\(incarnation).\(original.sequence)" + (isMoved ? "*" : "")
  }
}

extension ContentID: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    if let aliases = encoder.aliases { return encoder.encode(aliases.alias(of: self)) }
    encoder.encode(node)
    encoder.encode(incarnation)
    encoder.encode(sequence)
  }
}

extension ContentID: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&node)
    archive.serialize(counter: &incarnation)
    archive.serialize(counter: &sequence)
  }
}
