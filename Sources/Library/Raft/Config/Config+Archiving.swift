extension Config: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&id)
    archive.serialize(&electionTicks)
    archive.serialize(&heartbeatTicks)
    archive.serialize(&applied)
    archive.serialize(&asyncStorageWrites)
    archive.serialize(&sendsVoteRequestsBeforeDurable)
    archive.serialize(&checkQuorum)
    archive.serialize(&preVote)
    archive.serialize(&readOnlyOption)
    archive.serialize(&disableProposalForwarding)
    archive.serialize(&disableConfChangeValidation)
    archive.serialize(&stepDownOnRemoval)
    archive.serialize(&takesTermlessMessages)
    serializeFlags(through: &archive)
    archive.serialize(&seed)
    archive.serialize(&recordsDecisions)
    serializeLimits(through: &archive)
    serializeFastTrack(through: &archive)
  }

  /// Archives the Boolean settings as one bit mask, so that a setting added after an archive was written reads as false.
  private mutating func serializeFlags(through archive: inout some StateArchive) {
    var bits: UInt64 = 0
    var count: UInt64 = 0
    forEachFlag { flag in
      if flag { bits |= 1 << count }
      count += 1
    }
    archive.serialize(&bits)
    forEachFlag { flag in
      flag = bits & 1 == 1
      bits >>= 1
    }
    // Reject unknown settings, because a replay without them would differ from the real run.
    if bits != 0 { archive.refuse("it uses a setting that this version does not know") }
  }

  /// Visits the Boolean settings in the order of their bits. A new one goes last.
  private mutating func forEachFlag(_ visit: (inout Bool) -> Void) {
    visit(&sendsOutgrownSnapshots)
    visit(&answersReadsOfLoneVoterAtOnce)
    visit(&appendsEagerly)
    visit(&avoidsStalls)
    visit(&votesByContentID)
    visit(&mergesMessages)
    visit(&hasRedactedPayloads)
    visit(&boundsProposals)
    visit(&usesTimedLeases)
    visit(&commitsDirectly)
    visit(&sharesCommitInElections)
    visit(&confirmsReadsAlone)
    visit(&avoidsMembershipStalls)
    visit(&guardsGrantedCommit)
    visit(&appliesAfterTermIsDurable)
    visit(&movesLosers)
    visit(&disablesFastProposals)
    visit(&avoidsDelays)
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
    archive.serialize(&fastVoteRepeatsMax)
    archive.serialize(&fastDecisionTicks)
    archive.serialize(&fastRetransmitTicks)
    archive.serialize(&fastBackOffTicksMax)
    archive.serialize(&yieldsUnderContention)
    archive.serialize(&fastProposalsMax)
  }
}
