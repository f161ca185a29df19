#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// Lets the transport call the node synchronously. Both run on the same executor.
    struct Verifier: AddressVerifier {
      weak var node: ReplicatedNode?

      func credentials(for peer: NodeID) -> String { node?.assumeIsolated { $0.credentials(for: peer).text } ?? "none" }

      func check(_ credentials: String?, of peer: NodeID) throws {
        guard let node else { throw ServerError.notRunning }
        try node.assumeIsolated { if let credentials { _ = try $0.check(credentials, of: peer) } else { try $0.checkLegacy(peer) } }
      }

      func accept(_ credentials: String, of peer: NodeID) throws {
        guard let node else { throw ServerError.notRunning }
        try node.assumeIsolated { try $0.accept(credentials, of: peer) }
      }

      func connectionRefused(by peer: NodeID, reason: String) { node?.assumeIsolated { $0.connectionRefused(by: peer, reason: reason) } }

      func foreignPeerRefused(_ peer: NodeID, credentials: String) {
        guard let credentials = Credentials(credentials) else { return }
        node?.assumeIsolated { $0.weighForeignPeer(peer, credentials) }
      }

      func listens(at address: String) { node?.assumeIsolated { $0.listeningAddress = address } }

      func peerAnswered(_ reply: Handshake, at address: String) { node?.assumeIsolated { $0.peerAnswered(reply, at: address) } }

      func checkAddress(of caller: Handshake) throws {
        guard let node else { throw ServerError.notRunning }
        try node.assumeIsolated { try $0.checkAddress(of: caller) }
      }
    }

    private func credentials(for peer: NodeID) -> Credentials {
      var credentials: Credentials = identity.credentials(for: peer)
      if runs.confirmedAt == nil { credentials.flags.insert(.provisionalRun) }
      if config.raft.enableFastPath { credentials.flags.insert(.fastTrack) }
      if state.cluster.generation ?? 0 > 0 { credentials.flags.insert(.hasGeneration) }
      if isRemoved { credentials.flags.insert(.removed) }
      addAddressEvidence(to: &credentials)
      return credentials
    }

    private func checkLegacy(_ peer: NodeID) throws {
      if identity.peers[peer] != nil || state.cluster.stateMachineVersion > 0 || state.cluster.generation != nil {
        throw PeerRejection(
          "node \(peer) has gone back to peer protocol 1, or the cluster no longer supports that protocol; upgrade node \(peer)")
      }
      legacyPeers.insert(peer)
    }

    private func check(_ text: String, of peer: NodeID) throws -> Credentials {
      // The peer shows the latest reason to its operator, so keep giving the real one while this node stops.
      if let refusal: StartupError = failure as? StartupError { throw refusal }
      if phase == .ended || failure != nil { throw ServerError.notRunning }
      guard let credentials = Credentials(text) else { throw PeerRejection("node \(peer) sent malformed credentials") }
      try checkTrack(of: peer, credentials)
      try checkRestore(of: peer, credentials)
      // Check the peer's identity first, so that a peer with the wrong data directory cannot stop this node by reporting a false data loss.
      if let objection: String = identity.objection(to: credentials.sender, of: peer) { throw PeerRejection(objection) }
      try checkWitness(peer, credentials)
      if let memory: Credentials.Memory = credentials.receiver, let evidence: String = identity.rollback(accordingTo: memory, of: peer) {
        throw stop(havingLostState: evidence)
      }
      if credentials.sender.stateMachineVersion < state.cluster.stateMachineVersion {
        throw PeerRejection(
          "node \(peer) supports state machine version \(credentials.sender.stateMachineVersion), but the cluster uses "
            + "\(state.cluster.stateMachineVersion); upgrade node \(peer)")
      }
      return credentials
    }

    /// Rule R17: all nodes must agree on whether the fast track is on. If a node that is joining disagrees, it is the one that is wrong.
    private func checkTrack(of peer: NodeID, _ credentials: Credentials) throws {
      guard credentials.level >= 2, credentials.flags.contains(.fastTrack) != config.raft.enableFastPath else { return }
      let (fast, classic): (NodeID, NodeID) = config.raft.enableFastPath ? (config.raft.id, peer) : (peer, config.raft.id)
      let reason: String = "node \(classic) runs classic Raft (--classic) and node \(fast) does not; all nodes need the same setting"
      // Earlier releases let such nodes meet. Raft keeps that safe, so a cluster that already runs this way may go on.
      if identity.peers[peer] != nil && node.storage.lastIndex() > 0 { return logger.warning("\(reason)") }
      if node.storage.lastIndex() == 0 { fail(StartupError(settings: reason)) }
      throw PeerRejection(reason)
    }

    /// Until both nodes know their generation, the cluster ID cannot tell two restores of one backup apart. A peer that remembers another
    /// directory for this node then belongs to the other restore.
    private func checkRestore(of peer: NodeID, _ credentials: Credentials) throws {
      guard let generation: UInt64 = state.cluster.generation else { return }
      if credentials.level < 2 { throw PeerRejection("this cluster was restored by a later release; upgrade node \(peer)") }
      if generation > 0 && credentials.flags.contains(.hasGeneration) { return }
      if identity.isOtherDirectory(rememberedIn: credentials) || identity.objection(to: credentials.sender, of: peer) != nil {
        weighPeerOfOtherRestore(peer, credentials)
        throw PeerRejection("nodes \(config.raft.id) and \(peer) belong to different restores of the same backup")
      }
    }

    /// Records the identity from a peer's handshake.
    private func accept(_ text: String, of peer: NodeID) throws {
      let credentials: Credentials = try check(text, of: peer)
      let known: Credentials.Identity? = identity.peers[peer]?.identity
      // A provisional run outranks an older one only while a handshake of that older run can still be on its way.
      let recent: Credentials.Identity? = runs.peers[peer].flatMap { now - $0.tick < 10 * config.raft.electionTicks ? $0.identity : nil }
      if credentials.sender.runNumber < max(known?.runNumber ?? 0, recent?.runNumber ?? 0) {
        throw PeerRejection("node \(peer) has restarted since this handshake")
      }
      var sender: Credentials.Identity = credentials.sender
      runs.peers[peer] = nil
      if credentials.flags.contains(.provisionalRun) && sender.runID != known?.runID {
        runs.peers[peer] = (sender, now)
        (sender.runNumber, sender.runID) = (known?.runNumber ?? 0, known?.runID ?? 0)
      }
      remember(sender, of: peer)
      runs.peers = runs.peers.filter { identity.peers[$0.key] != nil }
      peerLevels = peerLevels.filter { identity.peers[$0.key] != nil }
      peerLevels[peer] = credentials.level
      refusals.connected(to: peer)
    }

    /// Records a peer's identity. The peer's messages are delayed until that identity is durable.
    func remember(_ run: Credentials.Identity, of peer: NodeID) {
      if identity.peers[peer]?.identity == run { return }
      identity.remember(run, of: peer, members: state.members)
      legacyPeers.remove(peer)
      unsavedPeers.insert(peer)
      hasUnsavedIdentity = true
      saveIdentity()
    }

    private func connectionRefused(by peer: NodeID, reason: String) {
      let duration: Int = refusals.add(reason, of: peer, at: now)
      // The peer would have dropped a dead connection by now, so the other process is alive.
      if duration >= 20 * config.raft.electionTicks, runs.confirmedAt == nil, reason.hasPrefix(Handshake.duplicateReply(to: config.raft.id))
      {
        fail(StartupError(settings: "node \(peer) reports that \(reason); this process may have started from a copy of its directory"))
      }
    }

    /// Whether messages are waiting for the identity to be durable.
    var needsIdentitySync: Bool { !unsavedPeers.isEmpty || isJoinIndexUnsaved }

    /// Saves this node's ``StorageIdentity`` in the background. A write that only updates the peers' ``Watermark``s is not synced, because
    /// losing that write only weakens the detection of data loss.
    func saveIdentity() {
      guard hasUnsavedIdentity, !isSavingIdentity else { return }
      isSavingIdentity = true
      startJob { node in
        while node.hasUnsavedIdentity, node.failure == nil, await node.writeIdentity(), node.needsIdentitySync {}
        node.isSavingIdentity = false
      }
    }

    /// Writes the identity, and returns false if the disk rejects the write. A later tick tries again.
    private func writeIdentity() async -> Bool {
      let saved: StorageIdentity = identity
      let mustSync: Bool = needsIdentitySync
      hasUnsavedIdentity = false
      do { try await writeToDisk(isTimed: mustSync) { try $0.saveMetadata(saved.encoded, mustSync: mustSync) } } catch {
        hasUnsavedIdentity = true
        if disk.summary.isBroken { fail(error) }
        return false
      }
      guard mustSync else { return true }
      unsavedPeers = unsavedPeers.filter { saved.peers[$0]?.identity != identity.peers[$0]?.identity }
      if saved.joinIndex == identity.joinIndex { isJoinIndexUnsaved = false }
      releaseDelayedMessages()
      scheduleWork()
      return true
    }

    /// Stops this node if `message` proves that this node or the leader has lost acknowledged entries. Only appends and heartbeats from the
    /// current term or a later term are checked.
    func checkForDataLoss(_ message: Message) {
      guard message.kind == .heartbeat || message.kind == .append, message.term >= node.basicStatus.hardState.term else { return }
      if message.kind == .heartbeat {
        // The commit index in a heartbeat never exceeds the index that the receiver has acknowledged.
        let (acknowledged, last): (LogIndex, LogIndex) = (max(message.commit, message.fastCommit), node.storage.lastIndex())
        if acknowledged <= last { return }
        stop(havingLostState: "it acknowledged index \(acknowledged) to node \(message.from), but its log ends at \(last)")
      } else if message.index <= storedCommit {
        // Find the message's last entry at or below this node's commit index, and compare only that entry with the local log. If it
        // matches, the earlier entries also match, by the Log Matching Property.
        let last: Entry? = message.entries.last { $0.index <= storedCommit }
        let (index, term): (LogIndex, Term) = (last?.index ?? message.index, last?.term ?? message.logTerm)
        let comparable: LogIndex = max(index, node.storage.firstIndex() - 1)
        guard let ownTerm: Term = try? node.storage.term(at: comparable) else { return }
        var conflicts: Bool = comparable == index ? term != ownTerm : term > ownTerm
        // Compare the data too. Nodes that lost their state may have elected a second leader for the same term, so equal terms do not prove
        // that the entries are equal.
        if let last, let own: Entry = try? node.storage.entries(from: index, to: index + 1, sizeInBytesMax: .max).first,
          own.data != last.data
        {
          conflicts = true
        }
        if conflicts { fail(DataLossError.clusterState(leader: message.from, index: storedCommit)) }
      }
    }

    @discardableResult
    func stop(havingLostState evidence: String) -> DataLossError {
      identity.evidenceOfLoss = evidence
      // Save the evidence of data loss. A failed write can be ignored, because the peers will reject this node after a restart anyway.
      disk.runAndWait { [bytes = identity.encoded] in try $0.saveMetadata(bytes, mustSync: true) }
      let error: DataLossError = .ownState(of: config.raft.id, evidence: evidence)
      fail(error)
      return error
    }
  }
#endif
