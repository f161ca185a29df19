import RaftSimulation

extension Run {
  /// Runs until the cluster is idle.
  mutating func settle() throws(CommandFailure) -> String {
    let start = cursor
    var settling = Settling()
    while true {
      switch settling.next(cluster) {
      case .apply(let input): apply(input)
      case .end(.settled): return "quiet after \(counted(cursor - start, "event"))"
      case .end(.withoutQuorum): return "quiet after \(counted(cursor - start, "event")); \(cluster.noQuorumReason)"
      case .end(.stuck(let ticks)):
        let reasons =
          cluster.unsettledReasons.isEmpty
          ? "" : ": \(MessageNames.current.translatingKinds(in: cluster.unsettledReasons.joined(separator: "; ")))"
        throw CommandFailure(
          .unsettled, "the cluster does not settle: no progress in \(counted(ticks, "tick"))\(reasons)")
      }
    }
  }

  /// The default limit of `play until`.
  static let eventsUntilMax = 10_000

  /// Plays until a claim holds.
  mutating func play(until claim: Expectation, eventCountMax: Int) throws(CommandFailure) -> String {
    let start = cursor
    while true {
      switch check(claim) {
      case .holds(let seen): return "after \(counted(cursor - start, "event")): \(seen)"
      case .fails(let seen):
        guard cursor - start < eventCountMax else {
          throw CommandFailure(.expectation, "within \(counted(eventCountMax, "event")) \(claim) did not hold: \(seen)")
        }
        playForward()
      }
    }
  }

  /// Advances by `count` events, all at one node if it is given.
  mutating func step(_ count: Int, at node: NodeSelector?) throws(CommandFailure) {
    guard let node else {
      for _ in 0..<count { stepForward() }
      return
    }
    let id = try running(node)
    // The node may crash on the way, if a crash was scheduled for its next write.
    for _ in 0..<count where cluster.node(id)?.isAlive == true { apply(nextStepInput(at: id)) }
  }
}
