/// Mutants that serve reads or change the membership too early.
extension Replica {
  /// Whether a mutant serves reads now, or nil if it waits as a correct leader does.
  @inline(__always)
  var mutantIsReadable: Bool? {
    if broken.contains(.readsBeforeFirstCommit) { return true }
    return broken.contains(.readsBeforeNoop) ? hasCommittedInTerm : nil
  }

  @inline(__always)
  mutating func mutated(_ basis: ReadBasis) -> ReadBasis {
    var basis: ReadBasis = basis
    if broken.contains(.readsAtClassicCommit) { basis.commit = log.committed }
    if broken.contains(.readsUnconfirmed) { basis.isCertainToLead = true }
    return basis
  }
}

extension BrokenRules {
  /// Returns the round of reads that a heartbeat response confirms.
  @inline(__always)
  func mutated(readRound number: UInt64, among reads: ReadOnlyRequests) -> UInt64 {
    contains(.olderRoundsConfirmReads) ? reads.pending.last?.number ?? number : number
  }

  func mutated(_ readiness: ChangeReadiness) -> ChangeReadiness {
    var readiness: ChangeReadiness = readiness
    if contains(.confChangeDespitePending) { readiness.hasUnappliedChange = false }
    if contains(.confChangeBeforeNoop) { readiness.awaitsNoop = false }
    return readiness
  }
}
