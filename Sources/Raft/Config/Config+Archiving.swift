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
    let flags: [WritableKeyPath<Config, Bool>] = [
      \.sendsOutgrownSnapshots, \.answersReadsOfLoneVoterAtOnce, \.appendsEagerly, \.avoidsStalls, \.votesByContentID,
      \.mergesMessages, \.hasRedactedPayloads,
    ]
    var bits: UInt64 = 0
    for (position, flag) in flags.enumerated() where self[keyPath: flag] { bits |= 1 << UInt64(position) }
    archive.serialize(&bits)
    // Reject unknown settings, because a replay without them would differ from the real run.
    if bits >> UInt64(flags.count) != 0 { archive.refuse("it uses a setting that this version does not know") }
    for (position, flag) in flags.enumerated() { self[keyPath: flag] = bits >> UInt64(position) & 1 == 1 }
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
