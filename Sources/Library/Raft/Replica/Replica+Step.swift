extension Replica {
  /// Handles a message. Its term is checked first: a higher term makes the node a follower, and a message with a lower term is rejected
  /// or ignored.
  ///
  /// - Throws: ``RaftError`` if the message is rejected. The state is unchanged, except that a higher term may have been adopted.
  mutating func step(_ message: Message) throws(RaftError) {
    if let haltReason { throw refusal(afterHalt: haltReason) }
    if message.kind == .heartbeat { try haltIfStateIsLost(message) }
    trace(receiving: message)
    if message.term > term {
      // Don't adopt the term of an acknowledgement or vote that was copied to this proposer (rule E6.2). The node would forget the only
      // leader to which it can forward a proposal that has lost.
      if message.isCopy { return }
      if refusesDuringLease(message) { return }
      adoptHigherTerm(of: message)
    }
    if config.rules.sharesCommitInElections && (message.hasAttachments || message.isGrantedPreVote) { learnCommitPosition(from: message) }
    if message.term < term && message.term != 0 && !broken.acceptsOlderTerm(of: message.kind) {
      handleLowerTerm(message)
      return
    }
    switch message.kind {
    case .hup: hup(config.preVote ? .preElection : .election)
    case .storageAppendResponse:
      handleWritten(WriteAcknowledgement(message))
      handleWrittenSnapshot(in: message)
    case .storageApplyResponse: handleApplied(message.entries)
    case .vote, .preVote:
      // Rule T1: a promise still holds if another message has already brought this node into the candidate's term.
      if promiseTicks > 0 && refusesDuringLease(message) { return }
      handleVoteRequest(message)
    case .fastProposal: handleFastProposal(message)
    case .fastVote: handleFastResponse(message)
    case .propose where mayHold(message): submitOrHold(message)
    default: try stepByRole(message)
    }
    // Append nothing after a proposal, because its receipt is computed from the end of the log.
    if message.kind != .propose { submitHandovers() }
  }

  /// Passes fast proposals that have lost their indexes on to the leader as classic ones: this node's own, and those queued for other
  /// nodes.
  @inline(__always)
  mutating func submitHandovers() {
    if !proposer.lost.isEmpty { handOverLostProposals() }
    if !direct.heldHandovers.isEmpty { submitHeldHandovers() }
  }

  @inline(__always)
  mutating func stepByRole(_ message: Message) throws(RaftError) {
    switch role {
    case .leader: try withLeadership { (replica, leadership) throws(RaftError) in try replica.stepLeader(message, &leadership) }
    case .candidate, .preCandidate: try stepCandidate(message)
    case .follower: try stepFollower(message)
    }
  }

  /// Returns whether a vote request must be ignored because of the leader's lease. A node that has heard from a leader within the minimum
  /// election timeout neither votes nor updates its term (Raft thesis, section 4.2.3).
  private mutating func refusesDuringLease(_ message: Message) -> Bool {
    guard message.kind == .vote || message.kind == .preVote else { return false }
    let isForced = message.context == CampaignKind.transferContext
    let remaining: Int = voteBlockingTicks
    let isInLease = remaining > 0 && !broken.contains(.leaseNotHonoured)
    guard isInLease && !isForced else { return false }
    let last = log.lastPosition
    note(
      .info,
      "\(name) [logterm: \(last.term), index: \(last.index), vote: \(vote.hexadecimalName)] ignored \(message.kind) from "
        + "\(message.from.hexadecimalName) [logterm: \(message.logTerm), index: \(message.index)] at term \(term): "
        + "lease is not expired (remaining ticks: \(remaining))")
    record(
      .voteRefused(
        candidate: message.from, term: message.term, preVote: message.kind == .preVote,
        reason: .leaseNotExpired(ticksRemaining: remaining),
        candidateLast: EntryPosition(term: message.logTerm, index: message.index), ownLast: last))
    return true
  }

  /// Enters the term of a message, unless that is only the term that a pre-vote asks about.
  private mutating func adoptHigherTerm(of message: Message) {
    switch message.kind {
    case .preVote where !broken.contains(.preVoteRaisesTerm): return
    case .preVoteResponse where !message.reject:
      // Don't adopt the term of a granted pre-vote. It is the term that this node proposed, and no node has entered it yet.
      return
    default: break
    }
    note(
      .info,
      "\(name) [term: \(term)] received a \(message.kind) message with higher term from \(message.from.hexadecimalName) "
        + "[term: \(message.term)]")
    switch message.kind {
    case .append, .heartbeat, .snapshot: becomeFollower(term: message.term, leader: message.from)
    case .vote where config.rules.keepsElectionTimer && role != .leader: enterTerm(ofVoteRequest: message)
    default: becomeFollower(term: message.term, leader: noNode)
    }
  }

  private mutating func handleLowerTerm(_ message: Message) {
    switch message.kind {
    case .append where policies.refusesOlderTerms, .heartbeat where policies.refusesOlderTerms, .snapshot where policies.refusesOlderTerms:
      record(.ignored(message, .staleTerm(message.term, own: term, isAnswered: true)))
      send(Message(kind: .appendResponse, to: message.from, reject: true))
    case .heartbeat where config.checkQuorum || config.preVote, .append where config.checkQuorum || config.preVote:
      // The sender is a stale leader. Reply with the current term so that it steps down. Vote requests from this node would not have that
      // effect: with `checkQuorum`, nodes ignore vote requests during the leader's lease, and pre-vote requests never raise a node's term.
      record(.ignored(message, .staleTerm(message.term, own: term, isAnswered: true)))
      send(Message(kind: .appendResponse, to: message.from))
    case .vote where policies.refusesOlderTerms, .preVote:
      let last = log.lastPosition
      note(
        .info,
        "\(name) [logterm: \(last.term), index: \(last.index), vote: \(vote.hexadecimalName)] rejected \(message.kind) from "
          + "\(message.from.hexadecimalName) [logterm: \(message.logTerm), index: \(message.index)] at term \(term)")
      record(
        .voteRefused(
          candidate: message.from, term: message.term, preVote: message.kind == .preVote, reason: .staleTerm,
          candidateLast: EntryPosition(term: message.logTerm, index: message.index), ownLast: last))
      send(Message(kind: message.kind.voteResponseKind, to: message.from, term: term, reject: true))
    case .storageAppendResponse:
      if message.index != 0 {
        // Ignore an acknowledgement from an earlier term, because its entries may have been overwritten since. The write that replaced them
        // will be acknowledged separately.
        note(
          .info,
          "\(name) [term: \(term)] ignored entry appends from a \(message.kind) message with lower term [term: \(message.term)]")
        if broken.contains(.olderWritesCountByIndex) {
          countAsWritten(through: message.index)
          durableTerm = term
        }
      }
      acknowledgeInAnyTerm(WriteAcknowledgement(message))
      handleWrittenSnapshot(in: message)
    default:
      note(
        .info,
        "\(name) [term: \(term)] ignored a \(message.kind) message with lower term from \(message.from.hexadecimalName) "
          + "[term: \(message.term)]")
      record(.ignored(message, .staleTerm(message.term, own: term, isAnswered: false)))
    }
  }
}

extension Replica {
  /// Advances the logical clock by one tick.
  mutating func tick() {
    if haltReason != nil { return }
    tickLease()
    if log.readPause.tick() { resumeReading() }
    if role == .leader { withLeadership { $0.tickLeader(&$1) } } else { tickElection() }
    // A member that has been sent a snapshot gets no appends, so nothing else would notice the newer one (rule E9.2).
    if config.rules.avoidsMembershipStalls && snapshotOutgrown > 0 { sendAwaitedSnapshot() }
    if fastPath { tickProposals() }
    if !unplacedForwards.isEmpty { resendForwards() }
    if !reads.isEmpty { reads.tick(electionTicks: config.electionTicks) }
  }

  private mutating func tickElection() {
    electionElapsed += 1
    guard electionElapsed >= randomizedElectionTimeout, isPromotable else { return }
    electionElapsed = 0
    try? step(Message(kind: .hup, from: id))
  }

  private mutating func tickLeader(_ leadership: inout Leadership) {
    leadership.heartbeatElapsed += 1
    electionElapsed += 1
    if electionElapsed >= config.electionTicks {
      electionElapsed = 0
      if config.checkQuorum { checkQuorumIsActive() }
      guard role == .leader else { return }
      // Abort a leadership transfer that has not completed within an election timeout.
      leadership.transferee = noNode
      if fastPath { advanceFastTrack(&leadership) }
    }
    if leadership.heartbeatElapsed >= config.heartbeatTicks {
      leadership.heartbeatElapsed = 0
      broadcastHeartbeat(leadership)
    }
    if !leadership.readOnly.pending.isEmpty && !config.rules.legacy.waitsForLearnerToConfirmReads { confirmReadsAlone(&leadership) }
    if !leadership.snapshots.isEmpty { tickSnapshotTransfers(&leadership) }
    if policies.guardsProposalEndings { ageVotes(&leadership) }
    if config.rules.movesLosers { leadership.moves.ageWaiting() }
    if fastPath { tickUndecided(&leadership) }
  }

  /// CheckQuorum: the leader steps down unless a quorum has responded since the last check.
  mutating func checkQuorumIsActive() {
    if !tracker.quorumActive && !broken.contains(.lostQuorumIgnored) {
      note(.warning, "\(name) stepped down to follower since quorum is not active")
      if config.recordsDecisions { record(.quorumLost(count: count { tracker.progress[$0]?.recentActive == true ? true : nil })) }
      becomeFollower(term: term, leader: noNode)
    }
    // Mark all peers as inactive, so that they must respond again before the next check.
    let own = id
    tracker.updateEach { node, progress in if node != own { progress.recentActive = false } }
  }
}
