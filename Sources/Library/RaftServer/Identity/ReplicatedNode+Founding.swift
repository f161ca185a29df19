#if RealNodes
  import Raft

  /// A cluster is founded by all its founders. A majority of them is not enough, because the others may already run a cluster that these
  /// were meant to join, or may remember that one of these has lost its data.
  ///
  /// The answer to a ping counts as a founder's consent, since a transport carries messages only between nodes that accept each other.
  extension ReplicatedNode {
    /// Whether this node is a founder that no leader has reached yet.
    var isFounding: Bool { !hasLeadersEntries && !isCatchingUp && identity.joinIndex == 0 }

    /// The founders that must answer before this node campaigns.
    var awaitedFounders: [NodeID] { isFounding ? otherVoters.subtracting(answeredFounders).sorted() : [] }

    /// For whom this node waits, or nil if it waits for nobody.
    var foundingProblem: String? {
      let awaited: [NodeID] = awaitedFounders
      if awaited.isEmpty { return nil }
      let names: String = awaited.map { "node \($0)" }.joined(separator: " and ")
      return "a new cluster needs all its founders, so this node waits for \(names)"
    }

    /// Pings the founders that have not answered, and logs the wait every ten seconds by default.
    func askFounders() {
      guard let problem: String = foundingProblem, node.basicStatus.softState.leader == nil else { return }
      signal(.ping(tick: now), to: awaitedFounders)
      let reportTicks: Int = 20 * config.raft.electionTicks
      if now % reportTicks == 2 * config.raft.electionTicks { logger.warning("\(problem)") }
    }
  }
#endif
