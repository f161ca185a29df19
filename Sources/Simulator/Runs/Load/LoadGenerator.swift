import Raft
import Simulation
import TextFormats

/// Carries out `load`, a few events at a time: it proposes values at random nodes while simulated time passes, and then waits for their
/// answers.
///
/// Only a delivery or a tick moves simulated time, so each request is made at the event that is nearest to its time.
package struct LoadGenerator: Sendable {
  /// While this many requests are unanswered, the next one waits. Otherwise an overloaded cluster would make every event slower.
  private static let waitingCountMax: Int = 64
  /// How many election timeouts to wait for a leader, or for any request to end.
  static let patienceTimeouts: UInt64 = 8
  /// The default spacing, at which a few requests collide.
  private static let roundTripsApart: UInt64 = 4
  /// The user is likely to look back at this many of the last requests.
  private static let watchedCount: Int = 50

  package let plan: LoadPlan
  package private(set) var madeCount: Int = 0
  package private(set) var isFinished: Bool = false

  private let nodes: [NodeID]
  private let spacing: UInt64
  /// In microseconds.
  private let patience: UInt64
  private let draws: LoadDraws
  private var crashes: CrashPlan
  private var awaitsFirstLeader: Bool
  private var nextRequestTime: UInt64
  /// The last time at which a request was made or ended.
  private var progressTime: UInt64
  /// The requests that are neither answered nor lost, as positions in the cluster's history of requests.
  private var waiting: [Int] = []

  package init(_ plan: LoadPlan, in run: Run) throws(CommandFailure) {
    let cluster = run.cluster
    self.plan = plan
    nodes = try Self.nodes(of: plan, in: run)
    spacing = plan.spacingMicroseconds ?? Self.roundTripsApart * cluster.settings.meanRoundTripMicroseconds
    patience = Self.patienceTimeouts * cluster.settings.electionTimeoutMicroseconds
    draws = LoadDraws(randomness: cluster.randomness, earlierRequestCount: cluster.requestHistory.records.count)
    crashes = CrashPlan(plan, draws: draws)
    awaitsFirstLeader = cluster.leader == nil
    nextRequestTime = cluster.time
    progressTime = cluster.time
    let tickCount = UInt64(plan.requestCount) * spacing / max(cluster.settings.tickMicroseconds, 1)
    let heartbeatEventCount = tickCount * UInt64(2 * cluster.nodes.count)
    guard heartbeatEventCount <= InputLimits.events else {
      throw run.impossible("that load would take over \(InputLimits.events) events; use fewer requests or less time between them")
    }
  }

  private static func nodes(of plan: LoadPlan, in run: Run) throws(CommandFailure) -> [NodeID] {
    var chosen: Set<NodeID> = []
    for selector in plan.nodes.isEmpty ? [.all] : plan.nodes { chosen.formUnion(try run.live(selector)) }
    if chosen.isEmpty { throw run.impossible("every node is down; restart one first") }
    return chosen.sorted()
  }

  /// What has been done, such as `50 requests, 2 crashes`.
  package var summary: String {
    var parts = [counted(madeCount, "request")]
    if plan.hasCrashes { parts.append(counted(crashes.crashCount, "crash", "crashes")) }
    if !waiting.isEmpty { parts.append("\(waiting.count) still waiting") }
    return parts.joined(separator: ", ")
  }

  /// Applies up to `eventCountMax` more events. A safety violation finishes the load.
  ///
  /// - Throws: If the remaining requests cannot be made. The events so far stay in the run.
  package mutating func advance(_ run: inout Run, eventCountMax: Int = .max) throws(CommandFailure) {
    defer { run.isHurrying = false }
    var count = 0
    while count < eventCountMax && !isFinished {
      guard let input = try run.withCluster({ cluster throws(CommandFailure) in try nextInput(in: cluster) }) else {
        isFinished = true
        return
      }
      run.isHurrying = plan.requestCount - madeCount > Self.watchedCount
      let record = run.apply(input)
      note(record)
      isFinished = !record.violations.isEmpty
      count += 1
    }
  }

  private mutating func note(_ record: EventRecord) {
    if record.answeredRequests.isEmpty && record.developments.isEmpty { return }
    var ended = record.answeredRequests
    for case .lost(let position, _) in record.developments { ended.append(position) }
    if ended.isEmpty { return }
    waiting.removeAll { ended.contains($0) }
    progressTime = record.time
  }

  /// Nil once the load is over.
  private mutating func nextInput(in cluster: Cluster) throws(CommandFailure) -> Input? {
    guard cluster.eventCount < InputLimits.events else { throw stop("the run has reached \(InputLimits.events) events") }
    if let fault = crashes.nextInput(in: cluster, madeCount: madeCount) { return fault }
    let hasWaitedTooLong = cluster.time - progressTime > patience
    let next = cluster.nextDueInput
    if madeCount == plan.requestCount {
      let isOver = hasWaitedTooLong || (waiting.isEmpty && cluster.hasFinishedWork)
      return isOver && crashes.outage == nil ? nil : next
    }
    if awaitsFirstLeader && !hasWaitedTooLong && !cluster.isSettled { return next }
    awaitsFirstLeader = false
    guard isRequestDue(in: cluster, before: next) else { return next }
    if waiting.count < Self.waitingCountMax, let request = makeRequest(in: cluster) { return request }
    let isStuck = hasWaitedTooLong && crashes.outage == nil
    if isStuck { throw stop(waiting.count < Self.waitingCountMax ? "their nodes are down" : "the cluster does not answer them") }
    return next
  }

  private func isRequestDue(in cluster: Cluster, before next: Input) -> Bool {
    if nextRequestTime <= cluster.time { return true }
    if case .persist = next { return false }
    return 2 * nextRequestTime < cluster.time + cluster.nextDue
  }

  /// Nil if all the chosen nodes are down.
  private mutating func makeRequest(in cluster: Cluster) -> Input? {
    let running = nodes.filter { cluster.running($0) != nil }
    if running.isEmpty { return nil }
    let node = running[draws.choice(.node, madeCount, among: running.count)]
    let position = cluster.requestHistory.records.count
    waiting.append(position)
    nextRequestTime = cluster.time + draws.number(.gap, madeCount, below: 2 * spacing + 1)
    progressTime = cluster.time
    madeCount += 1
    return .propose(node: node, value: "v\(position + 1)")
  }

  private func stop(_ reason: String) -> CommandFailure {
    CommandFailure(.unsettled, "stopped after \(madeCount) of \(counted(plan.requestCount, "request")): \(reason)")
  }
}
