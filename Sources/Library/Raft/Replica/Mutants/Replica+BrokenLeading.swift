/// Mutants that serve reads or change the membership too early.
extension Replica {
  /// Injects bugs for tests: whether a faulty leader serves reads before its no-op has committed. Nil for a correct leader.
  @inline(__always)
  var mutantIsReadable: Bool? {
    if broken.contains(.readsBeforeFirstCommit) { return true }
    return broken.contains(.readsBeforeNoop) ? hasCommittedInTerm : nil
  }

  /// Injects bugs for tests: a read misses fast commits, or skips the leadership check. A correct node gets `basis` back.
  @inline(__always)
  mutating func mutated(_ basis: ReadBasis) -> ReadBasis {
    var basis: ReadBasis = basis
    if broken.contains(.readsAtClassicCommit) { basis.commit = log.committed }
    if broken.contains(.readsUnconfirmed) { basis.isCertainToLead = true }
    return basis
  }
}

extension BrokenRules {
  /// Injects a bug for tests: the response to an old heartbeat confirms the newest read too. A correct node gets `number` back.
  @inline(__always)
  func mutated(readRound number: UInt64, among reads: ReadOnlyRequests) -> UInt64 {
    contains(.olderRoundsConfirmReads) ? reads.pending.last?.number ?? number : number
  }

  /// Injects bugs for tests: a leader accepts a membership change while another is pending, or before its no-op has committed. A correct
  /// node gets `readiness` back.
  func mutated(_ readiness: ChangeReadiness) -> ChangeReadiness {
    var readiness: ChangeReadiness = readiness
    if contains(.confChangeDespitePending) { readiness.hasUnappliedChange = false }
    if contains(.confChangeBeforeNoop) { readiness.awaitsNoop = false }
    return readiness
  }
}
