extension Replica {
  /// Switches to a new role and term, resetting the election timer and replication progress.
  private mutating func reset(term newTerm: Term, state newState: RoleState) {
    if term != newTerm {
      term = newTerm
      vote = noNode
      proposer.taken = 0
      proposer.isMoveOffered = false
      proposer.reserved = 0
      proposer.contention.discardForwarded()
      if !config.rules.legacy.stepsAsideWithoutProof { proposer.noteNewTerm() }
      unplacedForwards = UnplacedForwards()
      slots.fresh = FreshSlots()
      direct.evidence = DirectEvidence()
    }
    if !config.rules.legacy.keepsPostponedReads { postponedReads = [] }
    leader = noNode
    leaderAcceptsVotesByID = false
    state = newState
    electionElapsed = 0
    randomizedElectionTimeout = config.electionTicks + (broken.contains(.timeoutsNotRandom) ? 0 : draw(below: config.electionTicks))
    let last = log.lastIndex
    let inflights = tracker.emptyInflights
    let own = id
    tracker.updateEach { node, progress in
      progress = PeerProgress(match: node == own ? last : 0, next: last + 1, inflights: inflights, isLearner: progress.isLearner)
    }
  }

  /// Becomes a follower in `newTerm`. `newLeader` is `noNode` if the leader is unknown.
  mutating func becomeFollower(term newTerm: Term, leader newLeader: NodeID) {
    reset(term: newTerm, state: .follower)
    leader = newLeader
    note(.info, "\(name) became follower at term \(term)")
    trace(.becomeFollower)
    record(.roleChanged(role: .follower, term: newTerm, leader: newLeader.ifAny))
  }

  /// Becomes a candidate in the next term.
  mutating func becomeCandidate() {
    precondition(role != .leader, "a leader does not campaign")
    reset(term: term + 1, state: .candidate(broken.mutated(Candidacy(), after: state)))
    vote = id
    // A node with a promise gets here only in a transfer, for which the leader has given up its lease (rule T4).
    promiseTicks = 0
    note(.info, "\(name) became candidate at term \(term)")
    trace(.becomeCandidate)
    record(.roleChanged(role: .candidate, term: term, leader: nil))
  }

  /// Becomes a pre-candidate, leaving the term and vote unchanged (Raft thesis, section 9.6).
  mutating func becomePreCandidate() {
    precondition(role != .leader, "a leader does not campaign")
    leader = noNode
    state = .preCandidate(CampaignVotes())
    note(.info, "\(name) became pre-candidate at term \(term)")
    record(.roleChanged(role: .preCandidate, term: term, leader: nil))
  }

  /// Becomes the leader: recovers the entries that voters reported, then appends a no-op (rules R10, R3).
  mutating func becomeLeader() {
    guard case .candidate(let candidacy) = state else { preconditionFailure("only a candidate is elected") }
    let recovered = fastPath ? recoveredEntries(from: candidacy) : []
    if checksItself { do throws(BrokenInvariant) { try checkRecovery(recovered, from: candidacy) } catch { haltOnViolation(error) } }
    if haltReason != nil { return }
    // Conservatively assume that the log contains a configuration change, so that no new one is accepted until the whole log is applied.
    let pendingConfIndex = broken.contains(.inheritedConfChangesForgotten) ? 0 : log.lastIndex
    var leadership = Leadership(pendingConfIndex: pendingConfIndex, noop: log.lastIndex + LogIndex(recovered.count) + 1)
    leadership.increaseUncommittedSize(by: inheritedUncommittedSize())
    reset(term: term, state: .leading)
    leader = id
    tracker.withProgress(id) { progress in
      progress.becomeReplicate()
      progress.recentActive = true
    }
    record(.roleChanged(role: .leader, term: term, leader: id))
    trace(.becomeLeader, in: .etcd)
    let voters = tracker.config.voters
    trace(.becomeLeader, in: .full, .grants(voters.voters.filter { candidacy.votes.vote(of: $0) == true }))
    inheritMoveSupport(&leadership)
    for entry in recovered { appendRecovered(entry, &leadership) }
    appendNoop(cause: .noop, &leadership)
    state = .leader(Boxed(wrappedValue: leadership))
    note(.info, "\(name) became leader at term \(term)")
  }
}
