import Raft

/// A change of the membership that is to be proposed at the leader.
public struct MemberChange: Hashable, Sendable {
  /// What is to become of a node.
  public enum Kind: String, Hashable, Sendable, CaseIterable {
    /// It becomes a voter.
    case add
    /// It leaves.
    case remove
    /// It becomes a learner.
    case learner
  }

  /// What is to become of the node.
  public var kind: Kind
  /// The node.
  public var node: NodeID

  public init(kind: Kind, node: NodeID) {
    self.kind = kind
    self.node = node
  }

  /// The change as the core understands it.
  package var confChange: AnyConfChange { .v1(ConfChange(kind: kind.confChangeKind, node: node)) }

  /// The change in words: `make S6 a voter`.
  package var words: String {
    switch kind {
    case .add: "make \(nodeName(node)) a voter"
    case .remove: "remove \(nodeName(node))"
    case .learner: "make \(nodeName(node)) a learner"
    }
  }
}

extension MemberChange {
  /// Several changes in words, those of a kind together: `make S4 and S5 voters, and remove S2`.
  package static func words(for changes: [MemberChange]) -> String {
    let parts = Kind.allCases.compactMap { kind -> String? in
      let nodes = changes.filter { $0.kind == kind }.map(\.node)
      if nodes.count < 2 { return nodes.first.map { MemberChange(kind: kind, node: $0).words } }
      switch kind {
      case .add: return "make \(nodeNames(nodes)) voters"
      case .remove: return "remove \(nodeNames(nodes))"
      case .learner: return "make \(nodeNames(nodes)) learners"
      }
    }
    return parts.joined(separator: parts.contains { $0.contains(" and ") } ? ", and " : " and ")
  }
}

extension MemberChange.Kind {
  /// The kind as the core understands it.
  var confChangeKind: ConfChangeKind {
    switch self {
    case .add: .addNode
    case .remove: .removeNode
    case .learner: .addLearnerNode
    }
  }
}
