/// With asynchronous storage writes, append and apply work is sent as messages to local threads, which respond with messages too
/// (etcd/raft's `AsyncStorageWrites`).
extension RawNode {
  /// Adds the messages for the local append and apply threads.
  mutating func addStorageMessages(to ready: inout Ready, writesNewTerm: Bool) {
    if needsAppendMessage(ready) { ready.messages.append(appendMessage(for: ready, writesNewTerm: writesNewTerm)) }
    if !ready.committedEntries.isEmpty {
      var message = Message(
        kind: .storageApply, to: .localApplyThread, from: replica.id, entries: ready.committedEntries, fastPath: replica.fastPath)
      message.responses = [Message(acknowledgingApplied: ready.committedEntries, to: replica.id, fastPath: replica.fastPath)]
      ready.messages.append(message)
      if awaitsAnswers && !replica.config.rules.legacy.appliesChangesOnResponse { awaitAnswers(to: ready.committedEntries) }
    }
  }

  /// Steps the apply thread's response, but counts its entries as applied only up to the first membership change that the application has
  /// neither applied nor rejected (rule D3).
  mutating func stepWhileAwaitingChange(_ response: Message) throws(RaftError) {
    try replica.validate(response)
    var counted: Message = response
    counted.entries = awaitedChanges.advance(past: response.entries)
    try replica.step(counted)
  }

  private mutating func needsAppendMessage(_ ready: Ready) -> Bool {
    !ready.entries.isEmpty || ready.hardState != nil || ready.snapshot != nil || !ready.slotWrites.isEmpty
      || !replica.messagesAfterAppend.isEmpty
  }

  /// Builds the message that asks the append thread to do the write of `ready`, with the messages to send once that is durable.
  private mutating func appendMessage(for ready: Ready, writesNewTerm: Bool) -> Message {
    var message = Message(storing: ready.storageWrite, of: replica.id, fastPath: replica.fastPath)
    // Attach the responses that must wait for this write. The storage acknowledgement goes last, because it removes entries from the
    // unstable log, and the leader should still find their terms in memory when it handles the append responses that it sent to itself.
    var responses = replica.messagesAfterAppend
    if hasUnstableState || ready.snapshot != nil {
      responses.append(appendResponse(snapshot: ready.snapshot))
    } else if writesNewTerm && awaitsDurableTerm {
      responses.append(Message(acknowledgingTerm: replica.term, to: replica.id, fastPath: replica.fastPath))
    }
    if replica.isStoringLoss && ready.hardState?.marksLostState == true { responses.append(acknowledgementOfLoss) }
    if !responses.isEmpty { message.responses = responses }
    return message
  }

  /// Whether the node needs an acknowledgement when a write completes, even if the write has no snapshot.
  @inline(__always)
  var hasUnstableState: Bool {
    if !replica.log.unstable.held.isEmpty { return true }
    return replica.fastPath && (replica.slots.hasUnstableWrites || !replica.proposer.isIncarnationStable)
  }

  /// Builds the acknowledgement of a write of all unstable state.
  @inline(__always)
  mutating func writeAcknowledgement() -> WriteAcknowledgement {
    let last = replica.log.unstable.held.isEmpty ? EntryPosition(term: 0, index: 0) : replica.log.lastPosition
    return WriteAcknowledgement(
      term: replica.term, last: last, incarnation: replica.proposer.incarnation, slotSequence: replica.fastPath ? replica.slots.sequence : 0
    )
  }

  /// Builds the `storageAppendResponse` that tells this node that all its unstable state, and `snapshot`, have been written.
  mutating func appendResponse(snapshot: Snapshot?) -> Message {
    writeAcknowledgement().message(to: replica.id, fastPath: replica.fastPath, snapshot: snapshot)
  }
}

extension Message {
  /// Creates the message that asks the append thread of node `id` for a write.
  package init(storing write: StorageWrite, of id: NodeID, fastPath: Bool) {
    self.init(kind: .storageAppend, to: .localAppendThread, from: id, entries: write.entries, fastPath: fastPath)
    if let state: HardState = write.hardState {
      term = state.term
      commit = state.commit
      vote = state.vote
      if fastPath { incarnation = state.incarnation }
    }
    if let stored: Snapshot = write.snapshot { snapshot = stored }
    if !write.slotWrites.isEmpty { slotWrites = write.slotWrites }
  }
}
