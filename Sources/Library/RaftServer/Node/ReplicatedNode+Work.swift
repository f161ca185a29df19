#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// Submits pending requests, processes every `Ready`, and starts the next write.
    func work() {
      if phase == .ended || failure != nil { return }
      do {
        if writes.rejection == nil && !isStartingOver {
          try submitPending()
          while node.hasReady() { try process(node.ready()) }
          if owesOrigin { try proposeOrigin() }
          reads.resume(upTo: state.appliedIndex)
          startSnapshotIfDue()
        }
        startWriteIfDue()
        if config.raft.recordsDecisions { metrics.takeDecisions(from: &node) }
        if let reason: String = node.haltReason { throw RaftError.halted(reason) }
      } catch { fail(error) }
    }

    /// Whether the last known leader has stepped down because it is no longer a voter. Followers still regard that node as the leader until
    /// their election timeouts expire.
    private func hasSteppedDown(_ leader: NodeID) -> Bool {
      let members: ConfState = state.members
      return config.raft.stepDownOnRemoval && !members.voters.isEmpty && !members.voters.contains(leader)
        && !members.votersOutgoing.contains(leader)
    }

    private func submitPending() throws {
      let status: BasicStatus = node.basicStatus
      guard let leader: NodeID = status.softState.leader else {
        proposals.lastRefusal = foundingProblem ?? "there is no leader"
        return
      }
      if !heldProposals.isEmpty && status.leadTransferee == nil && !isThrottled { node.step(batch: heldProposals.release()) }
      if isRemoved {
        proposals.lastRefusal = Self.removalReason
      } else if hasPredecessorsVote {
        proposals.lastRefusal = Self.joiningReason
      } else if state.cluster.generation == 0 {
        proposals.lastRefusal = "the restored cluster has not chosen its generation yet"
        if leader == status.id { proposeGeneration() }
      } else if owesOrigin {
        proposals.lastRefusal = "the leader has only just been elected"
      } else if writes.isSyncing {
        // Hold proposals back while a sync is in progress, so that they form the next batch. Don't wait until the disk is idle, because
        // other nodes' proposals can keep it busy indefinitely.
        proposals.lastRefusal = "the disk is busy"
      } else if isThrottled {
        proposals.lastRefusal = "a follower is catching up"
      } else if hasSteppedDown(leader) {
        // Don't forward proposals to a removed leader: they would be lost, and their callers would have no way to tell.
        proposals.lastRefusal = "the leader has been removed"
      } else if proposals.hasQueued {
        let (size, count): (Int, Int) = (Int(min(config.raft.sizePerMessageMax, 1 << 20)), proposals.count)
        try proposals.submit(in: status.hardState.term, countMax: config.proposalsMax, byteCountMax: size) { payloads throws(RaftError) in
          try proposeOnBestTrack(payloads, waitingCount: count)
        }
      }
      if reads.needsRequest {
        let request: RequestID = nextRequestID()
        if node.readIndex(context: request.bytes) == nil { reads.requested(request.number, at: now) }
      }
      submitMembershipChanges(leader: leader)
      if leader == status.id && state.cluster.generation != 0 { proposeUpgradeIfSupported() }
    }

    private func proposeGeneration() {
      if now < nextGenerationAt { return }
      nextGenerationAt = now + config.raft.electionTicks
      _ = try? node.propose(GenerationEntry.randomData())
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
      measureRoundTrip(ofAppended: ready.entries)
      describeProbedEntries(in: ready.messages)
      send(ready.messages.filter { !$0.to.isLocalThread })
      let replacer: SetAsideCopy.Leader? = replacingLeader(in: ready.storageWrite)
      if let new: HardState = ready.storageWrite.hardState, new.commit > node.storage.hardState.commit { commitTerm = new.term }
      // Update the in-memory copy of the log before writing to disk. This is safe because Raft doesn't read an entry from that copy until
      // the disk has acknowledged the write.
      try node.storage.write(ready.storageWrite)
      throttle.spend(ready.entries.reduce(0) { $0 + $1.data.count })
      proposals.update(from: ready)
      metrics.count(handovers: ready.fastHandovers)
      for message in ready.messages where message.to.isLocalThread {
        if message.kind == .storageAppend {
          deliver(writes.add(ready.storageWrite, mustSync: ready.mustSync, replacer: replacer, responses: message.responses, at: now))
        } else {
          for entry in message.entries where entry.index > state.appliedIndex { try apply(entry) }
          deliver(message.responses)
        }
      }
      for read in ready.readStates {
        if let request = RequestID(prefixOf: read.requestContext), request.session == session {
          reads.confirm(request.number, read.index)
        }
      }
      if let request: SnapshotRequest = ready.snapshotRequest { schedule.request(for: request.node) }
      if let soft: SoftState = ready.softState {
        let leader: String = soft.leader?.description ?? "unknown"
        logger.info("\(soft.role), leader \(leader)", metadata: ["raft.leader": "\(leader)"])
        reads.retry(requestedBy: now)
        changes.retry()
        unansweredPingCount = 0
        resetTrackChoice()
      }
    }

    private func apply(_ entry: Entry) throws {
      if entry.term > appliedTerm {
        appliedTerm = entry.term
        // Fail the proposals that were sent to earlier leaders. Wait one election timeout first, because a proposal can still commit if the
        // old leader forwarded it to the new leader.
        proposals.abandon(before: entry.term, at: now + config.raft.electionTicks)
      }
      state.noteTerm(of: entry)
      if entry.kind != .normal { return applyConfChange(entry) }
      if let request = RequestID(prefixOf: entry.data) {
        let answer: Machine.Answer = state.apply(entry)
        schedule.stateChanged(toByteCount: state.machine.estimatedByteCount)
        guard request.session == session else { return }
        proposals.answer(request.number, answer)
        return
      }
      if let version: UInt16 = state.upgradeVersion(in: entry.data) {
        try config.requireSupport(for: version)
        state.upgrade(to: version)
        logger.notice("the cluster uses state machine version \(version)")
      }
      if state.beginGeneration(in: entry.data) {
        transport.setFounders(state.cluster.id)
        logger.notice("the restored cluster has the ID \(state.cluster.id)")
        scheduleWork()
      }
      state.takeOrigin(in: entry.data)
      state.skip(entry.index)
    }

    func send(_ messages: [Message]) {
      if messages.isEmpty { return }
      confirmRun(ifBoundBy: messages)
      guard messages.contains(where: { $0.kind == .snapshot }) else { return transport.send(messages) }
      for message in messages { if message.kind == .snapshot { sendSnapshot(message) } else { transport.send([message]) } }
    }
  }
#endif
