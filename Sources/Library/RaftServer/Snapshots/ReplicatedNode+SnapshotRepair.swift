#if RealNodes
  import Raft
  import RaftStorage

  /// Replacing a snapshot file that was damaged while the node ran. The state is in memory, so nothing is lost.
  extension ReplicatedNode {
    /// That the snapshot file is damaged, or that the node cannot store the leader's, which it still needs.
    var snapshotFileProblem: String? {
      if let damage: SnapshotTransfers.Damage = transfers.damage { return damage.description }
      guard let (index, reason) = transfers.failedDownload, index > state.appliedIndex else { return nil }
      return "this node cannot fetch the leader's snapshot: \(reason)"
    }

    /// Verifies the current snapshot file if someone has touched it.
    func watchSnapshotFile() async {
      guard let file: SnapshotFile = node.storage.snapshot().file, let directory: String = snapshots.directory else { return }
      let stamp: FinishedFileStamp? = try? await disk.run { _ in file.stamp(in: directory) }
      guard file == node.storage.snapshot().file, !transfers.isVerifying, transfers.damage == nil else { return }
      let hasChanged: Bool = transfers.watched?.file == file && transfers.watched?.stamp != stamp
      if hasChanged || stamp?.byteCount != file.byteCount { verifySnapshot() }
      transfers.watched = (file, stamp)
    }

    /// Checks the current snapshot file in the background.
    func verifySnapshot() {
      guard !transfers.isVerifying, transfers.damage == nil, let file: SnapshotFile = node.storage.snapshot().file,
        let directory: String = snapshots.directory
      else { return }
      transfers.isVerifying = true
      startJob { server in
        defer { server.transfers.isVerifying = false }
        do { try await server.snapshotWorker.run { try file.verify(in: directory) } } catch {
          guard file == server.node.storage.snapshot().file else { return }
          var reason: String = "\(error)"
          if case LogFileError.damaged(let path, _, let cause) = error { reason = "\(path): \(cause)" }
          let description: String = "the snapshot file is damaged (\(reason)); the node is writing a new one"
          server.transfers.damage = SnapshotTransfers.Damage(file: file, description: description)
          server.logger.error("\(description)")
          server.reportRepair(of: .snapshot)
        }
      }
    }

    /// Requests a new snapshot while the current one is damaged. If nothing has been applied since, writes the same file again instead, which
    /// needs no quorum.
    func repairSnapshotIfDamaged() {
      guard let file: SnapshotFile = transfers.damage?.file else { return }
      if file != node.storage.snapshot().file {
        transfers.damage = nil
        return
      }
      let mayStart: Bool = phase == .running && !isStartingOver && !schedule.isRunning && schedule.backoff.allowsAttempt(at: now)
      guard mayStart, state.appliedIndex >= file.index else { return }
      if state.appliedIndex > file.index {
        schedule.isRequested = true
        return
      }
      schedule.runningMembers = state.members
      startJob { [snapshots, source = state.captureSnapshot()] server in
        defer { server.schedule.runningMembers = nil }
        do {
          try await server.checkStorageLocation()
          let data: [UInt8] = try await server.snapshotWorker.run { try snapshots.save(source, at: file.index, inlineByteCountMax: 0) }
          if data == file.reference {
            server.transfers.damage = nil
            server.schedule.problem = nil
            return server.logger.notice("rewrote the damaged snapshot", metadata: ["raft.index": "\(file.index)"])
          }
          // The state machine serializes the same state differently each time. An empty entry makes room for a snapshot at a later index.
          server.snapshots.removeFile(referencedBy: data)
          _ = try? server.node.propose([])
          server.schedule.backoff.failed(at: server.now)
        } catch { server.snapshotFailed(error) }
      }
    }
  }
#endif
