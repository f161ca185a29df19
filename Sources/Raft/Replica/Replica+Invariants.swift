extension Replica {
  /// Checks that the parts of the state agree with each other, and each part with itself. Like all that runs with each message it is
  /// `mutating`, so that nothing is copied.
  package mutating func checkInvariants() throws(BrokenInvariant) {
    try log.checkInvariants()
    try slots.checkInvariants()
    try checkFrontiers()
    switch state {
    case .follower: break
    case .preCandidate: try invariant(leader == noNode, "asks for pre-votes, but follows node \(leader)")
    case .candidate:
      try invariant(vote == id, "is a candidate in term \(term), but votes for node \(vote)")
      try invariant(leader == noNode, "is a candidate, but follows node \(leader)")
    case .leader(let leadership): try checkLeader(leadership.wrappedValue)
    case .leading: throw BrokenInvariant(description: "a leader's function has kept the leadership")
    }
  }

  /// Rule R15: etcd/raft's order of the frontiers without the fast track; with it, slots stand above the log only.
  private mutating func checkFrontiers() throws(BrokenInvariant) {
    if fastPath {
      guard let slot = slots.firstIndex else { return }
      try invariant(slot > log.lastIndex, "the slot at index \(slot) is filled, but the log covers it up to \(log.lastIndex)")
      return
    }
    try invariant(
      log.applying <= log.committed, "index \(log.applying) was handed out to be applied, but only \(log.committed) is committed")
    try invariant(
      slots.isEmpty && log.fast == 0, "the fast path is off, but \(slots.entries.count) slots are filled, and \(log.fast) is committed fast"
    )
  }

  /// What holds at a leader: the last entry is of its term, and it knows of no log that is longer than its own.
  private mutating func checkLeader(_ leadership: Leadership) throws(BrokenInvariant) {
    try invariant(leader == id, "leads term \(term), but follows node \(leader)")
    let last = log.lastPosition
    try invariant(last.term == term, "leads term \(term), but its last entry, at index \(last.index), is of term \(last.term)")
    let noop = leadership.fast.noop
    try invariant(noop <= last.index, "its no-op is to stand at index \(noop), but the log ends at \(last.index)")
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

/// What is checked where it happens, because the state afterwards does not show it.
extension Replica {
  /// Rule R5: the next index commits fast, whose entry is of the leader's term, and which a fast quorum of voters holds, each counted once.
  package func checkFastCommit(of entry: Entry, _ possibleEntries: PossibleEntries) throws(BrokenInvariant) {
    try invariant(entry.index == log.frontier + 1, "commits index \(entry.index) fast, but the one before it is not committed (R5)")
    try invariant(entry.term == term, "commits index \(entry.index) of term \(entry.term) fast, but leads term \(term) (R5)")
    let holders = holders(of: entry.content, at: entry.index, possibleEntries)
    let quorum = QuorumSize.fast(voters: tracker.config.voters.incoming.voters.count)
    try invariant(
      holders.count >= quorum, "commits index \(entry.index) fast, but \(holders.count) voters hold its value, and \(quorum) have to (R5)")
  }

  /// Rule R10: a quorum has granted, and what more than half of it reports at an index is recovered there.
  package func checkRecovery(_ recovered: [Entry], from candidacy: Candidacy) throws(BrokenInvariant) {
    try invariant(tracker.tally(candidacy.votes).result == .won, "leads term \(term) without a quorum of grants")
    let grants = tracker.voterNodes.filter { candidacy.votes.vote(of: $0) == true }
    var index = log.lastIndex + 1
    while true {
      let reports = grants.compactMap { $0 == id ? slots.entry(at: index) : candidacy.report(of: $0)?.entry(at: index) }
      if reports.isEmpty { return }
      let position = Int(index - log.lastIndex - 1)
      let choice = position < recovered.count ? recovered[position].content : .none
      // Counted without ``QuorumSize``, so that a fault there is noticed here.
      for report in reports where 2 * reports.count(where: { $0.content == report.content }) > grants.count {
        try invariant(
          choice == report.content,
          "recovers \(choice) at index \(index), but more than half of the \(grants.count) voters that granted report \(report.content) (R10)"
        )
      }
      index += 1
    }
  }
}

extension Replica {
  /// Checks the state after a step, if the node checks itself.
  @inline(__always)
  mutating func checkItself() {
    if stateBeforeStep != nil { checkStep() }
  }

  private mutating func checkStep() {
    guard let before = stateBeforeStep, haltReason == nil else { return }
    do throws(BrokenInvariant) {
      try checkInvariants()
      try checkInvariants(since: before)
    } catch { object(error) }
    stateBeforeStep = monotonicState
  }

  /// Stops the node for what is wrong with its state, as for everything that must never be.
  mutating func object(_ broken: BrokenInvariant) { halt(broken.description) }
}
