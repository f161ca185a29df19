extension Replica {
  /// Checks the invariants of each component, and that the components are consistent with each other. This method runs for every message,
  /// so it is declared `mutating` to keep the compiler from copying the replica.
  package mutating func checkInvariants() throws(BrokenInvariant) {
    try log.checkInvariants()
    try slots.checkInvariants()
    try slots.fresh.checkInvariants { slots.isFilled(at: $0) }
    try checkCommitIndexes()
    switch state {
    case .follower: break
    case .preCandidate: try invariant(leader == noNode, "asks for pre-votes, but follows node \(leader)")
    case .candidate:
      try invariant(vote == id, "is a candidate in term \(term), but votes for node \(vote)")
      try invariant(leader == noNode, "is a candidate, but follows node \(leader)")
    case .leader(let leadership): try checkLeader(leadership.wrappedValue)
    case .leading: throw BrokenInvariant(description: "the leader's state was borrowed and not returned")
    }
  }

  /// Checks rule R15. Without the fast track, only classically committed entries may be applied, as in etcd/raft. With the fast track, all
  /// self-approved entries must be beyond the end of the log.
  private mutating func checkCommitIndexes() throws(BrokenInvariant) {
    if fastPath {
      guard let slot = slots.firstIndex else { return }
      try invariant(slot > log.lastIndex, "the slot at index \(slot) is filled, but the log covers it up to \(log.lastIndex)")
      return
    }
    try invariant(
      log.applying <= log.committed, "index \(log.applying) was handed out to be applied, but only \(log.committed) is committed")
    try invariant(
      slots.isEmpty && log.fast == 0,
      "the fast track is off, but \(slots.entries.count) slots are filled, and \(log.fast) is committed fast"
    )
  }

  /// Checks that the leader's last entry is from the leader's term, and that no match index exceeds the leader's last log index.
  private mutating func checkLeader(_ leadership: Leadership) throws(BrokenInvariant) {
    try invariant(leader == id, "leads term \(term), but follows node \(leader)")
    let last = log.lastPosition
    try invariant(last.term == term, "leads term \(term), but its last entry, at index \(last.index), is of term \(last.term)")
    let noop = leadership.fast.noop
    try invariant(noop <= last.index, "its no-op should be at index \(noop), but the log ends at \(last.index)")
    try leadership.fast.possibleEntries.checkInvariants()
    try tracker.checkInvariants()
    guard fastPath, let own = tracker.progress.position(of: id) else { return }
    for position in tracker.progress.indices {
      let match = tracker.progress.match(at: position)
      try invariant(
        match <= last.index,
        "node \(tracker.progress.ids[position]) matches up to index \(match), but the leader's log ends at \(last.index)")
    }
    let match = tracker.progress.match(at: own)
    try invariant(
      match < log.unstable.offsetInProgress, "counts itself as holding index \(match), which was not even handed to its disk (R11)")
  }
}

/// Invariant checks that run at the moment of a fast commit or a recovery, because the resulting state would not reveal a violation.
extension Replica {
  /// In tests and simulations, verifies a fast commit independently (rule R5). If it is wrong, halts the node and returns false.
  @inline(__always)
  mutating func passesSelfCheck(_ commit: FastCommit, _ leadership: inout Leadership) -> Bool {
    guard checksItself else { return true }
    do throws(BrokenInvariant) {
      try invariant(commit.index == log.knownCommit + 1, "commits index \(commit.index) fast, but the one before it is not committed (R5)")
      for entry in commit.entries { try checkFastCommit(of: entry, leadership.fast.possibleEntries) }
    } catch {
      haltOnViolation(error)
      return false
    }
    return true
  }

  /// Checks rule R5: an entry that commits fast is from the leader's term, and a fast quorum of distinct voters holds it.
  package func checkFastCommit(of entry: Entry, _ possibleEntries: PossibleEntries) throws(BrokenInvariant) {
    try invariant(entry.term == term, "commits index \(entry.index) of term \(entry.term) fast, but leads term \(term) (R5)")
    let holders = holders(of: entry.content, at: entry.index, possibleEntries)
    let quorum = QuorumSize.fast(voters: tracker.config.voters.incoming.voters.count)
    try invariant(
      holders.count >= quorum,
      "commits index \(entry.index) fast, but only \(holders.count) voters hold its value, and \(quorum) are needed (R5)")
  }

  /// Checks rule R10: a quorum voted for this node, and any value that more than half of those voters reported at an index was recovered at
  /// that index.
  package func checkRecovery(_ recovered: [Entry], from candidacy: Candidacy) throws(BrokenInvariant) {
    try invariant(tracker.tally(candidacy.votes).result == .won, "leads term \(term) without a quorum of grants")
    let grants = tracker.voterNodes.filter { candidacy.votes.vote(of: $0) == true }
    var index = log.lastIndex + 1
    while true {
      var reports = grants.compactMap { $0 == id ? slots.entry(at: index) : candidacy.report(of: $0)?.entry(at: index) }
      reports.removeAll { $0.content.isMoved }
      if reports.isEmpty { return }
      let position = Int(index - log.lastIndex - 1)
      let choice = position < recovered.count ? recovered[position].content : .none
      // Avoid ``QuorumSize`` here, so that this check can catch a bug in it.
      for report in reports where 2 * reports.count(where: { $0.content == report.content }) > grants.count {
        try invariant(
          choice == report.content,
          "recovers \(choice) at index \(index), but more than half of the \(grants.count) voters that granted report \(report.content) (R10)"
        )
      }
      // Rule E5: recovery ends at the first index without a majority. Fast commits are in order, so nothing above it is committed.
      if config.rules.boundsProposals && position >= recovered.count { return }
      index += 1
    }
  }
}

extension Replica {
  /// Checks the invariants after a step, if self-checking is enabled.
  @inline(__always)
  mutating func checkInvariantsIfEnabled() {
    if stateBeforeStep != nil { checkStep() }
  }

  private mutating func checkStep() {
    guard let before = stateBeforeStep, haltReason == nil else { return }
    do throws(BrokenInvariant) {
      try checkInvariants()
      try checkInvariants(since: before)
    } catch { haltOnViolation(error) }
    stateBeforeStep = monotonicState
  }

  /// Halts the node because of an invariant violation.
  mutating func haltOnViolation(_ broken: BrokenInvariant) { halt(broken.description) }
}
