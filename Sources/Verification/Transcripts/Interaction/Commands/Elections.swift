import Raft

extension InteractionEnvironment {
  /// `campaign 1`: starts an election at the node.
  mutating func campaign(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    try reportingRaftErrors { () throws(RaftError) in try nodes[position].raft.campaign() }
  }

  /// `forget-leader 1`: makes the node forget its leader, so that it can vote for another candidate.
  mutating func forgetLeader(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    try reportingRaftErrors { () throws(RaftError) in try nodes[position].raft.forgetLeader() }
  }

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

  /// `set-randomized-election-timeout 1 timeout=5`: overrides the node's randomized election timeout, in ticks, until its next role change.
  mutating func setRandomizedElectionTimeout(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    guard let values = directive.arguments.first(where: { $0.key == "timeout" })?.values, values.count == 1 else {
      throw .malformed(directive.error("expected timeout=TICKS"))
    }
    let ticks: Int = try parsing { () throws(TranscriptError) in try directive.number(values[0], of: "timeout") }
    if ticks == 0 { throw .malformed(directive.error("expected a timeout other than 0")) }
    nodes[position].raft.replica.randomizedElectionTimeout = ticks
  }
}
