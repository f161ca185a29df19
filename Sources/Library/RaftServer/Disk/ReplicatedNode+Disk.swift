#if RealNodes
  import Metrics
  import Raft
  import RaftStorage

  extension ReplicatedNode {
    /// The disk problem that has paused this node, or nil if it is not paused. A paused node behaves as if it were down, so the other nodes
    /// continue without it.
    var diskProblem: String? {
      if let error: StorageError = writes.rejection { return "the disk rejects writes: \(error)" }
      if isStartingOver { return "this node's log contradicts the leader's, so the node is setting it aside" }
      return writes.isHanging(since: now - 10 * config.raft.electionTicks) ? "the disk has not finished a write for a long time" : nil
    }

    /// Logs once that a write has paused the node.
    func reportHangingDisk() {
      let limit: Int = now - 10 * config.raft.electionTicks
      guard writes.isHanging(since: limit), !writes.isHanging(since: limit - 1) else { return }
      logger.error("the disk has not finished a write for a long time; the node is paused until it does")
    }

    /// Stops a node whose directory is gone, and repairs its damaged files, even if it has nothing to write.
    func watchStorage() {
      let intervalTicks: Int = 4
      guard now % intervalTicks == 0, !isCheckingStorage else { return }
      isCheckingStorage = true
      startJob { server in
        try? await server.checkStorageLocation()
        await server.watchSnapshotFile()
        try? await server.reloadSetAside()
        server.isCheckingStorage = false
      }
    }

    /// Throws unless the storage's path still leads to this node's files. Another node's directory may have taken its place.
    func checkStorageLocation() async throws {
      do { try await disk.run { try $0.checkLocation() } } catch {
        if disk.summary.isBroken { fail(error) }
        if case StorageError.failed(LogFileError.altered) = error, !writes.isBusy, !isStartingOver {
          // Any write repairs the log.
          deliver(writes.add(StorageWrite(hardState: node.storage.hardState), mustSync: true, responses: [], at: now))
        }
        throw error
      }
    }

    /// Runs a write on the disk's thread. If `isTimed`, measures it, and logs it if it takes longer than the longest election timeout.
    func writeToDisk(isTimed: Bool, _ body: @escaping @Sendable (inout Store) throws -> Void) async throws {
      let (duration, wasAltered): (Duration, Bool) = try await disk.run { [logger] storage in
        var wasAltered: Bool = false
        let duration: Duration = try ContinuousClock().measure {
          do { try body(&storage) } catch StorageError.failed(LogFileError.altered(let file)) {
            logger.error("\(LogFileError.altered(file: file))")
            wasAltered = true
            try body(&storage)
          }
        }
        return (duration, wasAltered)
      }
      if wasAltered { reportRepair(of: .log) }
      guard isTimed else { return }
      storageMetrics.syncTimer.record(duration: duration)
      lastSyncDuration = duration
      if duration >= electionTimeout * 2 { logger.warning("the disk is slow: a synced write took \(duration.wholeMilliseconds) ms") }
    }

    func startWriteIfDue() {
      guard let batch: WriteQueue.Batch = writes.start(at: now) else { return }
      startJob { server in
        do { try await server.perform(batch.write, mustSync: batch.mustSync, replacer: batch.replacer) } catch { server.fail(error) }
        server.work()
      }
    }

    private func perform(_ write: StorageWrite, mustSync: Bool, replacer: SetAsideCopy.Leader?) async throws {
      do {
        if let replacer { try await setLogAside(before: write, of: replacer) }
        try await writeToDisk(isTimed: mustSync && write.snapshot == nil) { try $0.write(write, mustSync: mustSync) }
      } catch let error as StorageError {
        guard case .failed = error, !disk.summary.isBroken else { throw error }
        if writes.rejection == nil { logger.error("the disk rejects writes; the node is paused until it accepts them: \(error)") }
        return writes.failed(with: error, at: now)
      }
      try requireStored(write)
      if writes.rejection != nil { logger.notice("the disk accepts writes again") }
      if let commit: LogIndex = write.hardState?.commit { storedCommit = commit }
      if let snapshot: Snapshot = write.snapshot, phase != .ended { try await install(snapshot) }
      deliver(writes.succeeded())
      releaseDelayedMessages()
    }

    /// Raft reads only the copy in memory, so it cannot notice a storage that reports success without storing the entries.
    private func requireStored(_ write: StorageWrite) throws {
      guard let written: LogIndex = write.entries.last?.index ?? write.snapshot?.index else { return }
      let stored: LogIndex = disk.summary.lastIndex
      if stored >= written { return }
      throw RaftError.halted(
        "the stored log ends at index \(stored), although the write of index \(written) succeeded; the storage's write(_:mustSync:) must "
          + "store the entries, and its lastIndex() must include them")
    }

    /// Delivers the messages that were waiting for the disk or the state machine.
    func deliver(_ responses: [Message]) {
      if responses.isEmpty || phase == .ended || failure != nil { return }
      send(responses.filter { $0.to != config.raft.id })
      for response in responses where response.to == config.raft.id {
        if !interceptSignal(response) { step(response) }
      }
    }

    /// Delays an append response for entries that this leader has not written yet, a message that ``awaitsEndOfSync(_:)``, and any message
    /// until its sender's identity and this node's join index are saved. Returns whether the message was delayed.
    ///
    /// Raft allows a leader to commit with only its followers' acknowledgements. However, followers treat the leader's commit index as
    /// proof that the entries are on the leader's disk (see ``Watermark``). If the leader crashed before writing them, the followers would
    /// conclude that it had lost data. A copy for a proposer need not wait, because a direct commit does not advance that commit index.
    func delayUntilWritten(_ message: Message) -> Bool {
      let isCountedByLeader: Bool = message.kind == .appendResponse && !message.reject && !message.isCopy
      let isEarly: Bool = isCountedByLeader && writes.isBusy && message.index > disk.summary.lastIndex
      guard isEarly || awaitsEndOfSync(message) || isJoinIndexUnsaved || unsavedPeers.contains(message.from) else { return false }
      delayedMessages.hold(message, until: now + 10 * config.raft.electionTicks)
      return true
    }

    func releaseDelayedMessages() {
      if delayedMessages.isEmpty || phase == .ended { return }
      for message in delayedMessages.release() where failure == nil { receive(message) }
    }

    /// Performs the queued writes, so that the node will restart with the latest commit index, and then closes the storage. It stops at
    /// one that would have to set the log aside, which the node has not acknowledged.
    func closeDisk() async {
      let remaining: [WriteQueue.Batch] = failure == nil ? Array(writes.batches.prefix { $0.replacer == nil }) : []
      let metadata: [UInt8]? = failure == nil && hasUnsavedIdentity ? identity.encoded : nil
      let mustSync: Bool = needsIdentitySync
      try? await disk.run { storage in
        defer { storage.close() }
        for batch in remaining { try storage.write(batch.write, mustSync: batch.mustSync) }
        if let metadata { try storage.saveMetadata(metadata, mustSync: mustSync) }
      }
    }
  }
#endif
