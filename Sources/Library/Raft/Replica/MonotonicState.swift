/// The parts of a node's state that must never regress in a step.
package struct MonotonicState: Hashable, Sendable {
  var term: Term = 0
  var vote: NodeID = noNode
  var committed: LogIndex = 0
  var fast: LogIndex = 0
  var applying: LogIndex = 0
  /// The last log index, if the node is the leader.
  var ledThrough: LogIndex?

  init() {}
}

extension Replica {
  /// A copy of the values that must never regress, to be compared with their values after the node's next step.
  var monotonicState: MonotonicState {
    var now = MonotonicState()
    now.term = term
    now.vote = vote
    now.committed = log.committed
    now.fast = log.fast
    now.applying = log.applying
    now.ledThrough = role == .leader ? log.lastIndex : nil
    return now
  }

  /// Checks that the last step did not regress any state.
  mutating func checkInvariants(since before: MonotonicState) throws(BrokenInvariant) {
    try invariant(term >= before.term, "its term fell from \(before.term) to \(term)")
    if term == before.term {
      try invariant(
        vote == before.vote || before.vote == noNode, "it voted for node \(before.vote) in term \(term), and now for node \(vote)")
      if let last = before.ledThrough, role == .leader {
        try invariant(log.lastIndex >= last, "it leads term \(term), and its log was truncated from index \(last) to \(log.lastIndex)")
      }
    }
    try invariant(log.committed >= before.committed, "its commit index fell from \(before.committed) to \(log.committed)")
    try invariant(log.fast >= before.fast, "its fast commit index fell from \(before.fast) to \(log.fast) (R15)")
    try invariant(
      log.fast == before.fast || log.fast <= log.lastIndex,
      "its fast commit index rose to \(log.fast), but its log ends at \(log.lastIndex) (R15)")
    try invariant(
      log.applying == before.applying || log.applying <= log.knownCommit,
      "index \(log.applying) was handed out to be applied, but only \(log.knownCommit) is committed")
  }
}
