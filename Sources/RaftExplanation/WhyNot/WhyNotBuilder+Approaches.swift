import Raft
import RaftSimulation

/// Elections that a campaign alone does not win, or wins at a price: a transfer, entries that arrive first, another campaign, or a lease that runs out.
extension WhyNotBuilder {
  /// The answer with what can be done first, of all that wins the one that loses least.
  func gentlest(_ answer: WhyNot, _ id: NodeID) -> WhyNot {
    var best = withLeastLoss(answer)
    if cluster.isQuorumAlive { attempt(ElectionApproach.immediate, &best, answer, id) }
    if !best.ways.isEmpty { return best }
    best.wait = wait(for: best)
    if best.wait == nil && cluster.isQuorumAlive { attempt(ElectionApproach.patient, &best, answer, id) }
    return best
  }

  private func attempt(_ approaches: [ElectionApproach], _ best: inout WhyNot, _ answer: WhyNot, _ id: NodeID) {
    for approach in approaches where best.ways.isEmpty || best.severity > 0 && approach.mayLoseLess {
      guard let other = attempt(approach, answer, id), best.ways.isEmpty || other.severity < best.severity else { continue }
      best = other
    }
  }

  /// The answer that an approach leads to; nil where it leads to no election.
  private func attempt(_ approach: ElectionApproach, _ answer: WhyNot, _ id: NodeID) -> WhyNot? {
    // A follower's campaign is what was tried first.
    if approach == .plain && cluster.running(id)?.replica.role == .follower { return nil }
    guard let (inputs, state) = opening(of: approach, for: id) else { return nil }
    var other = answer
    other.opening = inputs
    if approach.campaignCount == 0 {
      if !state.leadsToEnd(answer.isReached) { return nil }
      findWays(for: &other, from: state)
    } else {
      findElectionWays(for: &other, state, id, isBroad: false)
    }
    if other.ways.isEmpty { return nil }
    other = withLeastLoss(other)
    explain(approach, &other, instead: answer, id)
    return other
  }

  /// What has to be done for an approach, and the state after it; nil where it is none here.
  func opening(of approach: ElectionApproach, for id: NodeID) -> ([Input], Cluster)? {
    var (state, inputs) = (cluster, [Input]())
    func take(_ input: Input) {
      state.apply(input)
      inputs.append(input)
    }
    func write() { while state.canWrite(id) { take(.persist(id)) } }
    if approach.isHandover {
      guard let leader = cluster.actingLeader, leader != id, transfer(to: id) == nil else { return nil }
      if approach.releasesHeld {
        for item in cluster.network.messages where item.isHeld && item.link.joins(leader, id) { take(.release(item.number)) }
        if inputs.isEmpty { return nil }
      }
      take(.transfer(to: id))
      return state.running(leader)?.replica.transferee == id ? (inputs, state) : nil
    }
    if approach.takesEntries {
      for item in cluster.network.messages where item.message.to == id && bringsEntries(item, in: state) { take(.deliver(item.number)) }
      if inputs.isEmpty { return nil }
      write()
    }
    if approach.outlastsLeases {
      let ticks = ticksOfLeases(besides: id)
      if ticks == 0 { return nil }
      for _ in 0..<ticks { take(.tick(nil)) }
    }
    for _ in 0..<approach.campaignCount {
      take(.campaign(id))
      write()
    }
    return (inputs, state)
  }

  /// For how many ticks others still follow a leader and answer no candidate.
  private func ticksOfLeases(besides id: NodeID) -> Int {
    cluster.nodes.compactMap { node -> Int? in
      guard node.id != id, let replica = node.raft?.replica, replica.config.checkQuorum, replica.leader != noNode else { return nil }
      return replica.config.electionTicks - replica.electionElapsed
    }.max().map { max(0, $0) } ?? 0
  }

  /// Whether the log of a message's receiver grows by it.
  private func bringsEntries(_ item: InFlightMessage, in state: Cluster) -> Bool {
    guard [.append, .snapshot].contains(item.message.kind), state.network.passage(of: item) == .inFlight else { return false }
    var next = state
    next.apply(.deliver(item.number))
    let last = [state, next].map { $0.running(item.message.to)?.replica.log.lastPosition }
    return last[0] != last[1]
  }

  private func withLeastLoss(_ answer: WhyNot) -> WhyNot {
    var answer = answer
    let least = answer.severity
    var known: [WhyNot.Step] = []
    answer.ways.removeAll { way in
      if way.loss.severity > least { return true }
      guard way.steps.count == 1, let step = way.steps.first, step.kind != nil else { return false }
      // What was sent again helps as well, and tells nothing new.
      if known.contains(where: { $0.kind == step.kind && $0.link == step.link }) { return true }
      known.append(step)
      return false
    }
    return answer
  }

  /// Says why an approach is better than a campaign of the node's own.
  private func explain(_ approach: ElectionApproach, _ answer: inout WhyNot, instead campaign: WhyNot, _ id: NodeID) {
    let (name, price) = (nodeName(id), campaign.ways.first?.loss.text ?? "")
    if !price.isEmpty {
      // Who would vote for it in a campaign that is not advised is beside the point.
      (answer.needs, answer.obstacles) = ([], [])
      answer.headline = "\(name) does not lead. If it campaigned now, \(price) would be lost"
    }
    if approach.isHandover, let leader = cluster.leader {
      answer.rule = .leadershipTransfer
      if price.isEmpty { answer.headline = "\(name) does not lead, and would not win a campaign of its own now" }
      answer.headline += "; \(nodeName(leader)) can hand over to it"
    }
  }
}

extension WhyNot {
  /// How bad the least harmful way is; 0 where there is none.
  fileprivate var severity: Int { ways.map(\.loss.severity).min() ?? 0 }
}
