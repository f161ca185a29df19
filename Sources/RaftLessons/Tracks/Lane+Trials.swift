import Raft
import RaftSimulation

/// A row of proposals, timed from outside.
extension Lane where Ground == Cluster {
  /// Elects S1 without losses.
  init(ledByFirst settings: ClusterSettings, lossPermille: Int) {
    self.init(Cluster(settings: settings), lossPermille: lossPermille)
    act(.campaign(1))
    run(isLossy: false) { $0.cluster.isSettled }
    meter.forgetTraffic()
  }

  /// Takes nodes down, and waits until that has no consequences any more.
  mutating func crash(_ nodes: [NodeID]) {
    for node in nodes { act(.crash(node, .now)) }
    run(ticksMax: 3) { _ in false }
    meter.forgetTraffic()
  }

  /// Proposes at each of the nodes at once, so many times each, and runs until all of it is known everywhere.
  mutating func propose(at nodes: [NodeID], count: Int = 1) {
    for number in 0..<count {
      for node in nodes { act(.propose(node: node, value: "v\(meter.proposals.count).\(number)")) }
    }
    run { trial in trial.meter.proposals.allSatisfy { $0.result.microsecondsEverywhere != nil } }
  }

  /// Lets happen what is due, until something holds or so many ticks are over.
  private mutating func run(ticksMax: Int = 400, isLossy: Bool = true, until isOver: (Self) -> Bool) {
    var ticks = 0
    while !isOver(self) && ticks < ticksMax {
      let isTick = ground.nextDueInput == .tick(nil)
      playForward(isLossy: isLossy)
      guard isTick else { continue }
      ticks += 1
      askAgain()
    }
  }

  /// A client that has waited for an election timeout asks again; the state machine makes one effect of both (rule L2). Without that a classic
  /// proposal that is lost on its way to the leader would be lost for good.
  private mutating func askAgain() {
    let patience = UInt64(cluster.settings.electionTicks) * cluster.settings.tickMicroseconds
    for (position, proposal) in meter.proposals.enumerated()
    where !proposal.result.isCommitted && cluster.time >= proposal.askedAt + patience {
      meter.proposals[position].askedAt = cluster.time
      // Nothing but texts is proposed here, and their tags are whole.
      let command = ApplicationCommand(request: proposal.request, operation: .record(proposal.tag))
      ground.proposeAgain(command.encoded, at: proposal.request.client)
      meter.note(ground)
      losses.draw(ground)
    }
  }
}
