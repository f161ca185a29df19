#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// Lets the transport call the node synchronously. Both run on the same executor.
    struct Verifier: PeerVerifier {
      weak var node: ReplicatedNode?

      func credentials(for peer: NodeID) -> String { node?.assumeIsolated { $0.identity.credentials(for: peer).text } ?? "none" }

      func check(_ credentials: String?, of peer: NodeID) throws {
        guard let node else { throw ServerError.notRunning }
        try node.assumeIsolated { if let credentials { _ = try $0.check(credentials, of: peer) } else { try $0.checkLegacy(peer) } }
      }

      func accept(_ credentials: String, of peer: NodeID) throws {
        guard let node else { throw ServerError.notRunning }
        try node.assumeIsolated { try $0.accept(credentials, of: peer) }
      }
    }

    /// Reads the node's identity from storage, or creates one. Then records this start of the node as a new run in the identity's history.
    static func beginRun(on storage: Store, config: ServerConfig) throws -> StorageIdentity {
      var identity: StorageIdentity = try storage.metadata.isEmpty ? StorageIdentity() : StorageIdentity(decoding: storage.metadata)
      if let evidence: String = identity.evidenceOfLoss { throw DataLossError.ownState(of: config.raft.id, evidence: evidence) }
      // Refuse a downgrade, because the cluster may already have upgraded to the version that this node advertised earlier.
      if config.stateMachineVersion < identity.stateMachineVersion {
        throw StartupError(
          "node \(config.raft.id) has run with state machine version \(identity.stateMachineVersion) and cannot go back to "
            + "\(config.stateMachineVersion)")
      }
      let start: Watermark = Watermark(term: try storage.initialState().hardState.term.value, index: storage.lastIndex())
      identity.beginRun(at: start, stateMachineVersion: config.stateMachineVersion)
      return identity
    }

    private func checkLegacy(_ peer: NodeID) throws {
      if identity.peers[peer] != nil || state.cluster.stateMachineVersion > 0 {
        throw PeerRejection(
          "node \(peer) has gone back to peer protocol 1, or the cluster no longer supports that protocol; upgrade node \(peer)")
      }
      legacyPeers.insert(peer)
    }

    private func check(_ text: String, of peer: NodeID) throws -> Credentials {
      if phase == .ended || failure != nil { throw ServerError.notRunning }
      guard let credentials: Credentials = Credentials(text) else { throw PeerRejection("node \(peer) sent malformed credentials") }
      // Check the peer's identity first, so that a peer with the wrong data directory cannot stop this node by reporting a false data loss.
      if let objection: String = identity.objection(to: credentials.sender, of: peer) { throw PeerRejection(objection) }
      if let memory: Credentials.Memory = credentials.receiver, let evidence: String = identity.loss(accordingTo: memory, of: peer) {
        throw stop(havingLostState: evidence)
      }
      if credentials.sender.stateMachineVersion < state.cluster.stateMachineVersion {
        throw PeerRejection(
          "node \(peer) supports state machine version \(credentials.sender.stateMachineVersion), but the cluster uses "
            + "\(state.cluster.stateMachineVersion); upgrade node \(peer)")
      }
      return credentials
    }

    /// Records the identity from a peer's handshake. The peer's messages are delayed until that identity is durable.
    private func accept(_ text: String, of peer: NodeID) throws {
      let credentials: Credentials = try check(text, of: peer)
      if identity.peers[peer]?.identity != credentials.sender {
        guard identity.remember(credentials.sender, of: peer, members: state.members) else {
          throw PeerRejection("node \(peer) has restarted since this handshake")
        }
        legacyPeers.remove(peer)
        unsavedPeers.insert(peer)
        hasUnsavedIdentity = true
        saveIdentity()
      }
      peerLevels = peerLevels.filter { identity.peers[$0.key] != nil }
      peerLevels[peer] = credentials.level
    }

    /// Saves this node's ``StorageIdentity`` in the background. A write that only updates the peers' ``Watermark``s is not synced, because
    /// losing that write only weakens the detection of data loss.
    func saveIdentity() {
      guard hasUnsavedIdentity, !isSavingIdentity else { return }
      isSavingIdentity = true
      startJob { node in
        while node.hasUnsavedIdentity, node.failure == nil, await node.writeIdentity(), !node.unsavedPeers.isEmpty {}
        node.isSavingIdentity = false
      }
    }

    /// Writes the identity, and returns false if the disk rejects the write. A later tick tries again.
    private func writeIdentity() async -> Bool {
      let (saved, mustSync): (StorageIdentity, Bool) = (identity, !unsavedPeers.isEmpty)
      hasUnsavedIdentity = false
      do { try await disk.run { try $0.saveMetadata(saved.encoded, mustSync: mustSync) } } catch {
        hasUnsavedIdentity = true
        if disk.summary.isBroken { fail(error) }
        return false
      }
      guard mustSync else { return true }
      unsavedPeers = unsavedPeers.filter { saved.peers[$0]?.identity != identity.peers[$0]?.identity }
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
    private func stop(havingLostState evidence: String) -> DataLossError {
      identity.evidenceOfLoss = evidence
      // Save the evidence of data loss. A failed write can be ignored, because the peers will reject this node after a restart anyway.
      disk.runAndWait { [bytes = identity.encoded] in try $0.saveMetadata(bytes, mustSync: true) }
      let error: DataLossError = .ownState(of: config.raft.id, evidence: evidence)
      fail(error)
      return error
    }
  }
#endif
