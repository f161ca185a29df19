/// The fields that the state encoding omits, each with the reason.
enum NotEncoded {
  /// Types whose fields are only valid together, so the tests replace them as a whole. The contents of a `Boxed` are tested separately.
  static let wholes = ["Boxed", "FrontTrimmedArray", "PagedArray", "LinkTable", "Inflights", "SnapshotContent"]

  /// The fields omitted from every encoding.
  static let always = [
    // Fields of the Raft core.
    "Replica.config": setting, "Replica.policies": setting, "Replica.broken": setting,
    "Replica.logger": listener, "Replica.traceLogger": listener, "Replica.recorder": listener,
    "Replica.isRecorded": listener,
    "Replica.decisions": record, "Replica.directCommit": record,
    "Replica.stateBeforeStep": "follows from the state; only the checks after the next step read it",
    "Replica.messageCountLast": room,
    "Replica.messageAfterAppendCountLast": room,
    "Replica.readStates": taken, "Replica.fastOutcomes": taken, "Replica.fastHandovers": taken,
    "Replica.snapshotRequest": taken, "Replica.placements": taken,
    "RaftLog.confChanges": "follows from the log",
    "RaftLog.readPause": "no simulated disk fails to read",
    "Replica.tracker.inflightMessagesMax": setting, "Replica.tracker.inflightBytesMax": setting,
    "RawNode<MemoryStorage>.isAsync": setting,
    "RawNode<MemoryStorage>.slotCheck": "only its held votes matter later, and those are encoded",
    "RawNode<MemoryStorage>.checksStorage": setting, "Replica.durableTerm": "the term on the disk",
    "RawNode<MemoryStorage>.memberships": "follows from the applied changes", "AwaitedConfChanges.changes": "follows from the indexes",
    "RaftLog.applyingSizeMax": setting, "RaftLog.lastWritten": "a cache of the storage",
    "RaftLog.storage": "a box; the storage in it is compared by itself", "Unstable.termBefore": "follows from what is stored",
    "SelfApprovedSlots.keepsFormer": setting, "SelfApprovedSlots.writeCountLast": room,
    "MemoryStorage.compactsBeyondCommit": setting,
    "MemoryStorage.hasServedNode": "true for every disk that has an entry",
    "FastLeadership.wasOpen": record,
    "FastProposer.node": "the node's own name",
    "FastProposer.firstIndex": "follows from what is in flight", "FastProposer.lastIndex": "follows from what is in flight",
    "FastProposer.isInOrder": "follows from what is in flight", "FastProposer.resolvedCount": "follows from what is in flight",
    "FastProposer.Pending.isResolved": "resolved proposals are taken out within the same step",
    // Fields of the simulation.
    "Application.pairs": "follows from the history", "Application.sessions": "follows from the history",
    "SimulatedNode.observed": record, "SimulatedNode.trackedWrites": record,
    "SimulatedNode.recorded": "only clusters that come from recordings have it", "SimulatedNode.firstLieEvent": record,
    "SimulatedNode.keptDiskEvent": record, "UnpublishedSnapshot.cause": record,
    "ReadRequest.node": "the node where the request waits", "ReadRequest.event": record,
    "InFlightMessage.Fields.sentAt": record, "InFlightMessage.Fields.sentByEvent": record, "InFlightMessage.Fields.cause": record,
    "InFlightMessage.Fields.copyOf": record, "InFlightMessage.Fields.count": record,
    "Network.latency.randomness": setting, "Network.latency.baseMicroseconds": setting, "Network.latency.jitterMicroseconds": setting,
    "Network.latency.matrix": setting, "Network.dropsWhenDown": setting,
    "Network.bytesPerSecond": setting, "Network.busyUntil": measured, "SimulatedNode.writeDueTimes": measured,
    "SimulatedNode.blockedReady": measured,
    "Cluster.settings": setting, "Cluster.randomness": setting, "Cluster.traceLogger": listener, "Cluster.recorder": listener,
    "Cluster.eventCount": record, "Cluster.commits": record, "Cluster.values": record, "Cluster.requests": record,
    "Cluster.readAnswers": record, "Cluster.lastReadRound": record, "Cluster.violations": record, "Cluster.unpromised": record,
    "Cluster.diskFaults": record, "Cluster.activity": record, "Cluster.recentTicks": record,
    "Cluster.elections": record, "Cluster.summaries": record, "Cluster.laggingFollowers": record,
    "Cluster.lastMembershipIndex": record,
    "Cluster.splitTermLast": record,
    "Cluster.clientHistory": record, "Cluster.requestHistory": record,
    "Cluster.invariants": record, "Cluster.newestLeader": record, "Cluster.draft": record, "Cluster.cause": record,
  ]

  /// The fields that `OnwardSearch` omits from the state encoding, in addition to those in `always`.
  static let onward = [
    "InFlightMessage.Fields.number": anyOrder, "InFlightMessage.Fields.dueAt": anyOrder,
    "Network.sentCount": anyOrder, "Network.carried": anyOrder, "Network.lastDue": anyOrder, "Network.latency.own": anyOrder,
    "Cluster.time": still, "Cluster.nextTickAt": still, "ReadRequest.ticksWaited": still, "FastProposer.Pending.ticks": still,
    "FastProposer.Pending.age": still, "PossibleEntries.Tally.age": still, "MoveLeadership.Waiting.ticksLeft": still,
    "FastProposer.resendTimer": still, "Replica.randomizedElectionTimeout": still, "Replica.draws": still,
    "SimulatedNode.startCount": count, "MessageAttachments.slotSequence": count,
    "Replica.nextProposalNumber": count, "OpenReads.nextNumber": count, "ReadRequest.retryCount": count, "OpenReads.ticks": still,
    "UnplacedForwards.Forward.ticks": still, "UnplacedForwards.Forward.ticksLeft": still,
    "Cluster.readCount": count, "Cluster.requestCounts": count,
  ]

  private static let setting = "a setting that never changes at run time"
  private static let listener = "an observer that does not affect the node"
  private static let record = "history for the UI and the checkers; no node reads it"
  private static let measured = "only measurements use it, and those are neither stored nor searched"
  private static let room = "a capacity hint"
  private static let taken = "drained by the next Ready, before the event ends"
  private static let anyOrder = "any message may arrive next"
  private static let still = "clocks do not advance"
  private static let count = "a counter that does not affect later steps"
}
