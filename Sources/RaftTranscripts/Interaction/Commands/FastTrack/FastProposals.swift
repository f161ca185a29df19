extension InteractionEnvironment {
  /// `fast-proposals 2 off`: suspends new fast proposals at the node. The rest of the fast track keeps running.
  mutating func fastProposals(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    switch directive.arguments.dropFirst().map(\.key) {
    case ["on"]: nodes[position].raft.fastProposalsSuspended = false
    case ["off"]: nodes[position].raft.fastProposalsSuspended = true
    default: throw .malformed(directive.error("expected a node and on or off"))
    }
  }
}
