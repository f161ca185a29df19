extension Replica: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(term)
    for node in [vote, leader] { encoder.encode(node) }
    encoder.encode(state)
    encoder.encode(log)
    encoder.encode(slots)
    encoder.encode(tracker.config)
    // Only a leader's progress map matters, because a node resets the map when it becomes leader.
    if role == .leader { encoder.encode(tracker.progress) }
    encoder.encode(proposer)
    encoder.encode(isLearner)
    if leaderAcceptsVotesByID { encoder.encode("votes by ID") }
    if direct != DirectState() { encoder.encode(direct) }
    if nextProposalNumber > 0 && !encoder.omits(.counts) { encoder.encode(nextProposalNumber) }
    if !config.rules.legacy.keepsNoBooks { encodeBooks(into: &encoder) }
    // A `lastVoteTarget` from an earlier term is equivalent to nil, since it can never match again.
    encoder.encode(lastVoteTarget?.term == term ? lastVoteTarget : nil)
    encoder.encode(messages)
    encoder.encode(messagesAfterAppend)
    encoder.encode(postponedReads)
    encoder.encode(haltReason != nil)
    encodeClocks(into: &encoder)
  }

  private func encodeBooks(into encoder: inout StateEncoder) {
    encoder.encode(appendedForwards)
    encoder.encode(unplacedForwards)
    encoder.encode(termAtStart)
    encoder.encode(reads)
    encoder.encode(hearsSnapshotReports)
    encoder.encode(hasLostState)
    if isStoringLoss { encoder.encode("is storing its loss") }
  }

  private func encodeClocks(into encoder: inout StateEncoder) {
    // `electionElapsed` can matter even when timers are omitted. With CheckQuorum it determines the leader's lease, which affects
    // elections. With `avoidsStalls` it determines which track a new proposal takes.
    if !encoder.omits(.clocks) || config.checkQuorum || config.rules.avoidsStalls || role == .leader { encoder.encode(electionElapsed) }
    if promiseTicks > 0 { encoder.encode(promiseTicks) }
    if !encoder.omits(.clocks) {
      encoder.encode(randomizedElectionTimeout)
      encoder.encode(draws)
    }
  }
}

extension Replica: StateArchivable {
  /// Archives everything except the configuration and diagnostic state. Storage is archived separately.
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&term)
    archive.serialize(&vote)
    archive.serialize(&leader)
    archive.serialize(&state)
    archive.serialize(&log)
    archive.serialize(&slots)
    archive.serialize(&tracker)
    archive.serialize(&proposer)
    archive.serialize(&isLearner)
    archive.serialize(&lastVoteTarget, blank: LastVoteTarget(term: 0, leader: noNode)) { $0.serialize(&$1) }
    serializeQueues(through: &archive)
    // `snapshotOutgrown` is leader state, but the recording format stores it at this position for every role.
    var outgrown = snapshotOutgrown
    archive.serialize(counter: &outgrown)
    withLeadership { $1.snapshotOutgrown = outgrown }
    archive.serialize(natural: &electionElapsed)
    archive.serialize(natural: &randomizedElectionTimeout)
    archive.serialize(counter: &draws)
    archive.serialize(&haltReason, blank: "") { $0.serialize(&$1) }
    if config.rules.votesByContentID { archive.serialize(&leaderAcceptsVotesByID) }
    if config.rules.boundsProposals { serializeLifetimes(through: &archive) }
    if config.rules.usesTimedLeases { serializeLease(through: &archive) }
    if config.rules.commitsDirectly { serializeDirectCommits(through: &archive) }
    if config.appliesAfterTermIsDurable { archive.serialize(&durableTerm) }
    if config.rules.movesLosers { serializeMoves(through: &archive) }
    if config.rules.avoidsDelays { serializeResends(through: &archive) }
    if !config.rules.legacy.forwardsWithoutNumbers { serializeForwarding(through: &archive) }
    if !config.rules.legacy.keepsNoBooks { serializeBooks(through: &archive) }
    if !config.rules.legacy.resendsWholeBacklog { proposer.serializeResending(through: &archive) }
    if !config.rules.legacy.haltsBeforeLossIsStored { archive.serialize(&isStoringLoss) }
    if !config.rules.legacy.expectsEveryReport { withLeadership { $1.snapshots.serializeFailures(through: &archive) } }
  }

  /// Archives the state that recordings have had since release 0.13.
  private mutating func serializeBooks(through archive: inout some StateArchive) {
    archive.serialize(&appendedForwards)
    archive.serialize(&unplacedForwards)
    archive.serialize(&termAtStart)
    archive.serialize(&reads)
    archive.serialize(&hearsSnapshotReports)
    archive.serialize(&hasLostState)
    archive.serialize(&proposer.contention.steppingAsideCause, blank: .slowDisk) { $0.serialize(&$1) }
    archive.serialize(&proposer.contention.hasJustGained)
    withLeadership { archive.serialize(&$1.snapshots) }
  }

  /// Archives the queues that the next `Ready` drains.
  private mutating func serializeQueues(through archive: inout some StateArchive) {
    archive.serialize(&messages)
    archive.serialize(&messagesAfterAppend)
    archive.serialize(&postponedReads)
    archive.serialize(&readStates, blank: ReadState(index: 0, requestContext: []))
    archive.serialize(&fastOutcomes, blank: .unknown(content: .none, index: 0))
    archive.serialize(&snapshotRequest, blank: SnapshotRequest(node: noNode, newerThan: 0)) { $0.serialize(&$1) }
  }

  /// Archives the state that exists only with `ProtocolRules.boundsProposals`.
  private mutating func serializeLifetimes(through archive: inout some StateArchive) {
    archive.serialize(&slots.fresh)
    proposer.serializeLifetimes(through: &archive)
    archive.serialize(&fastHandovers, blank: .blank)
  }

  /// Archives the state that exists only with `ProtocolRules.usesTimedLeases`.
  private mutating func serializeLease(through archive: inout some StateArchive) {
    archive.serialize(natural: &promiseTicks)
    withLeadership { archive.serialize(&$1.lease) }
  }

  /// Archives the state that exists only with `ProtocolRules.commitsDirectly`.
  private mutating func serializeDirectCommits(through archive: inout some StateArchive) {
    archive.serialize(&direct.evidence)
    archive.serialize(&direct.isSuspended)
    archive.serialize(&direct.heldHandovers)
    withLeadership { _, leadership in
      archive.serialize(&leadership.direct)
      archive.serialize(&leadership.fast.newestDecided, blank: ContentID.none)
      leadership.fast.possibleEntries.serializeAges(through: &archive)
    }
  }

  /// Archives the state that exists only with `ProtocolRules.movesLosers`.
  private mutating func serializeMoves(through archive: inout some StateArchive) {
    proposer.serializeMoves(through: &archive)
    withLeadership { archive.serialize(&$1.moves) }
    if !config.rules.legacy.offersMovesOnlyToAll {
      withLeadership { archive.serialize(&$1.moves.objectors) }
    } else if config.rules.avoidsDelays {
      archive.serialize(&proposer.wasMoveOffered)
      withLeadership { archive.serialize(&$1.moves.presumedSupporters) }
    }
  }

  /// Archives the replication state that exists only with `ProtocolRules.avoidsDelays`.
  private mutating func serializeResends(through archive: inout some StateArchive) {
    for position in tracker.progress.indices { archive.serialize(counter: &tracker.progress[at: position].resendThrough) }
  }

  /// Archives the numbers of forwarded proposals, and where the leader has appended them. Recordings without rule D4 don't have these.
  private mutating func serializeForwarding(through archive: inout some StateArchive) {
    archive.serialize(counter: &nextProposalNumber)
    archive.serialize(&placements, blank: .blank)
    withLeadership { archive.serialize(&$1.forwarded) }
    for position in fastHandovers.indices { fastHandovers[position].serializeProposalNumber(through: &archive) }
  }
}
