import Raft

/// Several membership changes in one entry, made through a joint configuration (Raft thesis, section 4.3).
package struct JointChange: Hashable, Sendable {
  /// The changes, in order.
  package var changes: [MemberChange]
  /// Whether a joint configuration is used, and whether it is left automatically.
  package var transition: ConfChangeTransition

  package init(_ changes: [MemberChange], transition: ConfChangeTransition = .auto) {
    self.changes = changes
    self.transition = transition
  }

  /// The equivalent Raft configuration change.
  package var confChange: AnyConfChange {
    .v2(ConfChangeV2(transition: transition, changes: changes.map { ConfChangeSingle(kind: $0.kind.confChangeKind, node: $0.node) }))
  }

  /// A description such as `make S6 a voter and remove S2, using a joint configuration that ends only on request`.
  package var words: String {
    let parts = MemberChange.words(for: changes)
    switch transition {
    case .auto: return parts
    case .jointImplicit: return parts + ", using joint consensus that ends automatically"
    case .jointExplicit: return parts + ", using a joint configuration that ends only on request"
    }
  }
}

extension ConfChangeTransition {
  /// The keyword for this transition in the command language.
  package var word: String {
    switch self {
    case .auto: "auto"
    case .jointImplicit: "implicit"
    case .jointExplicit: "explicit"
    }
  }
}
