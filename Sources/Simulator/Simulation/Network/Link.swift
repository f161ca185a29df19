import Raft

/// A one-way connection between two nodes.
package struct Link: Hashable, Comparable, Sendable, CustomStringConvertible {
  package var from: NodeID
  package var to: NodeID

  package init(from: NodeID, to: NodeID) {
    self.from = from
    self.to = to
  }

  package var reversed: Link { Link(from: to, to: from) }

  /// The link as text, such as `S1>S2`.
  package var description: String { "\(nodeName(from))>\(nodeName(to))" }

  /// Orders links by sender, then by receiver.
  package static func < (left: Link, right: Link) -> Bool {
    (left.from, left.to) < (right.from, right.to)
  }

  /// Returns the links in both directions between two nodes.
  package static func both(_ one: NodeID, _ other: NodeID) -> [Link] {
    [Link(from: one, to: other), Link(from: other, to: one)]
  }

  /// Returns whether the link connects the two nodes, in either direction.
  package func joins(_ one: NodeID, _ other: NodeID) -> Bool { self == Link(from: one, to: other) || self == Link(from: other, to: one) }
}
