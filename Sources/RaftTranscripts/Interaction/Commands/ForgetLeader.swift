extension InteractionEnvironment {
  /// `forget-leader 1`: makes the node forget its leader, so that it can vote for another candidate.
  mutating func forgetLeader(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    try refusing { try nodes[position].raft.forgetLeader() }
  }
}
