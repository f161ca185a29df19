/// With asynchronous storage writes, append and apply work is sent as messages to local threads, which respond with messages too
/// (etcd/raft's `AsyncStorageWrites`).
extension RawNode {
  /// Adds the messages for the local append and apply threads.
  mutating func addStorageMessages(to ready: inout Ready) {
    if needsAppendMessage(ready) { ready.messages.append(appendMessage(for: ready)) }
    if !ready.committedEntries.isEmpty {
      var message = Message(
        kind: .storageApply, to: .localApplyThread, from: replica.id, entries: ready.committedEntries, fastPath: replica.fastPath)
      message.responses = [applyResponse(to: ready.committedEntries)]
      ready.messages.append(message)
    }
  }

  private mutating func needsAppendMessage(_ ready: Ready) -> Bool {
    !ready.entries.isEmpty || ready.hardState != nil || ready.snapshot != nil || !ready.slotWrites.isEmpty
      || !replica.messagesAfterAppend.isEmpty
  }

  private mutating func appendMessage(for ready: Ready) -> Message {
    var message = Message(
      kind: .storageAppend, to: .localAppendThread, from: replica.id, entries: ready.entries, fastPath: replica.fastPath)
    if let state = ready.hardState {
      message.term = state.term
      message.commit = state.commit
      message.vote = state.vote
      if replica.fastPath { message.incarnation = state.incarnation }
    }
    if let snapshot = ready.snapshot { message.snapshot = snapshot }
    if !ready.slotWrites.isEmpty { message.slotWrites = ready.slotWrites }
    // Attach the responses that must wait for this write. The storage acknowledgement goes last, because it removes entries from the
    // unstable log, and the leader should still find their terms in memory when it handles the append responses that it sent to itself.
    var responses = replica.messagesAfterAppend
    if needsAppendResponse(snapshot: ready.snapshot) { responses.append(appendResponse(snapshot: ready.snapshot)) }
    if !responses.isEmpty { message.responses = responses }
    return message
  }

  /// Whether the node needs an acknowledgement when the write completes.
  @inline(__always)
  mutating func needsAppendResponse(snapshot: Snapshot?) -> Bool {
    if !replica.log.unstable.entries.isEmpty || snapshot != nil { return true }
    return replica.fastPath && (replica.slots.hasUnstableWrites || !replica.proposer.isIncarnationStable)
  }

  /// Builds the acknowledgement of a write. It carries the current term to avoid the ABA problem: after a term change, the entries may have
  /// been overwritten and even restored, so an acknowledgement from an older term doesn't prove that they are stable. Ignoring that
  /// acknowledgement is safe, because a later one covers all unstable entries.
  mutating func appendResponse(snapshot: Snapshot?) -> Message {
    let last = replica.log.unstable.entries.isEmpty ? EntryPosition(term: 0, index: 0) : replica.log.lastPosition
    let message = Message(
      kind: .storageAppendResponse, to: replica.id, from: .localAppendThread, term: replica.term, logTerm: last.term, index: last.index,
      fastPath: replica.fastPath)
    guard replica.fastPath || snapshot != nil else { return message }
    return message.attaching(
      replica.fastPath
        ? MessageAttachments(snapshot: snapshot, incarnation: replica.proposer.incarnation, slotSequence: replica.slots.sequence)
        : MessageAttachments(snapshot: snapshot))
  }

  /// Builds the response that acknowledges applied entries. The response needs no term, because an applied entry is never rolled back.
  @inline(__always)
  mutating func applyResponse(to entries: [Entry]) -> Message {
    Message(kind: .storageApplyResponse, to: replica.id, from: .localApplyThread, entries: entries, fastPath: replica.fastPath)
  }
}
