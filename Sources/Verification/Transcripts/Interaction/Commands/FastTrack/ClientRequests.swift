import Raft

extension InteractionEnvironment {
  /// `fast-proposals 2 off`: suspends new fast proposals at the node. The rest of the fast track keeps running.
  mutating func fastProposals(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    switch directive.arguments.dropFirst().map({ $0.key }) {
    case ["on"]: nodes[position].raft.fastProposalsSuspended = false
    case ["off"]: nodes[position].raft.fastProposalsSuspended = true
    default: throw .malformed(directive.error("expected a node and on or off"))
    }
  }

  /// `read-index 1 foo`: requests a read index at node 1, with `foo` as the request context. The result appears in a later Ready.
  mutating func readIndex(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    guard directive.arguments.count == 2, directive.arguments[1].values == nil else {
      throw .malformed(directive.error("expected a node and a word"))
    }
    nodes[position].raft.readIndex(context: Array(directive.arguments[1].key.utf8))
  }
}
