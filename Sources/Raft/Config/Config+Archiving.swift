extension Config: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(&id)
    archive.pass(&electionTicks)
    archive.pass(&heartbeatTicks)
    archive.pass(&applied)
    archive.pass(&asyncStorageWrites)
    archive.pass(&sendsVoteRequestsBeforeDurable)
    archive.pass(&checkQuorum)
    archive.pass(&preVote)
    archive.pass(&readOnlyOption)
    archive.pass(&disableProposalForwarding)
    archive.pass(&disableConfChangeValidation)
    archive.pass(&stepDownOnRemoval)
    archive.pass(&takesTermlessMessages)
    // Both flags share one field, so that archives written before the second flag existed remain readable.
    var ways: UInt64 = (sendsOutgrownSnapshots ? 1 : 0) | (answersReadsOfLoneVoterAtOnce ? 2 : 0)
    archive.pass(&ways)
    (sendsOutgrownSnapshots, answersReadsOfLoneVoterAtOnce) = (ways & 1 != 0, ways & 2 != 0)
    archive.pass(&seed)
    archive.pass(&recordsDecisions)
    passLimits(through: &archive)
    passFastTrack(through: &archive)
  }

  private mutating func passLimits(through archive: inout some StateArchive) {
    archive.pass(&sizePerMessageMax)
    archive.pass(&committedSizePerReadyMax)
    archive.pass(&uncommittedEntriesSizeMax)
    archive.pass(&inflightMessagesMax)
    archive.pass(&inflightBytesMax)
  }

  private mutating func passFastTrack(through archive: inout some StateArchive) {
    archive.pass(&enableFastPath)
    archive.pass(&fastWindow)
    archive.pass(&fastVoteRepeatsMax)
    archive.pass(&fastDecisionTicks)
    archive.pass(&fastRetransmitTicks)
    archive.pass(&fastBackOffTicksMax)
    archive.pass(&yieldsUnderContention)
    archive.pass(&fastProposalsMax)
  }
}
