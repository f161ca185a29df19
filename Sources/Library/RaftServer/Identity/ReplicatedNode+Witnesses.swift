#if RealNodes
  import Raft

  /// Decides who may stop a node. The rules are listed under "Who may stop whom" in Documentation/Internals/NodeIdentity.md.
  ///
  /// A *witness* is a peer that remembers another data directory for this node's ID. Either this node has lost its directory, or the
  /// witness is left over from an earlier cluster at the same addresses. Their handshakes are identical in both cases.
  extension ReplicatedNode {
    /// Whether this directory has never taken part in an election, so that stopping the node costs no data.
    private var isUnused: Bool { node.basicStatus.hardState.term <= 1 }

    /// The voters besides this node. Until the first entries are applied, these are the configured members.
    private var otherVoters: Set<NodeID> {
      let applied: [NodeID] = state.members.voters + state.members.votersOutgoing
      return Set(applied.isEmpty ? Array(config.members.keys) : applied).subtracting([config.raft.id])
    }

    /// Whether the election timer is held so that witnesses can connect first. See ``ServerConfig/startupWaitTicks``.
    var isAwaitingWitnesses: Bool {
      if now > config.startupWaitTicks || node.basicStatus.softState.leader != nil { return false }
      // Even a used directory may be a copy from before the cluster grew.
      if otherVoters.isEmpty { return true }
      return isUnused && !otherVoters.allSatisfy(hasMet)
    }

    private func hasMet(_ peer: NodeID) -> Bool { identity.peers[peer] != nil || legacyPeers.contains(peer) }

    /// Throws if a peer with a matching ``ClusterID`` is a witness, and stops this node if that witness is believed.
    func checkWitness(_ peer: NodeID, _ credentials: Credentials) throws {
      guard identity.isOtherDirectory(rememberedIn: credentials) else { return }
      weighWitness(peer, credentials, isVoter: otherVoters.contains(peer))
      if let failure { throw failure }
      let reason: String =
        "node \(peer) remembers node \(config.raft.id) with a different data directory; "
        + "either node \(peer) is left over from an earlier cluster, or node \(config.raft.id) has lost its data"
      _ = refusals.add(reason, of: peer, at: now)
      throw PeerRejection(reason)
    }

    /// Considers a peer that was refused for its ``ClusterID``. An empty directory derives that ID from the configured members, so the ID
    /// differs from that of the node's own cluster if the cluster was restored or has moved.
    func weighForeignPeer(_ peer: NodeID, _ credentials: Credentials) {
      // Restoring a backup replaces the original cluster on purpose.
      if state.cluster.generation != nil { return }
      let isPeerRestored: Bool = credentials.flags.contains(.hasGeneration)
      guard isUnused || isPeerRestored else { return }
      weighWitness(peer, credentials, isVoter: isUnused && isPeerRestored && otherVoters.contains(peer))
    }

    /// Considers a peer from another restore of the same backup. This node may be a member of that cluster which was restored again.
    func weighPeerOfOtherRestore(_ peer: NodeID, _ credentials: Credentials) {
      if isUnused { weighWitness(peer, credentials, isVoter: false) }
    }

    private func weighWitness(_ peer: NodeID, _ credentials: Credentials, isVoter: Bool) {
      guard phase != .ended, failure == nil, identity.isOtherDirectory(rememberedIn: credentials) else { return }
      if credentials.flags.contains(.removed) || identity.objection(to: credentials.sender, of: peer) != nil { return }
      let evidence: String = "node \(peer) remembers this node with a different data directory"
      let isNewAndAlone: Bool = isUnused && otherVoters.isEmpty
      if isVoter || isNewAndAlone {
        stop(havingLostState: evidence)
        return
      }
      // If the witnesses' cluster still has a majority, they outnumber its members that have lost their directories.
      outsideWitnesses.insert(peer)
      let ownSideCount: Int = 1 + otherVoters.count(where: hasMet)
      guard outsideWitnesses.count > ownSideCount else { return }
      // The directory is not marked, so that the operator can stop the witnesses instead.
      fail(DataLossError.outnumbered(config.raft.id, by: outsideWitnesses.sorted()))
    }
  }
#endif
