import Raft

extension Cluster {
  /// Performs a write on the node's disk. Returns false if an injected crash occurred at this write.
  package mutating func write(_ write: StorageWrite, mustSync: Bool = true, at position: Int) -> Bool {
    guard !write.isEmpty else {
      traceWrite(at: position)
      return true
    }
    let crashPoint: CrashPoint? = nodes[position].crashPoint
    switch crashPoint {
    case .beforeWrite: break
    case .duringWrite: if let part: StorageWrite = firstPart(of: write, at: position) { store(part, mustSync: true, at: position) }
    case .afterWrite, .now, nil: store(write, mustSync: mustSync, at: position)
    }
    guard let crashPoint else { return true }
    crashNow(at: position, crashPoint)
    return false
  }

  private mutating func store(_ write: StorageWrite, mustSync: Bool, at position: Int) {
    if nodes[position].habits.overlaps {
      nodes[position].syncedCommit = mustSync ? nil : nodes[position].syncedCommit ?? disk(at: position).hardState.commit
    }
    do throws(StorageError) {
      try nodes[position].raft?.storage.write(write)
    } catch {
      check(.halted(nodes[position].id, reason: "its disk rejected a write: \(error)"))
    }
    traceWrite(at: position)
    noteWritten(write, at: position)
    noteLie(at: position)
  }

  /// What an application that stores a write part by part may have stored when it crashes (rule D1): some entries, or one of the snapshot
  /// and the hard state.
  private mutating func firstPart(of write: StorageWrite, at position: Int) -> StorageWrite? {
    guard inspect(position, { $0.replica.allowsPartialWrites }) == true else { return nil }
    var parts: [StorageWrite] = write.entries.indices.map { StorageWrite(entries: Array(write.entries[...$0])) }
    if write.snapshot != nil { parts = [StorageWrite(snapshot: write.snapshot), StorageWrite(hardState: write.hardState)] }
    if parts.isEmpty { return nil }
    return parts[Int(randomness.draw(.partialWrite, ordinal: UInt64(eventCount), below: UInt64(parts.count)))]
  }

  private mutating func traceWrite(at position: Int) {
    // `traceWrite` throws only if it cannot read the disk, which never happens with a simulated disk.
    if traceLogger != nil { try? nodes[position].raft?.raw.traceWrite() }
  }
}

/// An application with synchronous writes that take time. Its `Ready` stays outstanding until the write is persisted.
extension Cluster {
  mutating func awaitsWriteOfReady(_ position: Int) -> Bool { !nodes[position].waitingWrites.isEmpty && !writesAsynchronously(position) }

  /// Queues the write with the messages that must wait for it, and does everything else at once (``ApplicationHabits/overlaps``).
  mutating func beginOverlappedWrite(of ready: Ready, at position: Int) {
    let isLeader: Bool = nodes[position].raft?.role == .leader
    let leavesAtOnce: (Message) -> Bool = { isLeader || $0.kind.promise.order == .atOnce }
    queueWrite(of: ready, holding: ready.messages.filter { !leavesAtOnce($0) }, at: position)
    send(ready.messages.filter(leavesAtOnce), from: position)
    handOut(ready, at: position)
  }

  /// Queues the write, and leaves everything else until it is done, as the loop of the tutorials does.
  mutating func beginBlockingWrite(of ready: Ready, at position: Int) {
    queueWrite(of: ready, holding: ready.messages, at: position)
    nodes[position].blockedReady = ready
  }

  private mutating func queueWrite(of ready: Ready, holding messages: [Message], at position: Int) {
    var write = Message(storing: ready.storageWrite, of: nodes[position].id, fastPath: settings.fastPath)
    write.responses = messages
    queueWrite(write, needsSync: true, at: position)
  }

  /// Gives the application what a `Ready` has for it, apart from a snapshot.
  mutating func handOut(_ ready: Ready, at position: Int) {
    noteCommitIndexes(at: position)
    checkHandedOut(entries: ready.committedEntries, at: position)
    takeResults(of: ready, at: position)
  }

  /// Restores the state machine from a snapshot. A paused one gets it after the entries that it has yet to apply.
  mutating func giveApplication(_ snapshot: Snapshot?, at position: Int) {
    guard let snapshot else { return }
    guard nodes[position].isApplicationHeld, !writesAsynchronously(position) else { return install(snapshot, at: position) }
    var work = Message(kind: .storageApply, to: .localApplyThread)
    work.snapshot = snapshot
    nodes[position].waitingApplies.append(work)
  }

  /// Applies the entries of a synchronous `Ready`, or queues them for a paused state machine.
  mutating func giveApplication(_ entries: [Entry], at position: Int) {
    guard nodes[position].isApplicationHeld, !entries.isEmpty else { return applyEntries(entries, at: position) }
    nodes[position].waitingApplies.append(Message(kind: .storageApply, to: .localApplyThread, entries: entries))
  }
}
