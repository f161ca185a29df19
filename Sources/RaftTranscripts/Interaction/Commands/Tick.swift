extension InteractionEnvironment {
  /// `tick-election 1`: ticks the node for one base election timeout. Its randomized timeout may be longer.
  mutating func tickElection(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    for _ in 0..<nodes[position].config.electionTicks { nodes[position].raft.tick() }
  }

  /// `tick-heartbeat 1`: ticks the node for one heartbeat interval.
  mutating func tickHeartbeat(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    for _ in 0..<nodes[position].config.heartbeatTicks { nodes[position].raft.tick() }
  }
}
