#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// What this node has set aside, oldest first.
    public var setAsideCopies: [SetAsideCopy] { setAside.oldestFirst }

    /// The leader whose entries or snapshot make this node lose data in `write`, or nil if it loses none.
    func replacingLeader(in write: StorageWrite) -> SetAsideCopy.Leader? {
      guard hasLeadersEntries, node.storage.losesData(by: write) else { return nil }
      return SetAsideCopy.Leader(term: node.basicStatus.hardState.term, id: node.basicStatus.softState.leader ?? noNode)
    }

    func setLogAside(before write: StorageWrite, of leader: SetAsideCopy.Leader) async throws {
      let voters: Set<NodeID> = otherVoters.union(write.snapshot?.confState.voters ?? []).subtracting([config.raft.id])
      // An append that contradicts a committed entry does not get past the ``ConflictCheck``.
      var coverage: Coverage = .committedEntries
      if let snapshot: Snapshot = write.snapshot { coverage = try await self.coverage(by: snapshot) }
      try await updateSetAside(for: .replacement(by: leader, voters: voters, coverage: coverage))
    }

    /// The log in memory already has the snapshot, so this compares the one on disk.
    private func coverage(by snapshot: Snapshot) async throws -> Coverage {
      try await disk.run { [snapshots, appliedIndex = state.appliedIndex, ownTerms = state.cluster.terms] storage in
        guard let header: ClusterInfo = try? ClusterInfo(snapshotHeaderIn: snapshots.reader(of: snapshot, isVerified: true)) else {
          return .unconfirmed
        }
        let check: SnapshotCheck<Store> = SnapshotCheck(
          log: storage, appliedIndex: appliedIndex, ownTerms: ownTerms, snapshot: snapshot.position, leadersTerms: header.terms)
        return try check.coverage()
      }
    }

    func updateSetAside(for event: SetAsideLedger.Event) async throws {
      try await writeToDisk(isTimed: false) { try $0.updateSetAside(for: event) }
      try await reloadSetAside()
    }

    /// Reads the copies from the disk, and logs what has changed.
    func reloadSetAside() async throws {
      let found: SetAsideLedger = try await disk.run { storage in
        // A broken storage's path may lead to another node's directory.
        if !storage.isBroken { try storage.setAsideFolder()?.removeUnfinished() }
        return try storage.setAsideLedger()
      }
      for (number, copy) in setAside.copies where found.copies[number] == nil { logger.notice("\(copy.path) is deleted") }
      for (number, copy) in found.copies.sorted(by: { $0.key < $1.key }) where copy != setAside.copies[number] {
        if setAside.copies[number]?.end != copy.end { setAsideAt = now }
        let isNews: Bool = setAside.copies[number]?.votersWithLostState != copy.votersWithLostState
        if isNews { logger.log(level: copy.isKept ? .error : .notice, "set aside \(copy)") }
      }
      setAside = found
      storageMetrics.measure(found)
      schedule.sharesFiles = !found.sharingPaths.isEmpty
    }

    /// Counts the repair of one of the node's own files, and logs which copies the damage may have reached.
    func reportRepair(of file: StorageMetrics.File) {
      storageMetrics.countRepair(of: file)
      for path in setAside.sharingPaths { logger.error("\(path) may be damaged too, because it shares files with this node") }
    }

    /// A peer answers a ping only after it has compared its directory with what this node remembers of it.
    func noteAnswerForSetAside(from peer: NodeID, pingedAt tick: Int) {
      guard tick > setAsideAt, setAside.awaitedVoters.contains(peer) else { return }
      startJob { [numbers = Array(setAside.copies.keys)] server in try? await server.updateSetAside(for: .answer(peer, copies: numbers)) }
    }

    /// Keeps the copies that wait for `voter`, and makes one of the current log. If that fails, a later replacement still waits for the voter.
    func noteAdmission(of voter: NodeID) {
      let isAffected: Bool = setAside.awaitedVoters.contains(voter) || (otherVoters.contains(voter) && hasLeadersEntries)
      guard isAffected, failure == nil else { return }
      startJob { server in
        do { try await server.updateSetAside(for: .admission(voter)) } catch {
          return server.logger.error("node \(voter) has lost acknowledged state, and this node could not set its log aside: \(error)")
        }
        guard server.identity.pendingAdmission == voter else { return }
        server.identity.pendingAdmission = nil
        server.hasUnsavedIdentity = true
      }
    }
  }
#endif
