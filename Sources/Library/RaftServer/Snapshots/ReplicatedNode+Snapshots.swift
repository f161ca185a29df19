#if RealNodes
  import Raft
  import RaftStorage

  extension ReplicatedNode {
    /// Captures the state if a snapshot is due, and saves it in the background.
    func startSnapshotIfDue() {
      let size: Int = disk.summary.byteCount
      guard phase == .running, schedule.isDue(logByteCount: size, at: now), state.appliedIndex > node.storage.snapshot().index else {
        return
      }
      let rank: Int = state.members.all.count { $0 < config.raft.id }
      guard schedule.shouldStartNow(logByteCount: size, at: now, rank: rank, hasLaggingFollower: hasLaggingFollower) else { return }
      (schedule.isRequested, schedule.runningMembers) = (false, state.members)
      let hasStateShrunk: Bool = schedule.hasStateShrunk
      schedule.forgetPeak()
      announceSnapshot()
      let source: ByteSource = state.captureSnapshot()
      let draft = Snapshot(confState: state.members, index: state.appliedIndex)
      logger.info("taking a snapshot", metadata: ["raft.index": "\(draft.index)"])
      startJob { server in
        do { try await server.save(draft, from: source) } catch {
          server.schedule.isRequested = true
          server.snapshotFailed(error)
        }
        Worker.release(source)
        if hasStateShrunk { Worker.returnFreedMemory() }
        server.schedule.runningMembers = nil
      }
    }

    /// Announces that this node is taking a snapshot, so that the other members postpone theirs.
    func announceSnapshot() {
      let peers: [NodeID] = state.members.all.filter { $0 != config.raft.id }
      send(peers.map { SnapshotSignal.busy.message(from: config.raft.id, to: $0) })
    }

    func tickThrottle() {
      throttle.tick(bytesPerTick: hasLaggingFollower ? schedule.bytesPerTick(logByteCount: disk.summary.byteCount) : nil)
    }

    /// Whether proposals must wait for the write throttle. Throttling stops once the queue of forwarded proposals is half full, because
    /// proposals would be dropped if the queue overflowed.
    var isThrottled: Bool { throttle.isExhausted && !heldProposals.isHalfFull }

    private var hasLaggingFollower: Bool {
      guard node.basicStatus.softState.role == .leader else { return false }
      var isFound: Bool = false
      node.withProgress { peer, progress in
        if gate.isCatchingUp(peer, match: progress.match, roundTripTicks: peerDelays[peer]?.roundTripTicks ?? 0, at: now) { isFound = true }
      }
      return isFound
    }

    private func save(_ draft: Snapshot, from source: ByteSource) async throws {
      if node.storage.snapshot().file != nil { try await splitLog(at: draft) }
      guard draft.index > node.storage.snapshot().index else { return }
      let limit: Int = min(config.snapshotThresholdBytes / 16, SnapshotStore.inlineByteCountMax)
      var snapshot: Snapshot = draft
      try await checkStorageLocation()
      snapshot.data = try await snapshotWorker.run { [snapshots] in try snapshots.save(source, at: draft.index, inlineByteCountMax: limit) }
      // Stop trying if a newer snapshot from the leader is installed in the meantime.
      while phase != .ended && failure == nil && !isStartingOver && snapshot.index > node.storage.snapshot().index {
        // Rule R12: wait until the snapshot's index is committed on the classic track, because only then is the term at that index final.
        guard storedCommit >= snapshot.index, schedule.backoff.allowsAttempt(at: now) else {
          try await Task.sleep(for: config.tick / 4)
          continue
        }
        snapshot.term = try node.storage.term(at: snapshot.index)
        do { try await compact(keeping: snapshot) } catch { snapshotFailed(error) }
      }
    }

    /// Starts a new log file, so that compaction does not have to copy the entries that arrive while a large snapshot is written.
    private func splitLog(at draft: Snapshot) async throws {
      // Rule R12: wait until the snapshot's index is committed on the classic track. Starting a new log file is only an optimization, so
      // give up after a short wait.
      let deadline: Int = now + config.raft.electionTicks
      while storedCommit < draft.index && now < deadline && phase == .running && failure == nil {
        try await Task.sleep(for: config.tick / 4)
      }
      guard storedCommit >= draft.index, draft.index > node.storage.snapshot().index else { return }
      let count: Int = try trailingEntryCount(before: draft.index)
      let prepare: @Sendable () throws -> Void = try await disk.run { try $0.prepareToSplit(at: draft, trailingEntries: count) }
      try await snapshotWorker.run(prepare)
      try await disk.run { try $0.split(at: draft.index) }
    }

    private func compact(keeping snapshot: Snapshot) async throws {
      let count: Int = try trailingEntryCount(before: snapshot.index)
      let prepare: @Sendable () throws -> Void = try await disk.run { try $0.prepareToKeep(snapshot, leadingEntries: count) }
      try await snapshotWorker.run(prepare)
      try await disk.run { try $0.keep(snapshot, leadingEntries: count) }
      schedule.backoff.succeeded()
      guard snapshot.index > node.storage.snapshot().index else { return }
      Worker.release(node.storage)
      try node.storage.keep(snapshot, trailingEntries: count)
      didStore(snapshot)
      // The previous snapshot file is being deleted, so followers that were downloading it must be offered the new snapshot.
      abortUploads { _ in true }
      await watchSnapshotFile()
      let byteCount: Int = snapshot.file?.byteCount ?? snapshot.data.count
      logger.info("saved a snapshot", metadata: ["raft.index": "\(snapshot.index)", "raft.bytes": "\(byteCount)"])
    }

    func snapshotFailed(_ error: any Error) {
      if phase == .ended { return }
      if disk.summary.isBroken { return fail(error) }
      schedule.backoff.failed(at: now)
      if case StorageError.snapshotOutOfDate = error { return }
      schedule.problem = "snapshots fail, so the log keeps growing: \(error)"
      logger.error("could not save a snapshot, will retry: \(error)")
      if case StorageError.failed(LogFileError.altered) = error { reportRepair(of: .log) }
    }

    /// Returns how many entries to retain after compaction, counting back from `index` inclusive. See ``ServerConfig/trailingEntries`` for
    /// the limits on the number and size of these entries.
    private func trailingEntryCount(before index: LogIndex) throws(StorageError) -> Int {
      let first: LogIndex = max(node.storage.firstIndex(), index + 1 - min(LogIndex(config.trailingEntries), index))
      if first > index { return 0 }
      var budget: Int = config.snapshotThresholdBytes / 4
      var count: Int = 0
      for entry in try node.storage.entries(from: first, to: index + 1, sizeInBytesMax: .max).reversed() {
        budget -= entry.data.count
        if budget < 0 { break }
        count += 1
      }
      return count
    }

    private func didStore(_ snapshot: Snapshot) {
      schedule.stored(snapshot)
      startJob { [snapshots, index = snapshot.index] server in try? await server.snapshotWorker.run { snapshots.removeFiles(before: index) }
      }
    }

    /// Restores the state from the leader's snapshot, which is already on disk. Raft delivers no committed entries until this has finished.
    func install(_ snapshot: Snapshot) async throws {
      didStore(snapshot)
      await watchSnapshotFile()
      guard snapshot.index > state.appliedIndex else { return }
      let restored: ReplicatedState<Machine>
      do { restored = try await transferWorker.run { [snapshots] in try ReplicatedState(restoring: snapshot, from: snapshots) } } catch {
        if phase == .ended { return }
        throw error
      }
      let former: ClusterInfo = state.cluster
      Worker.release(state)
      state = restored
      schedule.stateChanged(toByteCount: state.machine.estimatedByteCount)
      schedule.forgetPeak()
      try config.requireSupport(for: state.cluster.stateMachineVersion)
      updateTransport(since: former)
      if state.cluster.generation != nil && !identity.isRestored { (identity.isRestored, hasUnsavedIdentity) = (true, true) }
      logger.info("installed the leader's snapshot", metadata: ["raft.index": "\(snapshot.index)"])
    }
  }
#endif
