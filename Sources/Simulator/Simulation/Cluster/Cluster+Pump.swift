import Raft

extension Cluster {
  /// Calls `look` with a node's `RawNode` and returns the result, or returns nil if the node is down. The access triggers copy-on-write, so
  /// use this method only for nodes that the current event modifies anyway.
  @inline(__always)
  mutating func inspect<Value>(_ position: Int, _ look: (inout RawNode<MemoryStorage>) -> Value) -> Value? {
    nodes[position].isAlive ? look(&nodes[position].raft!.raw) : nil
  }

  /// Returns a node's disk, avoiding the copy of the running node that `SimulatedNode.disk` would make.
  package func disk(at position: Int) -> MemoryStorage {
    if let raft = nodes[position].raft { return raft.storage }
    return nodes[position].disk
  }

  /// Returns whether the node is replaying a recording. This function must not be inlined, or the replay state would be copied for every
  /// message, even in clusters without recordings.
  @inline(never)
  func isFollowingRecording(_ position: Int) -> Bool { nodes[position].recorded?.isFollowing == true }

  /// Returns whether the node uses asynchronous storage writes. Nodes may differ in that.
  mutating func writesAsynchronously(_ position: Int) -> Bool { inspect(position) { $0.replica.config.asyncStorageWrites } == true }

  /// Runs the node's Ready loop until it has no more work, handling each Ready in the required order.
  mutating func pump(at position: Int) {
    while inspect(position, { $0.hasReady() }) == true && !awaitsWriteOfReady(position) {
      let earlyMessages = inspect(position) { $0.messagesBeforeDurable } ?? []
      let ready = nodes[position].raft!.raw.ready()
      collectDecisions(at: position)
      noteHandovers(in: ready, at: position)
      noteCampaign(at: position)
      checkLeaderAppend(ready.entries, at: position)
      checkOutcomes(in: ready, at: position)
      if writesAsynchronously(position) {
        processReadyAsync(ready, at: position)
        continue
      }
      if nodes[position].habits.overlaps && ready.mustSync {
        beginOverlappedWrite(of: ready, at: position)
        continue
      }
      if ready.mustSync && settings.syncMicroseconds > 0 {
        beginBlockingWrite(of: ready, at: position)
        continue
      }
      var messages = ready.messages
      if !earlyMessages.isEmpty {
        send(earlyMessages, from: position)
        messages.removeAll { message in earlyMessages.contains { $0.kind == message.kind } }
      }
      guard write(ready.storageWrite, mustSync: ready.mustSync, at: position) else { return }
      send(messages, from: position)
      giveApplication(ready.snapshot, at: position)
      noteCommitIndexes(at: position)
      checkHandedOut(snapshot: ready.snapshot, entries: ready.committedEntries, at: position)
      takeResults(of: ready, at: position)
      nodes[position].raft?.raw.advance()
    }
    guard nodes[position].isAlive else { return }
    collectDecisions(at: position)
    noteCommitIndexes(at: position)
    noteRole(at: position)
    publishSnapshot(at: position)
    answerReads(at: position)
    noteHalt(at: position)
    if settings.recordsDecisions { nodes[position].observed.summary = inspect(position) { NodeStateSummary($0.replica) } }
  }

  /// Gives the application the entries, the read indexes and the request for a snapshot in a synchronous `Ready`.
  mutating func takeResults(of ready: Ready, at position: Int) {
    giveApplication(ready.committedEntries, at: position)
    assignReadIndexes(ready.readStates, at: position)
    guard let request: SnapshotRequest = ready.snapshotRequest else { return }
    takeSnapshot(at: position, for: request)
    publishSnapshot(at: position)
  }

  mutating func send(_ messages: [Message], from position: Int) {
    if settings.recordsDecisions && messages.count > 1 { draft.context.sent.reserveCapacity(messages.count) }
    for message in messages {
      checkOutgoing(message, at: position)
      if message.kind == .readIndexResponse { noteLease(message, at: position) }
      // A recorded message may name nodes that are not in the cluster.
      guard !message.to.isLocalThread, self.position(of: message.to) != nil, self.position(of: message.from) != nil else { continue }
      network.send(
        message, from: nodes[position].id, at: time, cause: cause, event: eventCount,
        isReal: settings.isRecorded && isFollowingRecording(position))
      if settings.recordsDecisions {
        draft.context.sent.append(
          EventContext.Sending(number: network.sentCount, kind: message.kind, link: Link(from: nodes[position].id, to: message.to)))
      }
    }
  }

  /// Restores the application from a snapshot, unless it has already applied that far (rule R15).
  mutating func install(_ snapshot: Snapshot?, at position: Int) {
    guard let snapshot, snapshot.index > nodes[position].application.appliedIndex else { return }
    let id = nodes[position].id
    let unknown = nodes[position].recorded.map { _ in Application(unknownAt: snapshot.index) }
    let isFollowing = nodes[position].recorded?.isFollowing == true
    guard let application = isFollowing ? unknown : Application(decoding: snapshot.data) ?? unknown else {
      check(.halted(id, reason: "the snapshot at index \(snapshot.index) cannot be decoded"))
      return
    }
    nodes[position].application = application
    nodes[position].confState = snapshot.confState
    draft.add(.applicationRestored(id, snapshot.index))
    check(.restored(id, application: application, index: snapshot.index))
  }

  mutating func applyEntries(_ entries: [Entry], at position: Int) {
    guard !entries.isEmpty else { return }
    let id = nodes[position].id
    let knownCommit = nodes[position].observed.knownCommit
    for entry in entries {
      // A node replayed from a recording runs an unknown application, so its entries cannot be interpreted.
      let isForeign = nodes[position].recorded?.isFollowing == true
      let effect = isForeign ? nodes[position].application.skip(entry) : nodes[position].application.apply(entry)
      check(.applied(id, entry, history: nodes[position].application.history, knownCommit: knownCommit))
      noteEffect(effect, of: entry, at: position)
      draft.add(.applied(id, entry.index, effect))
      guard entry.kind.isConfChange else { continue }
      if nodes[position].recorded?.isFollowing == true {
        // Defer the configuration change until the recording shows that the real node applied it.
        nodes[position].recorded?.unappliedChanges.append(entry)
      } else {
        applyConfChange(entry, at: position)
      }
    }
  }

  mutating func noteHandovers(in ready: Ready, at position: Int) {
    for handover in ready.fastHandovers {
      draft.add(.handedOver(nodes[position].id, handover))
      check(.handedOver(nodes[position].id, handover.content))
    }
  }

  /// Moves the node's recorded decisions into the current event.
  mutating func collectDecisions(at position: Int) {
    guard settings.recordsDecisions else { return }
    let hasAny = inspect(position) { !$0.replica.decisions.isEmpty }
    guard hasAny == true, let decisions = inspect(position, { $0.takeDecisions() }) else { return }
    let id = nodes[position].id
    for decision in decisions {
      if case .reasoned(let reason) = decision {
        draft.context.reasons.append(EventContext.Reason(node: id, reason: reason))
        continue
      }
      if let summary = nodes[position].observed.summary, summary.explains(decision, isBroken: !settings.mutants.isEmpty) {
        draft.add(.was(id, summary))
      }
      nodes[position].observed.summary?.follow(decision, of: id)
      if case .entriesCut(let leader, _, _) = decision, let place = self.position(of: leader),
        let last = inspect(place, { $0.replica.log.lastIndex })
      {
        draft.add(.leaderLastIndex(leader, last))
      }
      draft.add(.decision(id, decision))
      if let kind = decision.milestone { draft.mark(kind) }
    }
  }
}
