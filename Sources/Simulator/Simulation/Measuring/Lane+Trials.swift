import Raft

/// Runs a series of proposals in order to measure their latency.
extension Lane where Backend == Cluster {
  package var cluster: Cluster { _read { yield backend } }

  /// Creates a cluster without a leader. No messages are lost until ``isLossy`` is set.
  ///
  /// - Parameter settings: Those that `mode` gives.
  package init(unelected settings: ClusterSettings, mode: ComparedMode, lossPermille: Int) {
    self.init(Cluster(settings: settings), lossPermille: lossPermille)
    isLossy = false
    if mode.suspendsFastProposals { apply(.fastProposals(false)) }
  }

  /// Creates a cluster and elects a leader. No messages are lost during the election.
  package init(_ settings: ClusterSettings, mode: ComparedMode, leader: NodeID = 1, lossPermille: Int = 0) {
    self.init(unelected: settings, mode: mode, lossPermille: lossPermille)
    apply(.campaign(leader))
    run { $0.backend.isSettled }
    meter.forgetTraffic()
    isLossy = true
  }

  /// Starts a client, which proposes its value again if it is lost.
  package mutating func propose(_ value: String, at node: NodeID) {
    let position: Int = meter.proposals.count
    apply(.propose(node: node, value: value))
    guard position < meter.proposals.count else { return }
    let request: RequestID = meter.proposals[position].request
    let payload: [UInt8] = ApplicationCommand(request: request, operation: .record(value)).encoded
    clients.append((WaitingClient(proposing: request, in: backend), position, payload))
  }

  /// Proposes `count` values at each of `nodes` simultaneously, and runs until every live node knows that all the values are committed.
  package mutating func propose(at nodes: [NodeID], count: Int = 1) {
    for number in 0..<count {
      for node in nodes { propose("v\(meter.proposals.count).\(number)", at: node) }
    }
    run { trial in trial.meter.proposals.reversed().allSatisfy { $0.result.microsecondsEverywhere != nil } }
  }

  /// Runs the events that are due by a simulated time, and then moves the clock there.
  package mutating func play(until time: UInt64) {
    run(ticksMax: .max) { $0.backend.nextDue > time }
    backend.passTime(until: time)
  }

  /// Runs until every proposal is applied at its node.
  package mutating func awaitAnswers() { run { trial in trial.meter.appliedCount == trial.meter.proposals.count } }

  /// Runs until no message is in flight.
  package mutating func deliverAll() { run { $0.backend.network.nextDeliverable == nil } }

  /// Runs until the next tick's heartbeats have been answered, and resets the traffic counters.
  package mutating func finishNextHeartbeat() {
    run(ticksMax: 1) { _ in false }
    deliverAll()
    meter.forgetTraffic()
  }

  /// Crashes the nodes, runs for three ticks and resets the traffic counters.
  package mutating func crash(_ nodes: [NodeID]) {
    for node in nodes { apply(.crash(node, .now)) }
    run(ticksMax: 3) { _ in false }
    meter.forgetTraffic()
  }

  /// Starts a client at S1 that writes back to back for an election timeout, and runs for two ticks. The client must stop, because under
  /// the paper's rules it can starve a follower's proposal.
  package mutating func keepLeaderBusy() {
    leaderBusyUntil = backend.time + UInt64(backend.settings.electionTicks) * backend.settings.tickMicroseconds
    run(ticksMax: 2) { _ in false }
    meter.forgetTraffic()
  }

  /// Plays until the condition holds or `ticksMax` ticks have passed. The condition gets the lane `inout` only to avoid a copy.
  package mutating func run(ticksMax: Int = 400, until isOver: (inout Self) -> Bool) {
    var ticks = 0
    while !isOver(&self) && ticks < ticksMax {
      if backend.time < leaderBusyUntil { proposeAtIdleLeader() }
      let input = backend.nextDueInput
      play(input)
      guard case .tick(nil) = input else { continue }
      ticks += 1
      tickClients()
    }
  }

  private mutating func proposeAtIdleLeader() {
    guard backend.running(1).map({ $0.role == .leader && $0.replica.log.knownCommit == $0.replica.log.lastIndex }) == true else { return }
    let request = RequestID(client: 1, number: UInt64(backend.eventCount))
    meter.loadCount += 1
    proposeUnmeasured(ApplicationCommand(request: request, operation: .record("load")).encoded, at: 1)
  }

  /// Lets the clients retry. A retry has the same request, so the state machine applies it once (rule L2).
  private mutating func tickClients() {
    clients = clients.filter { !meter.proposals[$0.position].result.isCommitted }
    for position in clients.indices {
      clients[position].client.tick()
      guard clients[position].client.isRetryDue(in: backend) else { continue }
      proposeUnmeasured(clients[position].payload, at: clients[position].client.node)
      clients[position].client.noteAttempt(nil, in: backend)
    }
  }

  private mutating func proposeUnmeasured(_ payload: [UInt8], at node: NodeID) {
    backend.proposeAgain(payload, at: node)
    backend.report(to: &meter, &losses)
  }
}
