#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// The configured election timeout.
    var electionTimeout: Duration { config.tick * config.raft.electionTicks }

    var mayCampaign: Bool { !hasPredecessorsVote && !awaitsFirstEntries && awaitedFounders.isEmpty }

    /// Passes a tick on to Raft, unless the node is paused or its election timeout has grown.
    func tickRaft() {
      // A lease is measured in ticks, so it would never expire at a paused leader.
      let mayHoldLease: Bool = config.raft.readOnlyOption == .leaseBased && node.basicStatus.softState.role == .leader
      if diskProblem != nil && !mayHoldLease { return }
      // The node must not campaign, but its leader's lease must still expire, so that it can vote.
      if !mayCampaign { return node.tickQuiesced() }
      let factor: Int = elections.factor
      if elections.allowsTick(of: node) { node.tick() }
      if elections.factor > factor { logger.warning("\(electionProblems.joined(separator: "; "))") }
    }

    /// That this node holds no elections, or that they keep failing, and the known causes.
    var electionProblems: [String] {
      if awaitsFirstEntries { return ["a peer's cluster is already founded, so this node waits for that cluster's leader"] }
      if let foundingProblem { return [foundingProblem] }
      let count: Int = elections.failureCount
      if count == 0 { return [] }
      let failures: String = count == 1 ? "an election has failed" : "\(count) elections in a row have failed"
      let timeout: Duration = electionTimeout * elections.factor
      return ["\(failures), so the election timeout has grown to \(timeout.wholeMilliseconds) ms"] + slowDisksAndLinks
    }

    /// If two syncs and a round trip exceed the election timeout, then at least one of them is listed.
    private var slowDisksAndLinks: [String] {
      let recent: [NodeID: PeerDelays] = peerDelays.filter { now - $0.value.measuredAt <= 4 * config.raft.electionTicks }
      var syncs: [NodeID: Duration] = recent.mapValues(\.sync)
      syncs[config.raft.id] = lastSyncDuration
      let roundTrips: [NodeID: Duration] = recent.mapValues { config.tick * $0.roundTripTicks }
      var causes: [String] = []
      for (id, sync) in syncs.sorted(by: { $0.key < $1.key }) where sync >= electionTimeout / 4 {
        causes.append("the disk of node \(id) takes \(sync.wholeMilliseconds) ms to sync")
      }
      for (id, roundTrip) in roundTrips.sorted(by: { $0.key < $1.key }) where roundTrip >= electionTimeout / 2 {
        causes.append("a round trip to node \(id) takes \(roundTrip.wholeMilliseconds) ms")
      }
      return causes
    }
  }

  extension Duration {
    var wholeMilliseconds: Int { Int(self / .milliseconds(1)) }
  }
#endif
