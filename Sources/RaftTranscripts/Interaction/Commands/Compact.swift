import Raft

extension InteractionEnvironment {
  /// `compact 1 11`: compacts the node's log up to and including the index, then prints the remaining entries.
  mutating func compact(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    guard directive.arguments.count >= 2 else { throw .malformed(directive.error("expected a node and an index")) }
    let index = try refusing { try GoNumber.unsigned(directive.arguments[1].key) }
    try refusing { try nodes[position].raft.storage.memory.compact(to: index) }
    try showLog(position)
  }
}
