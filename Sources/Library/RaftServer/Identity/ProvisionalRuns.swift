#if RealNodes
  import Raft

  /// Keeps a start that is refused from leaving a trace in the peers' memory.
  ///
  /// A node that starts from an old copy of its directory may be accepted by a follower before the leader refuses it. If the follower
  /// remembered that run, it would later refuse the intact directory, which has no record of it. So a run is *provisional* until the node
  /// first sends a message that the cluster may rely on, and until then its peers keep remembering the previous run.
  struct ProvisionalRuns {
    /// The tick at which this node's run ceased to be provisional.
    var confirmedAt: Int?
    /// The peers' provisional runs, each with the tick of its latest handshake.
    var peers: [NodeID: (identity: Credentials.Identity, tick: Int)] = [:]
  }

  extension Message {
    /// Whether the message votes, acknowledges, leads or uses up a content ID, so that its sender must never forget having sent it.
    var bindsSender: Bool {
      switch kind {
      case .preVote, .preVoteResponse, .heartbeatResponse, .readIndex, .readIndexResponse, .transferLeader: false
      default: true
      }
    }
  }

  extension ReplicatedNode {
    /// Confirms this node's run if one of `messages` binds it and can be delivered.
    func confirmRun(ifBoundBy messages: [Message]) {
      guard runs.confirmedAt == nil, messages.contains(where: { $0.bindsSender && acceptedPeers.contains($0.to) }) else { return }
      runs.confirmedAt = now
      announceRun()
    }

    /// Tells the peers that the run is confirmed. This is repeated until every handshake that called it provisional has ended.
    func announceRun() {
      guard let start: Int = runs.confirmedAt, (now - start) % config.raft.electionTicks == 0, now - start <= 12 * config.raft.electionTicks
      else { return }
      signal(.runConfirmed(id: identity.runID), to: acceptedPeers.sorted())
    }

    /// Replaces the run that this node remembers of `peer` by its provisional one, if it has one.
    func confirmRun(of peer: NodeID) {
      if let run: Credentials.Identity = runs.peers.removeValue(forKey: peer)?.identity { remember(run, of: peer) }
    }
  }
#endif
