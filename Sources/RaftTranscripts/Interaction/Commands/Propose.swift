extension InteractionEnvironment {
  /// `propose 1 foo`: proposes the word at the node.
  mutating func propose(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    guard directive.arguments.count == 2, directive.arguments[1].values == nil else {
      throw .malformed(directive.error("expected a node and a word to propose"))
    }
    _ = try refusing { try nodes[position].raft.propose(Array(directive.arguments[1].key.utf8)) }
  }
}
