#if RealNodes
  import Raft

  /// Stopping a node that has lost acknowledged state, or that may hold the last copy of what others have lost.
  extension ReplicatedNode {
    /// The last entry that no leader may replace.
    private var protectedIndex: LogIndex { max(storedCommit, identity.peerLoss?.lastIndex ?? 0) }

    /// Stops this node if `message` proves that this node or the leader has lost acknowledged entries. Only appends and heartbeats from the
    /// current term or a later term are checked.
    func checkForDataLoss(_ message: Message) {
      guard message.kind == .heartbeat || message.kind == .append, message.term >= node.basicStatus.hardState.term else { return }
      if message.kind == .heartbeat {
        // The commit index in a heartbeat never exceeds the index that the receiver has acknowledged.
        let (acknowledged, last): (LogIndex, LogIndex) = (max(message.commit, message.fastCommit), node.storage.lastIndex())
        if acknowledged <= last { return }
        stop(havingLostState: "it acknowledged index \(acknowledged) to node \(message.from), but its log ends at \(last)")
      } else if message.index <= protectedIndex {
        // Find the message's last entry at or below the protected index, and compare only that entry with the local log. If it
        // matches, the earlier entries also match, by the Log Matching Property.
        let last: Entry? = message.entries.last { $0.index <= protectedIndex }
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
        guard conflicts else { return }
        if let loss: PeerLoss = identity.peerLoss { return stop(keepingLogFrom: message.from, because: loss) }
        fail(DataLossError.clusterState(leader: message.from, index: storedCommit))
      }
    }

    /// Stops this node if it has a ``PeerLoss``, and Raft would replace its log by the snapshot in `message`. Returns whether it did.
    func stopsToKeepLog(from message: Message) -> Bool {
      guard let loss: PeerLoss = identity.peerLoss, let snapshot: Snapshot = message.snapshot else { return false }
      let known: HardState = node.basicStatus.hardState
      let isOutdated: Bool = (message.term > 0 && message.term < known.term) || snapshot.index <= known.commit
      let isInLog: Bool = (try? node.storage.term(at: snapshot.index)) == snapshot.term
      if isOutdated || isInLog || loss.hasLapsed(atCommit: known.commit) { return false }
      stop(keepingLogFrom: message.from, because: loss)
      return true
    }

    /// Records a ``PeerLoss`` if `reply`, with which `peer` has refused this node's call, admits one.
    func notePeerLoss(in reply: String, from peer: NodeID) {
      guard PeerLoss.isAdmission(reply, by: peer, to: config.raft.id), otherVoters.contains(peer), hasLeadersEntries else { return }
      let loss = PeerLoss(peer: peer, lastIndex: node.storage.lastIndex())
      if loss == identity.peerLoss || failure != nil { return }
      logger.error("node \(peer) has lost acknowledged state, so this node keeps its log until a leader turns out to have all of it")
      identity.peerLoss = loss
      unsavedPeers.insert(peer)
      hasUnsavedIdentity = true
      saveIdentity()
    }

    /// Forgets a ``PeerLoss`` that has lapsed. In an idle cluster, an empty entry makes it lapse.
    func reviewPeerLoss() {
      guard let loss: PeerLoss = identity.peerLoss else { return }
      if loss.hasLapsed(atCommit: storedCommit) {
        identity.peerLoss = nil
        hasUnsavedIdentity = true
        saveIdentity()
      } else if now % config.raft.electionTicks == 0 && node.basicStatus.softState.leader != nil && diskProblem == nil {
        _ = try? node.propose([])
      }
    }

    func stop(havingLostState evidence: String) {
      identity.evidenceOfLoss = evidence
      saveIdentityAndFail(with: DataLossError.ownState(of: config.raft.id, evidence: evidence))
    }

    private func stop(keepingLogFrom leader: NodeID, because loss: PeerLoss) {
      saveIdentityAndFail(with: DataLossError.lastCopy(lostBy: loss.peer, leader: leader))
    }

    private func saveIdentityAndFail(with error: DataLossError) {
      // The node stops whether or not this write succeeds.
      disk.runAndWait { [bytes = identity.encoded] in try $0.saveMetadata(bytes, mustSync: true) }
      fail(error)
    }
  }
#endif
