extension InteractionEnvironment {
  /// `report-unreachable 1 2`: reports to node 1 that node 2 is unreachable.
  mutating func reportUnreachable(_ directive: Directive) throws(DirectiveFailure) {
    let positions = try positions(directive)
    if positions.count != 2 {
      throw .refused("must specify exactly two node indexes: node on which to report, and reported node")
    }
    nodes[positions[0]].raft.reportUnreachable(nodes[positions[1]].id)
  }
}
