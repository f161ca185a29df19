extension InteractionEnvironment {
  /// `set-randomized-election-timeout 1 timeout=5`: overrides the node's randomized election timeout, in ticks, until its next role change.
  mutating func setRandomizedElectionTimeout(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    guard let values = directive.arguments.first(where: { $0.key == "timeout" })?.values, values.count == 1 else {
      throw .malformed(directive.error("expected timeout=TICKS"))
    }
    let ticks: Int = try understanding { () throws(TranscriptError) in try directive.number(values[0], of: "timeout") }
    if ticks == 0 { throw .malformed(directive.error("expected a timeout other than 0")) }
    nodes[position].raft.replica.randomizedElectionTimeout = ticks
  }
}
