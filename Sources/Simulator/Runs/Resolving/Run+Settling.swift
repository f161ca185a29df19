import Raft
import Simulation
import TextFormats

extension Run {
  /// Runs until the cluster is idle.
  mutating func settle() throws(CommandFailure) -> String {
    let start = cursor
    var settling = Settling()
    while true {
      switch settling.next(cluster) {
      case .apply(let input): apply(input)
      case .end(.settled): return "idle after \(counted(cursor - start, "event"))"
      case .end(.withoutQuorum): return "idle after \(counted(cursor - start, "event")); \(cluster.noQuorumReason)"
      case .end(.stuck(let ticks)):
        let reasons =
          cluster.unsettledReasons.isEmpty
          ? "" : ": \(messageNames.translatingKinds(in: cluster.unsettledReasons.joined(separator: "; ")))"
        throw CommandFailure(
          .unsettled, "the cluster does not settle: no progress in \(counted(ticks, "tick"))\(reasons)")
      }
    }
  }

  /// The maximum number of events that the `play until` command runs if no count is given.
  static let eventsUntilMax = 10_000

  /// Runs the events that are due within a time. Waits in a row add up.
  mutating func wait(microseconds: UInt64) throws(CommandFailure) -> String {
    let start = cursor
    var deadline = cluster.time + microseconds
    if let waitEnd, waitEnd.place == bookmark { deadline = waitEnd.time + microseconds }
    while cluster.time(after: nextPlayInput()) <= deadline {
      guard cursor - start < InputLimits.count else { throw .waitTooLong }
      apply(nextPlayInput())
      if isAtWatchHit { return counted(cursor - start, "event") }
    }
    waitEnd = (bookmark, deadline)
    return cursor > start ? counted(cursor - start, "event") : "nothing is due for another \(milliseconds(cluster.nextDue - deadline))"
  }

  /// Plays until a state holds, or until the next time that something happens. Without a count, a search in vain changes nothing,
  /// unless it has found a safety violation.
  ///
  /// - Parameter earlierStart: The event from which `count` counts, if this goes on with an earlier search.
  mutating func play(until expectation: Expectation, count: Int?, since earlierStart: Int? = nil) throws(CommandFailure) -> String {
    let before = self
    let start = earlierStart ?? cursor
    let limit = count ?? Self.eventsUntilMax
    do throws(CommandFailure) {
      guard case .happened(let happening) = expectation else { return try play(until: expectation, since: start, eventCountMax: limit) }
      return try play(untilNext: happening, since: start, eventCountMax: limit, isLimitStrict: count != nil)
    } catch {
      let hasFoundViolation = cluster.violations.contains { $0.event > before.eventCount }
      if count == nil && !hasFoundViolation { self = before }
      throw error
    }
  }

  /// Runs events in order of simulated time until the expectation holds. Throws if it does not hold within `eventCountMax` events.
  private mutating func play(until expectation: Expectation, since start: Int, eventCountMax: Int) throws(CommandFailure) -> String {
    var skippedCommitCount = 0
    while !holds(expectation, skippedCommitCount: &skippedCommitCount) && cursor - start < eventCountMax { playForward() }
    switch check(expectation) {
    case .holds(let seen): return "after \(counted(cursor - start, "event")): \(seen)"
    case .fails(let seen):
      throw CommandFailure(.expectation, "\(expectation) did not hold within \(counted(eventCountMax, "event")): \(seen)")
    }
  }

  /// Advances by `count` events. If `node` is given, only that node's writes, incoming messages and ticks are processed.
  mutating func step(_ count: Int, at node: NodeSelector?) throws(CommandFailure) {
    guard let node else {
      for _ in 0..<count { stepForward() }
      return
    }
    let id = try running(node)
    // Stop early if the node crashes, which happens if a crash was scheduled for its next write.
    for _ in 0..<count where cluster.node(id)?.isAlive == true { apply(nextStepInput(at: id)) }
  }
}

extension CommandFailure {
  static let waitTooLong = CommandFailure(.unsettled, "stopped after \(InputLimits.count) events; use several shorter waits")
}

extension Cluster {
  /// Whether only heartbeats lie ahead: the cluster is settled, and no fault could keep one from arriving in time.
  var isIdleForever: Bool {
    guard network.messages.isEmpty && network.cutLinks.isEmpty && network.blocked.isEmpty && !network.isImpaired,
      settings.mutants.isEmpty && !settings.isRecorded && isSettled, let leading = leader.flatMap(running)?.replica
    else { return false }
    return nodes.allSatisfy { node in
      guard let replica = node.raft?.replica, node.clockPercent == 100, node.crashPoint == nil, !node.isDiskStalled else { return false }
      let hasTimer: Bool = node.id != leading.id || settings.checkQuorum
      return node.reads.isEmpty && replica.slots.entries.isEmpty && replica.leader == leading.id && replica.term == leading.term
        && leading.tracker.progress[node.id] != nil
        && !(hasTimer && replica.electionElapsed + 2 * settings.heartbeatTicks >= settings.electionTicks)
    }
  }
}
