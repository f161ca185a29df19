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
    passFlags(through: &archive)
    archive.pass(&seed)
    archive.pass(&recordsDecisions)
    passLimits(through: &archive)
    passFastTrack(through: &archive)
  }

  /// These flags share one field, so an archive written before a flag existed reads it as false.
  private mutating func passFlags(through archive: inout some StateArchive) {
    let flags: [WritableKeyPath<Config, Bool>] = [
      \.sendsOutgrownSnapshots, \.answersReadsOfLoneVoterAtOnce, \.appendsEagerly, \.avoidsStalls, \.votesByContentID,
      \.mergesMessages, \.hasRedactedPayloads,
    ]
    var bits: UInt64 = 0
    for (position, flag) in flags.enumerated() where self[keyPath: flag] { bits |= 1 << UInt64(position) }
    archive.pass(&bits)
    // Replaying without a setting that the node had would show a run that never happened.
    if bits >> UInt64(flags.count) != 0 { archive.refuse("it uses a setting that this version does not know") }
    for (position, flag) in flags.enumerated() { self[keyPath: flag] = bits >> UInt64(position) & 1 == 1 }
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
