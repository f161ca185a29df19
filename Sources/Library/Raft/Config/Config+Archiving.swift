extension Config: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&id)
    archive.serialize(&electionTicks)
    archive.serialize(&heartbeatTicks)
    archive.serialize(&applied)
    archive.serialize(&asyncStorageWrites)
    archive.serialize(&rules.sendsVoteRequestsBeforeDurable)
    archive.serialize(&checkQuorum)
    archive.serialize(&preVote)
    archive.serialize(&readOnlyOption)
    archive.serialize(&disableProposalForwarding)
    archive.serialize(&disableConfChangeValidation)
    archive.serialize(&stepDownOnRemoval)
    archive.serialize(&rules.takesTermlessMessages)
    serializeFlags(through: &archive)
    archive.serialize(&seed)
    archive.serialize(&recordsDecisions)
    serializeLimits(through: &archive)
    serializeFastTrack(through: &archive)
  }

  /// Archives the Boolean settings as one bit mask, so that a setting added after an archive was written reads as false.
  private mutating func serializeFlags(through archive: inout some StateArchive) {
    var hasRevision: Bool = rules.revision > .original
    var bits: UInt64 = 0
    var count: UInt64 = 0
    forEachFlag(hasRevision: &hasRevision) { flag in
      if flag { bits |= 1 << count }
      count += 1
    }
    archive.serialize(&bits)
    forEachFlag(hasRevision: &hasRevision) { flag in
      flag = bits & 1 == 1
      bits >>= 1
    }
    // Reject unknown settings, because a replay without them would differ from the real run.
    if bits != 0 { archive.refuse("it uses a setting that this version does not know") }
    if hasRevision { archive.serialize(&rules.revision) } else { rules.revision = .original }
  }

  /// Visits the Boolean settings in the order of their bits. A new one goes last.
  private mutating func forEachFlag(hasRevision: inout Bool, _ visit: (inout Bool) -> Void) {
    visit(&rules.sendsOutgrownSnapshots)
    visit(&rules.answersReadsOfLoneVoterAtOnce)
    visit(&rules.appendsEagerly)
    visit(&rules.avoidsStalls)
    visit(&rules.votesByContentID)
    visit(&rules.mergesMessages)
    visit(&hasRedactedPayloads)
    visit(&rules.boundsProposals)
    visit(&rules.usesTimedLeases)
    visit(&rules.commitsDirectly)
    visit(&rules.sharesCommitInElections)
    visit(&rules.confirmsReadsAlone)
    visit(&rules.avoidsMembershipStalls)
    visit(&rules.guardsGrantedCommit)
    visit(&rules.appliesAfterTermIsDurable)
    visit(&rules.movesLosers)
    visit(&rules.disablesFastProposals)
    visit(&rules.avoidsDelays)
    visit(&rules.keepsElectionTimer)
    visit(&hasRevision)
  }

  private mutating func serializeLimits(through archive: inout some StateArchive) {
    archive.serialize(&sizePerMessageMax)
    archive.serialize(&committedSizePerReadyMax)
    archive.serialize(&uncommittedEntriesSizeMax)
    archive.serialize(&inflightMessagesMax)
    archive.serialize(&inflightBytesMax)
  }

  private mutating func serializeFastTrack(through archive: inout some StateArchive) {
    archive.serialize(&enableFastPath)
    archive.serialize(&fastWindow)
    archive.serialize(&rules.fastVoteRepeatsMax)
    archive.serialize(&rules.fastDecisionTicks)
    archive.serialize(&rules.fastRetransmitTicks)
    archive.serialize(&rules.fastBackOffTicksMax)
    archive.serialize(&rules.yieldsUnderContention)
    archive.serialize(&fastProposalsMax)
  }
}
