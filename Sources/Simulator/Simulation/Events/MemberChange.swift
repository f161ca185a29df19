import Raft

/// A membership change to propose at the leader.
package struct MemberChange: Hashable, Sendable {
  package enum Kind: String, Hashable, Sendable, CaseIterable {
    /// Adds the node as a voter, or promotes it if it is a learner.
    case add
    case remove
    /// Adds the node as a learner, or demotes it if it is a voter.
    case learner
  }

  package var kind: Kind
  package var node: NodeID

  package init(kind: Kind, node: NodeID) {
    self.kind = kind
    self.node = node
  }

  /// The equivalent Raft configuration change.
  package var confChange: AnyConfChange { .v1(ConfChange(kind: kind.confChangeKind, node: node)) }

  /// A description such as `make S6 a voter`.
  package var words: String {
    switch kind {
    case .add: "make \(nodeName(node)) a voter"
    case .remove: "remove \(nodeName(node))"
    case .learner: "make \(nodeName(node)) a learner"
    }
  }
}

extension MemberChange {
  /// Describes several changes, grouped by kind: `make S4 and S5 voters, and remove S2`.
  package static func words(for changes: [MemberChange]) -> String {
    let parts = Kind.allCases.compactMap { kind -> String? in
      let nodes = changes.filter { $0.kind == kind }.map { $0.node }
      if nodes.count < 2 { return nodes.first.map { MemberChange(kind: kind, node: $0).words } }
      switch kind {
      case .add: return "make \(nodeNames(nodes)) voters"
      case .remove: return "remove \(nodeNames(nodes))"
      case .learner: return "make \(nodeNames(nodes)) learners"
      }
    }
    let listsNodes: Bool = parts.count < changes.count
    return parts.joined(separator: listsNodes ? ", and " : " and ")
  }
}

extension MemberChange.Kind {
  var confChangeKind: ConfChangeKind {
    switch self {
    case .add: .addNode
    case .remove: .removeNode
    case .learner: .addLearnerNode
    }
  }
}
