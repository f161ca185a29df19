extension InteractionEnvironment {
  /// `campaign 1`: starts an election at the node.
  mutating func campaign(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    try refusing { try nodes[position].raft.campaign() }
  }
}
