#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// Whether this directory has never taken part in an election.
    var isUnused: Bool { node.basicStatus.hardState.term <= 1 }

    /// The voters besides this node. Until the first entries are applied, these are the configured members.
    var otherVoters: Set<NodeID> {
      let applied: [NodeID] = state.members.voters + state.members.votersOutgoing
      return Set(applied.isEmpty ? Array(config.members.keys) : applied).subtracting([config.raft.id])
    }

    private var identityCheck: IdentityCheck {
      IdentityCheck(
        id: config.raft.id, identity: identity, generation: state.cluster.generation, origin: origin, otherVoters: otherVoters,
        isUnused: isUnused, isProvisional: runs.confirmedAt == nil, isFounding: isFounding,
        hasForgottenCluster: node.storage.lastIndex() == 0 && !identity.peers.isEmpty && acceptedPeers.isEmpty)
    }

    func credentials(for peer: NodeID) -> Credentials {
      var credentials: Credentials = identity.credentials(for: peer)
      if runs.confirmedAt == nil { credentials.flags.insert(.provisionalRun) }
      if config.raft.enableFastPath { credentials.flags.insert(.fastTrack) }
      if state.cluster.generation ?? 0 > 0 { credentials.flags.insert(.hasGeneration) }
      if state.cluster.generation != nil { credentials.flags.insert(.restored) }
      if isRemoved { credentials.flags.insert(.removed) }
      if node.storage.lastIndex() == 0 { credentials.flags.insert(.joining) }
      if isFounding { credentials.flags.insert(.founding) }
      credentials.origin = origin
      if let listeningAddress, let stored: String = state.cluster.addresses[config.raft.id] {
        credentials.addAddress(stored: stored, listening: listeningAddress, appliedIndex: state.appliedIndex)
      }
      return credentials
    }

    /// Throws unless `peer` may connect. It can stop this node only if `isNamed`.
    @discardableResult
    func check(_ text: String, of peer: NodeID, isNamed: Bool) throws -> Credentials {
      // The peer shows the latest reason to its operator, so keep giving the real one while this node stops.
      if let refusal: StartupError = failure as? StartupError { throw refusal }
      if phase == .ended || (failure != nil && !owesAdmission) { throw ServerError.notRunning }
      guard let credentials = Credentials(text), credentials.version >= Credentials.protocolVersion else {
        throw PeerRejection.unsupportedRelease(of: peer)
      }
      try checkTrack(of: peer, credentials)
      try obey(identityCheck.verdict(on: peer, credentials, isNamed: isNamed), on: peer)
      if failure != nil { throw ServerError.notRunning }
      if credentials.sender.stateMachineVersion < state.cluster.stateMachineVersion {
        throw PeerRejection(
          "node \(peer) supports state machine version \(credentials.sender.stateMachineVersion), but the cluster uses "
            + "\(state.cluster.stateMachineVersion); upgrade node \(peer)")
      }
      return credentials
    }

    private func obey(_ verdict: IdentityCheck.Verdict, on peer: NodeID) throws {
      switch verdict {
      case .accept: return
      case .refuse(let reason):
        refusals.add(reason, of: peer, at: now)
        throw PeerRejection(reason)
      case .refuseDirectory(let reason): throw PeerRejection(reason, presentsCredentials: true)
      case .stopForGood(let evidence, let reply):
        if Admission.isMade(in: reply, by: config.raft.id, to: peer) { owesAdmission = true }
        if failure == nil { stop(havingLostState: evidence, mayGoBack: !owesAdmission) }
        throw PeerRejection(reply)
      }
    }

    /// Rule R17: all nodes must agree on whether the fast track is on. If a node that is joining disagrees, it is the one that is wrong.
    private func checkTrack(of peer: NodeID, _ credentials: Credentials) throws {
      guard credentials.flags.contains(.fastTrack) != config.raft.enableFastPath else { return }
      let (fast, classic): (NodeID, NodeID) = config.raft.enableFastPath ? (config.raft.id, peer) : (peer, config.raft.id)
      let reason: String = "node \(classic) runs classic Raft (--classic) and node \(fast) does not; all nodes need the same setting"
      if node.storage.lastIndex() == 0 && acceptedPeers.isEmpty { fail(StartupError(settings: reason)) }
      throw PeerRejection(reason)
    }

    /// Records the identity from a peer's handshake.
    func accept(_ text: String, of peer: NodeID) throws {
      let credentials: Credentials = try check(text, of: peer, isNamed: false)
      if identity.objection(to: credentials.sender, of: peer) != nil { forgetFormerDirectory(of: peer) }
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
      adoptOrigin(from: credentials)
      runs.peers = runs.peers.filter { identity.peers[$0.key] != nil }
      acceptedPeers = acceptedPeers.filter { identity.peers[$0] != nil }
      acceptedPeers.insert(peer)
      refusals.connected(to: peer)
    }

    /// A founder was initialized again. The others must answer anew, in case they have founded the cluster with its former directory.
    private func forgetFormerDirectory(of peer: NodeID) {
      identity.forget(peer)
      runs.peers[peer] = nil
      answeredFounders = []
    }

    /// Records a peer's identity. The peer's messages are delayed until that identity is durable.
    func remember(_ run: Credentials.Identity, of peer: NodeID) {
      if identity.peers[peer]?.identity == run { return }
      identity.remember(run, of: peer, members: state.members)
      unsavedPeers.insert(peer)
      hasUnsavedIdentity = true
      saveIdentity()
    }

    func connectionRefused(by peer: NodeID, reason: String) {
      refusals.add(reason, of: peer, at: now)
      if Admission.isMade(in: reason, by: peer, to: config.raft.id) { noteAdmission(of: peer) }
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
  }
#endif
