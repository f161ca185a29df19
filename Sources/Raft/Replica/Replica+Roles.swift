extension Replica {
  /// Forgets what belonged to the former term, and takes a role with what it has.
  private mutating func reset(term newTerm: Term, state newState: RoleState) {
    if term != newTerm {
      term = newTerm
      vote = noNode
      proposer.taken = 0
      proposer.contention.forgetPassed()
    }
    leader = noNode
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

  /// Follows `newLeader`, or nobody yet, in `newTerm`.
  mutating func becomeFollower(term newTerm: Term, leader newLeader: NodeID) {
    reset(term: newTerm, state: .follower)
    leader = newLeader
    note(.info, "\(name) became follower at term \(term)")
    trace(.becomeFollower)
    record(.roleChanged(role: .follower, term: newTerm, leader: newLeader.ifAny))
  }

  /// Asks for votes in the next term.
  mutating func becomeCandidate() {
    precondition(role != .leader, "a leader does not campaign")
    reset(term: term + 1, state: .candidate(Candidacy(after: state, broken: broken)))
    vote = id
    note(.info, "\(name) became candidate at term \(term)")
    trace(.becomeCandidate)
    record(.roleChanged(role: .candidate, term: term, leader: nil))
  }

  /// Asks whether it would be elected. Term and vote stay as they are (Raft thesis, section 9.6).
  mutating func becomePreCandidate() {
    precondition(role != .leader, "a leader does not campaign")
    leader = noNode
    state = .preCandidate(CampaignVotes())
    note(.info, "\(name) became pre-candidate at term \(term)")
    record(.roleChanged(role: .preCandidate, term: term, leader: nil))
  }

  /// Leads: recovers what its voters reported, then appends the no-op of its term (rules R10, R3).
  mutating func becomeLeader() {
    guard case .candidate(let candidacy) = state else { preconditionFailure("only a candidate is elected") }
    let recovered = fastPath ? recoveredEntries(from: candidacy) : []
    if checksItself { do throws(BrokenInvariant) { try checkRecovery(recovered, from: candidacy) } catch { object(error) } }
    if haltReason != nil { return }
    // The whole log counts as a pending configuration change, so that none is proposed before it is applied.
    let pendingConfIndex = broken.contains(.inheritedConfChangesForgotten) ? 0 : log.lastIndex
    var leadership = Leadership(pendingConfIndex: pendingConfIndex, noop: log.lastIndex + LogIndex(recovered.count) + 1)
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
    for entry in recovered { appendRecovered(entry, &leadership) }
    appendNoop(cause: .noop, &leadership)
    state = .leader(Boxed(wrappedValue: leadership))
    note(.info, "\(name) became leader at term \(term)")
  }
}
