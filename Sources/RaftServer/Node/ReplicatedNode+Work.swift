#if RealNodes
  import Raft

  /// A `Ready` whose write has failed. The node does nothing else until a retry succeeds.
  struct StalledWrite {
    let ready: Ready
    let error: StorageError
    var backoff: Backoff
  }

  extension ReplicatedNode {
    /// Submits pending requests and processes every `Ready`.
    func work() {
      if phase == .ended || failure != nil { return }
      do {
        if let stalled {
          guard stalled.backoff.allowsAttempt(at: now) else { return }
          try complete(stalled.ready)
        }
        if stalled != nil { return }
        try submitPending()
        while stalled == nil && node.hasReady() { try process(node.ready()) }
        reads.resume(upTo: state.appliedIndex)
        if stalled == nil { try compactIfNeeded() }
        if config.raft.recordsDecisions { metrics.count(node.takeDecisions()) }
        if let reason: String = node.haltReason { throw RaftError.halted(reason) }
      } catch { fail(error) }
    }

    private func submitPending() throws {
      let status: BasicStatus = node.basicStatus
      guard let leader: NodeID = status.softState.leader else { return }
      if !heldProposals.isEmpty && status.leadTransferee == nil { node.step(batch: heldProposals.release()) }
      if proposals.hasQueued {
        let size: Int = Int(min(config.raft.sizePerMessageMax, 1 << 20))
        try proposals.submit(in: status.hardState.term, countMax: config.proposalsMax, byteCountMax: size) { payloads throws(RaftError) in
          try node.propose(batch: payloads)
        }
      }
      if reads.hasUnrequested {
        let request: RequestID = nextRequestID()
        if node.readIndex(context: request.bytes) == nil { reads.requested(request.number, at: now) }
      }
      submitMembershipChanges(leader: leader)
      if leader == status.id { proposeUpgradeIfSupported() }
    }

    private func proposeUpgradeIfSupported() {
      guard state.cluster.stateMachineVersion < config.stateMachineVersion, hasIdentity, now >= nextUpgradeAt else { return }
      let version: UInt16 = memberVersions.values.min() ?? 0
      nextUpgradeAt = now + 1
      guard version > state.cluster.stateMachineVersion else { return }
      nextUpgradeAt = now + config.raft.electionTicks
      _ = try? node.propose(UpgradeEntry.data(version: version, members: state.members))
    }

    private func process(_ ready: Ready) throws {
      // Messages that do not depend on the write go first, so that the network and the disk work in parallel.
      send(ready.messages.filter { $0.kind.promise.order == .atOnce })
      try complete(ready)
    }

    /// Writes, sends the messages that depend on the write, and applies.
    private func complete(_ ready: Ready) throws {
      guard try write(ready) else { return }
      send(ready.messages.filter { $0.kind.promise.order != .atOnce })
      proposals.update(from: ready)
      if let snapshot: Snapshot = ready.snapshot {
        (snapshots.index, snapshots.logByteCount) = (snapshot.index, node.storage.byteCount)
        if snapshot.index > state.appliedIndex { try install(snapshot) }
      }
      for entry in ready.committedEntries where entry.index > state.appliedIndex { try apply(entry) }
      for read in ready.readStates {
        if let request: RequestID = RequestID(prefixOf: read.requestContext), request.session == session {
          reads.confirm(request.number, read.index)
        }
      }
      if ready.snapshotRequest != nil { snapshots.isRequested = true }
      if let soft: SoftState = ready.softState {
        let leader: String = soft.leader?.description ?? "unknown"
        logger.info("\(soft.role), leader \(leader)", metadata: ["raft.leader": "\(leader)"])
        reads.retry(requestedBy: now)
      }
      node.advance()
    }

    /// Returns false if the disk rejects the write for now.
    private func write(_ ready: Ready) throws -> Bool {
      if ready.storageWrite.isEmpty { return true }
      do { try node.storage.write(ready.storageWrite, mustSync: ready.mustSync) } catch {
        guard case .failed = error, !node.storage.isBroken else { throw error }
        if stalled == nil { logger.error("the disk rejects writes; the node is paused until it accepts them: \(error)") }
        // Retrying a snapshot rewrites the whole state.
        var backoff: Backoff = stalled?.backoff ?? Backoff(1...(ready.snapshot == nil ? 4 : 200))
        backoff.failed(at: now)
        stalled = StalledWrite(ready: ready, error: error, backoff: backoff)
        return false
      }
      if stalled != nil { logger.notice("the disk accepts writes again") }
      stalled = nil
      if let commit: LogIndex = ready.hardState?.commit { storedCommit = commit }
      return true
    }

    private func apply(_ entry: Entry) throws {
      if entry.term > appliedTerm {
        appliedTerm = entry.term
        // The delay lets proposals that the old leader has forwarded to the new one commit.
        proposals.abandon(before: entry.term, at: now + config.raft.electionTicks)
      }
      if entry.kind != .normal { return applyConfChange(entry) }
      if let request: RequestID = RequestID(prefixOf: entry.data) {
        let answer: Machine.Answer = state.apply(Array(entry.data[RequestID.byteCount...]), at: entry.index)
        if request.session == session { proposals.answer(request.number, answer) }
        return
      }
      if let version: UInt16 = state.upgradeVersion(in: entry.data) {
        try config.requireSupport(for: version)
        state.upgrade(to: version)
        logger.notice("the cluster uses state machine version \(version)")
      }
      state.skip(entry.index)
    }

    func send(_ messages: [Message]) {
      if !messages.isEmpty { transport.send(messages) }
    }
  }
#endif
