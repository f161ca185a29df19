#if RealNodes
  import Raft

  /// When a node takes snapshots.
  struct SnapshotSchedule {
    var drafts: SnapshotDrafts = SnapshotDrafts()
    /// The index of the snapshot in storage.
    var index: LogIndex
    /// The size of the log after that snapshot.
    var logByteCount: Int
    /// Set when a new member needs a snapshot, which Raft requests only once, and after a failure.
    var isRequested: Bool = false
    var backoff: Backoff = Backoff(20...600)
  }

  extension ReplicatedNode {
    /// Takes a snapshot when one is due, and saves it once its index is durably committed.
    func compactIfNeeded() throws {
      guard snapshots.backoff.allowsAttempt(at: now) else { return }
      let threshold: Int = max(config.snapshotThresholdBytes, 2 * snapshots.logByteCount)
      let isDue: Bool = snapshots.isRequested || (snapshots.drafts.isEmpty && node.storage.byteCount > threshold)
      if isDue && state.appliedIndex > snapshots.index {
        snapshots.isRequested = false
        snapshots.drafts.keep(state.encoded, at: state.appliedIndex, members: state.members)
      }
      if snapshots.drafts.isEmpty { return }
      do {
        guard let snapshot: Snapshot = try snapshots.drafts.publish(in: node.storage) else { return }
        let retainedCount: Int = try trailingEntryCount(before: snapshot.index)
        try node.storage.keep(snapshot, leadingEntries: retainedCount)
        (snapshots.index, snapshots.logByteCount) = (snapshot.index, node.storage.byteCount)
        snapshots.backoff.succeeded()
        logger.info("saved a snapshot", metadata: ["raft.index": "\(snapshot.index)", "raft.bytes": "\(snapshot.data.count)"])
      } catch {
        if node.storage.isBroken { throw error }
        snapshots.isRequested = true
        snapshots.backoff.failed(at: now)
        logger.error("could not save a snapshot, will retry: \(error)")
      }
    }

    /// How many entries up to `index` fit within both limits of ``ServerConfig/trailingEntries``.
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

    func install(_ snapshot: Snapshot) throws {
      let former: ClusterInfo = state.cluster
      state = try ReplicatedState(restoring: snapshot)
      try config.requireSupport(for: state.cluster.stateMachineVersion)
      updateTransport(since: former)
    }
  }
#endif
