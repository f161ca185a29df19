/// The fields that a node's fingerprint in `fastraft explore` may ignore, each with the reason.
enum NotInNodeFingerprint {
  static let reasons = [
    "raft.isAsync": setting, "raft.replica.broken": setting, "raft.slotCheck": "inactive in a search",
    "raft.checksStorage": setting, "raft.replica.policies": setting,
    "raft.replica.durableTerm": "the term on the disk", "raft.memberships": "follows from the applied changes",
    "raft.previousSoftState": settled, "raft.previousHardState": settled, "raft.stepsOnAdvance": settled,
    "raft.replica.messages": settled, "raft.replica.messagesAfterAppend": settled,
    "raft.replica.readStates": settled, "raft.replica.fastOutcomes": settled,
    "raft.replica.fastHandovers": settled, "raft.replica.snapshotRequest": settled,
    "raft.replica.placements": settled, "raft.awaitedChanges": settled, "raft.replica.log.confChanges": "follows from the log",
    "raft.replica.log.readPause": "no disk fails to read there",
    "raft.replica.messageCountLast": room,
    "raft.replica.messageAfterAppendCountLast": room,
    "raft.replica.postponedReads": "a copy of the node serves each read",
    "raft.replica.electionElapsed": clock, "raft.replica.randomizedElectionTimeout": clock, "raft.replica.draws": clock,
    "raft.replica.promiseTicks": "the search does not support timed leases",
    "raft.replica.stateBeforeStep": "follows from the state; only the checks after the next step read it",
    "raft.replica.decisions": "history; no node reads it",
    "raft.replica.directCommit": "history; no node reads it",
    "raft.replica.logger": listener, "raft.replica.traceLogger": listener, "raft.replica.recorder": listener,
    "raft.replica.isRecorded": listener,
    // The log and the self-approved entries.
    "raft.replica.log.storage": together, "raft.replica.log.unstable": together,
    "raft.replica.log.lastWritten": "a cache of the storage",
    "raft.replica.log.applyingSizeMax": setting, "raft.replica.log.applyingSize": bytes, "raft.replica.log.applyingPaused": bytes,
    "raft.replica.slots.stableSequence": written, "raft.replica.slots.acceptedSequence": written,
    "raft.replica.slots.writes": settled, "raft.replica.slots.writeCountLast": room,
    "raft.replica.slots.keepsFormer": setting, "raft.replica.slots.formerEntries": "only a mutant keeps them",
    // Membership.
    "raft.replica.tracker.config": "changes only where a change is planned; its stage is in the fingerprint there",
    "raft.replica.tracker.inflightMessagesMax": setting, "raft.replica.tracker.inflightBytesMax": setting,
    // The node's own proposals.
    "raft.replica.proposer.node": "the node's own name, which its settings have too",

    "raft.replica.proposer.inFlight": clients, "raft.replica.proposer.firstIndex": clients, "raft.replica.proposer.lastIndex": clients,
    "raft.replica.proposer.isInOrder": clients, "raft.replica.proposer.resolvedCount": clients,
    "raft.replica.proposer.taken": clients, "raft.replica.proposer.contention": clients, "raft.replica.proposer.lost": clients,
    "raft.replica.nextProposalNumber": clients, "raft.replica.appendedForwards": clients, "raft.replica.unplacedForwards": clients,
    "raft.replica.termAtStart": clients, "raft.replica.reads": "a copy of the node serves each read",
    "raft.replica.direct": clients, "raft.replica.proposer.isMoveOffered": clients,
    "raft.replica.proposer.resendTimer": clients,
    "raft.replica.proposer.wasMoveOffered": "in a search, every leader offers moves",
    "raft.replica.proposer.sequence": "set by the search before each step that may need a name",
  ]

  private static let setting = "a setting, which does not change"
  private static let settled = "always drained by the end of a step"
  private static let room = "a capacity hint"
  private static let clock = "elections are not triggered by clocks"
  private static let listener = "an observer that does not affect the node"
  private static let together = "the stable and unstable parts of a log are only valid together"
  private static let bytes = "follows from the entries that are being applied: the limit is one byte, or out of reach"
  private static let written = "identifies writes; pending writes are in the fingerprint"
  private static let clients = "clients are external, so no node has proposals of its own"
}
