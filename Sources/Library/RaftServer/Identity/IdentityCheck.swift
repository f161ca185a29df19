#if RealNodes
  import Raft

  /// Judges a peer's credentials by what this node knows. The rules are under "Lost state" in
  /// Documentation/Internals/NodeIdentity.md.
  ///
  /// A *witness* is a peer that remembers another data directory for this node's ID. Either this node has lost its directory, or the
  /// witness is left over from an earlier cluster at the same addresses. Their handshakes are identical in both cases.
  struct IdentityCheck {
    enum Verdict: Equatable {
      case accept
      case refuse(String)
      /// This node is a witness against the peer.
      case refuseDirectory(String)
      /// This node has lost state, and marks its directory.
      case stopForGood(evidence: String)
    }

    let id: NodeID
    let identity: StorageIdentity
    let generation: UInt64?
    let origin: Origin?
    let otherVoters: Set<NodeID>
    /// Whether this directory has never taken part in an election, so that stopping the node costs no data.
    let isUnused: Bool
    /// Whether a cluster reached this joiner in an earlier run, and only the peers that it remembers can tell it which.
    let hasForgottenCluster: Bool

    /// Judges a peer whose ``ClusterID`` matches. `isNamed` says whether it answers at an address that an operator has given to this node.
    func verdict(on peer: NodeID, _ credentials: Credentials, isNamed: Bool) -> Verdict {
      let objection: String? = identity.objection(to: credentials.sender, of: peer)
      let isWitness: Bool = identity.isOtherDirectory(rememberedIn: credentials)
      let isNamedVoter: Bool = isNamed && otherVoters.contains(peer)
      // Until both nodes know their generation, only the directories tell two restores of one backup apart.
      let knowsGenerations: Bool = generation != 0 && credentials.flags.contains(.hasGeneration)
      if generation != nil && !knowsGenerations && (isWitness || objection != nil) {
        return .refuse("nodes \(id) and \(peer) belong to different restores of the same backup")
      }
      if let objection { return .refuseDirectory(objection) }
      if isWitness {
        if isNamedVoter, let stop: Verdict = stop(byWitness: peer, credentials) { return stop }
        let causes: String = "either node \(peer) is left over from an earlier cluster, or node \(id) has lost its data"
        return .refuse("node \(peer) remembers node \(id) with a different data directory; \(causes)")
      }
      if hasOtherOrigin(peer, credentials) {
        return .refuse("nodes \(id) and \(peer) belong to clusters that were founded separately; a new member needs a new directory")
      }
      if let memory: Credentials.Memory = credentials.receiver, let evidence: String = identity.rollback(accordingTo: memory, of: peer) {
        if isNamedVoter { return .stopForGood(evidence: evidence) }
        return .refuse("node \(peer) remembers another run of node \(id); either it has met a copy of node \(id), or this is an old copy")
      }
      if hasForgottenCluster && identity.peers[peer] == nil {
        return .refuse("node \(id) waits for the cluster that reached it first; to join another, it needs a new directory")
      }
      return .accept
    }

    /// Returns why this node must stop because of a peer with another ``ClusterID``, if it must. A new directory derives its ID from
    /// the configured members, so that ID is wrong if the node's cluster was restored or has moved.
    func stop(byForeign peer: NodeID, _ credentials: Credentials, isNamed: Bool) -> Verdict? {
      // Restoring a backup replaces the original cluster on purpose.
      guard isUnused, generation == nil else { return nil }
      guard isNamed, otherVoters.contains(peer), credentials.flags.contains(.hasGeneration) else { return nil }
      return stop(byWitness: peer, credentials)
    }

    private func stop(byWitness peer: NodeID, _ credentials: Credentials) -> Verdict? {
      let isDiscredited: Bool = credentials.flags.contains(.removed) || identity.objection(to: credentials.sender, of: peer) != nil
      guard identity.isOtherDirectory(rememberedIn: credentials), !isDiscredited else { return nil }
      return .stopForGood(evidence: "node \(peer) remembers this node with a different data directory")
    }

    private func hasOtherOrigin(_ peer: NodeID, _ credentials: Credentials) -> Bool {
      guard let origin, let other: Origin = credentials.origin else { return false }
      return origin.conflicts(with: other, haveMet: identity.peers[peer] != nil && credentials.receiver != nil)
    }
  }
#endif
