import Raft
import Runs
import Simulation

// The one way to let a copy of a cluster run into the future.
extension Rehearsal {
  enum Answer: Hashable, Sendable {
    case reached, notReached
    /// The copy ran out of events, which proves nothing.
    case unknown
  }

  /// Detecting a failed leader takes one election timeout, split votes take more, and with check-quorum a leader needs two to step down.
  private static var electionTimeoutsMax: Int { 6 }
  static var eventCountMax: Int { 6000 }

  /// What "soon" means.
  var tickCountMax: Int { Self.electionTimeoutsMax * state.settings.electionTicks }

  /// Applies inputs until a condition holds, or the time is up.
  ///
  /// - Parameters:
  ///   - next: Chooses each input. Nil gives up.
  ///   - observe: Sees each event, and the state after it.
  @discardableResult
  mutating func run(
    until isReached: (Cluster) -> Bool,
    next: (Cluster) -> Input? = { $0.nextStepInput },
    observe: (EventRecord, Cluster) -> Void = { _, _ in }
  ) -> Answer {
    var ticksLeft = tickCountMax
    for _ in 0..<Self.eventCountMax {
      if isReached(state) { return .reached }
      guard let input = next(state) else { return .notReached }
      if input == .tick(nil) { ticksLeft -= 1 }
      if ticksLeft < 0 { return .notReached }
      let record = apply(input)
      observe(record, state)
    }
    return .unknown
  }

  /// What follows an action if nobody interferes: it runs until the cluster is idle, or violates an invariant. Without a quorum, it runs
  /// until every election timer has run out.
  package static func sequel(of start: Cluster) -> Rehearsal {
    var ticksLeft = start.isQuorumAlive ? Int.max : 2 * start.settings.electionTicks
    func next(in state: Cluster) -> Input? {
      guard state.awaitsTick else { return state.nextStepInput }
      ticksLeft -= 1
      return ticksLeft < 0 || state.isSettled ? nil : .tick(nil)
    }
    var sequel = Rehearsal(start)
    sequel.run(until: { $0.violations.count > start.violations.count }, next: next)
    return sequel
  }
}

extension Cluster {
  /// Whether only a tick could change anything.
  var awaitsTick: Bool { nextStepInput == .tick(nil) }
}
