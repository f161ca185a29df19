#if RealNodes
  import Raft

  /// A voter that has lost state can elect a leader that lacks committed entries, or a second leader in one term. Raft cannot repair that.
  /// So a node whose log contradicts the leader's sets all its data aside, and catches up as a new member does.
  extension ReplicatedNode {
    private var conflictCheck: ConflictCheck {
      let status: BasicStatus = node.basicStatus
      return ConflictCheck(
        log: node.storage, terms: state.cluster.terms, term: status.hardState.term, softState: status.softState, storedCommit: storedCommit,
        commitTerm: commitTerm,
        appliedIndex: state.appliedIndex)
    }

    /// Acts on the ``ConflictCheck``'s verdict. Returns whether it has consumed the message.
    func interceptConflict(_ message: Message) -> Bool {
      if message.kind == .appendResponse && !message.reject { describeProbedEntry(at: message.index, to: message.from) }
      switch conflictCheck.verdict(on: message) {
      case .noConflict: return false
      case .startOver(let restart): startOver(restart, contradictedBy: message.from)
      case .stepDown:
        logger.error("node \(message.from) has committed entries that this leader lacks, so a voter has lost acknowledged state")
        var newer: Message = message
        newer.term += 1
        step(newer)
      }
      return true
    }

    func describeProbedEntries(in messages: [Message]) {
      for message in messages where message.kind == .append { describeProbedEntry(at: message.index, to: message.to) }
      // Raft ignores a snapshot whose last index and term are in its log, so that is a probe too.
      for message in messages where message.kind == .snapshot { describeEntry(at: message.snapshot?.index ?? 0, to: message.to) }
    }

    private func describeProbedEntry(at index: LogIndex, to peer: NodeID) {
      guard node.basicStatus.softState.role == .leader else { return }
      var isProbing: Bool = false
      node.withProgress { if $0 == peer && $1.state == .probe { isProbing = true } }
      if isProbing { describeEntry(at: index, to: peer) }
    }

    private func describeEntry(at index: LogIndex, to peer: NodeID) {
      let messages: [Message] = conflictCheck.descriptions(ofEntryAt: index, from: config.raft.id, to: peer)
      if !messages.isEmpty { transport.send(messages) }
    }

    private func startOver(_ restart: ConflictCheck.Restart, contradictedBy peer: NodeID) {
      let conflict: String = "the log of node \(peer) contradicts this node's at index \(restart.position.index)"
      logger.error("\(conflict), so a voter has lost acknowledged state; this node sets its data aside, and catches up from the leader")
      isStartingOver = true
      transfers.incoming?.events.finish()
      startJob { server in
        do { try await server.clearLog(for: restart, conflict: conflict) } catch {
          if server.phase != .ended { server.fail(error) }
        }
      }
    }

    private func clearLog(for restart: ConflictCheck.Restart, conflict: String) async throws {
      while !writes.batches.isEmpty || schedule.isRunning { try await awaitNextAttempt() }
      try await retryWhileRejected {
        guard try await disk.run({ try $0.setAsideFolder() != nil }) else { throw DataLossError.clusterState(conflict) }
        try await updateSetAside(for: .conflict(voters: otherVoters))
      }
      let former: HardState = node.basicStatus.hardState
      let hardState = HardState(term: max(restart.term, former.term + 1), incarnation: former.incarnation)
      identity.startOver(at: restart.position)
      do {
        try await retryWhileRejected {
          try await writeToDisk(isTimed: false) { [bytes = identity.encoded] storage in
            try storage.saveMetadata(bytes, mustSync: true)
            try storage.clear(keeping: hardState)
          }
        }
      } catch StorageError.unavailable { throw DataLossError.clusterState(conflict) }
      try await snapshotWorker.run { [snapshots] in snapshots.removeFiles(before: .max) }
      try restartRaft(from: hardState)
    }

    private func restartRaft(from hardState: HardState) throws {
      var raft: Config = config.raft
      raft.applied = 0
      joinedOrigin = origin
      node = try RawNode(config: raft, storage: MemoryStorage(snapshot: Snapshot(), hardState: hardState), logger: CoreLogger(logger))
      node.record(to: recorder)
      Worker.release(state)
      state = ReplicatedState(initialMachine)
      storedCommit = 0
      appliedTerm = 0
      removalIndex = nil
      delayedMessages = HeldMessages()
      schedule = SnapshotSchedule(thresholdBytes: config.snapshotThresholdBytes, latest: Snapshot())
      isStartingOver = false
      scheduleWork()
    }

    private func retryWhileRejected(_ write: () async throws -> Void) async throws {
      while true {
        do { return try await write() } catch StorageError.failed(let cause) where !disk.summary.isBroken {
          logger.error("the disk rejects writes; the node is paused until it accepts them: \(cause)")
        }
        for _ in 0..<config.raft.electionTicks { try await awaitNextAttempt() }
      }
    }

    private func awaitNextAttempt() async throws {
      if phase == .ended || failure != nil { throw ServerError.notRunning }
      try await Task.sleep(for: config.tick)
    }
  }
#endif
