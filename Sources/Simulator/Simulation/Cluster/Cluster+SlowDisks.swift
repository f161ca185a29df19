import Raft

/// Slow disks: writes are queued while the node keeps running (etcd/raft's asynchronous storage writes). Writes complete in order, and a
/// crash loses those that are still queued. Depending on when the node crashes, any prefix of its writes may therefore be on disk. The
/// application also runs as a separate thread and can be paused while the protocol continues.
extension Cluster {
  /// Handles a Ready, queueing its write instead of performing it.
  mutating func processReadyAsync(_ ready: Ready, at position: Int) {
    let applying = ready.messages.first { $0.kind == .storageApply }
    for message in ready.messages where message.kind == .storageAppend {
      queueWrite(message, needsSync: message.mustSync && !message.storageWrite.isEmpty, at: position)
    }
    send(ready.messages.filter { $0.kind != .storageAppend && $0.kind != .storageApply }, from: position)
    noteCommitIndexes(at: position)
    if let applying {
      checkHandedOut(entries: applying.entries, at: position)
      // Entries that are ready to apply are already on disk, so they need not wait for queued writes.
      nodes[position].waitingApplies.append(applying)
      if !nodes[position].isApplicationHeld {
        applyWaiting(at: position)
      } else if nodes[position].habits.overlaps {
        nodes[position].waitingApplies[nodes[position].waitingApplies.count - 1].responses = []
        answer(applying.responses, at: position)
      }
    }
    assignReadIndexes(ready.readStates, at: position)
    if let request: SnapshotRequest = ready.snapshotRequest { takeSnapshot(at: position, for: request) }
  }

  mutating func queueWrite(_ message: Message, needsSync: Bool, at position: Int) {
    nodes[position].waitingWrites.append(message)
    if settings.syncMicroseconds > 0 {
      let dueAt: UInt64 = dueTime(ofWriteAt: position, needsSync: needsSync)
      nodes[position].writeDueTimes.append(dueAt)
    }
    guard settings.recordsDecisions else { return }
    // Register the entries' values now, because event explanations need them before the write completes.
    for entry in message.entries { values.learn(entry) }
    let count: Int = nodes[position].waitingWrites.count
    draft.add(.writeWaits(nodes[position].id, nodes[position].news(inWrite: count - 1), waiting: count))
  }

  /// Completes the node's oldest queued write and sends the responses that depend on it.
  mutating func persist(_ id: NodeID) {
    guard let position = runningPosition(of: id) else { return }
    if nodes[position].isDiskStalled { return noteImpossible("the disk of \(nodeName(id)) is stalled") }
    guard !nodes[position].waitingWrites.isEmpty else { return noteImpossible("\(nodeName(id)) has no pending write") }
    let news = nodes[position].news(inWrite: 0)
    let message = nodes[position].waitingWrites.removeFirst()
    if settings.syncMicroseconds > 0 { time = max(time, nodes[position].writeDueTimes.removeFirst()) }
    draft.add(.persisted(id, news, waiting: nodes[position].waitingWrites.count))
    let isAsync: Bool = writesAsynchronously(position)
    guard write(message.storageWrite, mustSync: message.mustSync || !isAsync, at: position) else { return }
    checkHandedOut(snapshot: message.snapshot, at: position)
    giveApplication(message.snapshot, at: position)
    let sentCount = draft.context.sent.count
    answer(message.responses, at: position)
    draft.context.released = Array(draft.context.sent[sentCount...])
    if let ready: Ready = nodes[position].blockedReady {
      nodes[position].blockedReady = nil
      handOut(ready, at: position)
    }
    if !isAsync { nodes[position].raft?.raw.advance() }
    pump(at: position)
  }

  /// Whether a node goes on while its state machine has entries to apply.
  package func canPauseApplication(of id: NodeID) -> Bool {
    guard let position: Int = position(of: id), !settings.hasSlowDisks else { return settings.hasSlowDisks }
    return nodes[position].habits.overlaps || nodes[position].raft?.replica.config.asyncStorageWrites == true
  }

  /// Pauses or resumes a node's state machine. While it is paused, committed entries are queued instead of applied.
  mutating func holdApplication(_ id: NodeID, _ isHeld: Bool) {
    guard let position = runningPosition(of: id) else { return }
    guard !isHeld || canPauseApplication(of: id), nodes[position].isApplicationHeld != isHeld else {
      return noteImpossible("the application of \(nodeName(id)) cannot be \(isHeld ? "held" : "released")")
    }
    nodes[position].isApplicationHeld = isHeld
    draft.add(.applicationHeld(id, isHeld))
    draft.mark(isHeld ? .fault : .heal)
    if isHeld { return }
    applyWaiting(at: position)
    pump(at: position)
  }

  mutating func applyWaiting(at position: Int) {
    while !nodes[position].waitingApplies.isEmpty {
      let message = nodes[position].waitingApplies.removeFirst()
      install(message.snapshot, at: position)
      // Skip entries that the application already has because it restored a snapshot while they were queued.
      let applied = nodes[position].application.appliedIndex
      applyEntries(message.entries.filter { $0.index > applied }, at: position)
      answer(message.responses, at: position)
    }
  }

  /// Delivers the responses of the append or apply thread. The node steps those addressed to itself, and the rest are sent over the
  /// network.
  private mutating func answer(_ responses: [Message], at position: Int) {
    let id = nodes[position].id
    for response in responses where response.to == id {
      // Ignore errors: the node is expected to reject stale responses.
      try? nodes[position].raft?.raw.step(response)
    }
    collectDecisions(at: position)
    send(responses.filter { $0.to != id }, from: position)
  }
}

extension SimulatedNode {
  /// Returns the queued write at `position`, without any hard state fields that the write does not change.
  package func news(inWrite position: Int) -> StorageWrite {
    var write = waitingWrites[position].storageWrite
    let before = waitingWrites[..<position].last { $0.storageWrite.hardState != nil }?.storageWrite.hardState ?? disk.hardState
    guard let state = write.hardState, state.term == before.term, state.vote == before.vote else { return write }
    let rest = HardState(
      commit: state.commit == before.commit ? 0 : state.commit, incarnation: state.incarnation == before.incarnation ? 0 : state.incarnation
    )
    write.hardState = rest.isEmpty ? nil : rest
    return write
  }
}
