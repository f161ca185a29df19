import Raft

extension InteractionEnvironment {
  /// `transfer-leadership from=1 to=4`: asks node 1 to transfer leadership to node 4.
  mutating func transferLeadership(_ directive: Directive) throws(DirectiveFailure) {
    guard let from = value("from", directive), let to = value("to", directive) else {
      throw .malformed(directive.error("expected from=LEADER to=NODE"))
    }
    let position = try position(of: from, directive)
    let target = try self.position(of: to, directive, mayBeDown: true)
    nodes[position].raft.transferLeader(to: nodes[target].id)
  }

  private func value(_ key: String, _ directive: Directive) -> String? {
    guard let values = directive.arguments.first(where: { $0.key == key })?.values, values.count == 1 else { return nil }
    return values[0]
  }
}
