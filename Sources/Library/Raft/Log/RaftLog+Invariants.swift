extension RaftLog {
  /// Checks that compacted entries are committed, that committed entries are in the log, and that every applied entry was delivered to the
  /// application. The invariant `applied <= committed` holds only without the fast track (rule R15), so it is left to
  /// ``Replica/checkInvariants()``.
  @inline(__always)
  package func checkInvariants() throws(BrokenInvariant) {
    try unstable.checkInvariants()
    // While a snapshot is pending, the log may end before the commit index, as in etcd/raft (see `Unstable.lastIndex`).
    try invariant(committed <= lastIndex || unstable.snapshot != nil, "index \(committed) is committed, but the log ends at \(lastIndex)")
    try invariant(firstIndex <= committed + 1, "the log begins at index \(firstIndex), but only \(committed) is committed (R12)")
    if let term = unstable.termBefore, unstable.snapshot == nil, let stored = try? storage.term(at: unstable.offset - 1) {
      try invariant(
        stored == term, "the entry at index \(unstable.offset - 1) is remembered with term \(term), but stored with term \(stored)")
    }
    try invariant(applied <= applying, "index \(applied) is applied, but only \(applying) was handed to the application")
  }
}
