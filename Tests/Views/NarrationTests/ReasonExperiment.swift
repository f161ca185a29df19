import Raft
import Simulation

/// Reads the English of a row's reason, and tests what it says on copies of the cluster.
struct ReasonExperiment {
  let reason: String
  let fate: JournalCount.Fate
  let cluster: Cluster

  var text: String { "event \(cluster.eventCount), S\(fate.request.node): \(reason)" }

  private var patience: Int { 12 * cluster.settings.electionTicks }

  private func nodes(in text: Substring) -> [NodeID] { text.matches(of: /S(\d)/).compactMap { UInt64($0.1).map { NodeID($0) } } }

  private func isOwnWrite(_ entry: Entry) -> Bool { fate.write.map(entry.isWrite) == true }

  // MARK: Timers, disks and no-ops

  /// Whether the request stays where it is while no clock ticks. Nil unless the reason names a timer.
  var isTimerNeeded: Bool? {
    guard reason.contains(/waits for S\d's (heartbeat round|timer)/) else { return nil }
    // A message on a slow link arrives after the timer.
    let late = cluster.network.messages.filter { $0.isHeartbeat || $0.dueAt >= cluster.nextTickAt }
    return ticksToWait(after: late.map { .drop($0.number) }, atMost: 0) == .max
  }

  /// Whether each named node has a write to complete, and the wait outlasts stalled disks.
  var areDisksNeeded: Bool? {
    guard let match = reason.firstMatch(of: /a disk write at [^;]+/) else { return nil }
    let haveWrites = nodes(in: match.0).allSatisfy { cluster.node($0)?.waitingWrites.isEmpty == false }
    return haveWrites && ticksToWait(after: cluster.nodes.map { .stallDisk($0.id, true) }, atMost: 0) == .max
  }

  /// Whether the named leader has yet to commit an entry of its own term.
  var isNoOpOpen: Bool? {
    guard let match = reason.firstMatch(of: /waits for S\d's no-op/), let leader = nodes(in: match.0).first.flatMap(cluster.running) else {
      return nil
    }
    return leader.role == .leader && leader.replica.log.termOrZero(at: leader.replica.log.committed) < leader.term
  }

  // MARK: Leaders and rivals

  /// Whether the named node fails to commit a new value, even after a campaign. Nil if the reason names none.
  var isMajorityMissing: Bool? {
    let lack = /S\d (?:has no majority|is cut off from the majority|is a stale leader)|left the term of the leader S\d/
    guard let match = reason.firstMatch(of: lack), let node = nodes(in: match.0).first else { return nil }
    var future = Future(cluster, after: cluster.network.messages.map { .drop($0.number) })
    if cluster.running(node)?.role != .leader { future.apply([.campaign(node)]) }
    future.run(ticks: 0)
    future.apply([.propose(node: node, value: "probe")])
    future.run(ticks: 2)
    return !future.cluster.commits.records.contains { $0.value == .text("probe") && $0.committedBy == node }
  }

  /// Whether waiting gives the client's node another leader. Nil unless the reason expects one.
  var isSuccessorElected: Bool? {
    guard let match = reason.firstMatch(of: /a new leader, because S\d/) else { return nil }
    let former = nodes(in: match.0) + [noNode]
    var future = Future(cluster)
    return future.run(ticks: patience) { !former.contains($0.cluster.running(fate.request.node)?.leader ?? noNode) } != .max
  }

  /// Whether a node has applied the named rival at the named index, once every fault is gone.
  var hasRivalWon: Bool? {
    guard let match = reason.firstMatch(of: /index (\d+) went to (‘\w+’|a no-op)/), let number = UInt64(match.1) else { return nil }
    var future = Future(cluster, after: Future(cluster).repairs)
    let index = LogIndex(number)
    future.run(ticks: patience) { state in state.cluster.nodes.contains { $0.application.appliedIndex >= index } }
    let entry = future.cluster.nodes.first { $0.application.appliedIndex >= index }?.logEntry(at: index)
    return entry.map { match.2.hasSuffix(EntryValue($0).quoted) } == true
  }

  // MARK: Faults

  /// Whether the wait ends sooner without the named faults, with the others either all in place or all removed. Nil if it names none.
  var doesRepairHelp: Bool? {
    let clauses = reason.split(separator: /(?::|;|, and)\s/)
    let signs = ["is down", "are down", "stalled", "paused", "cut off from S", "'s messages with"]
    guard signs.contains(where: reason.contains) else { return nil }
    // A crash that is armed at its node ends a read in any case.
    if fate.read != nil && cluster.node(fate.request.node)?.crashPoint != nil { return nil }
    let repairs = Future(cluster).repairs
    let named = repairs.filter { repair in clauses.contains { isNamed(repair, in: $0) } }
    let others = repairs.filter { !named.contains($0) }
    return [[], others].contains { context in
      let repaired = ticksToWait(after: named + context, atMost: patience)
      return repaired != .max && ticksToWait(after: context, atMost: repaired) == .max
    }
  }

  private func isNamed(_ repair: Input, in clause: Substring) -> Bool {
    let named = nodes(in: clause)
    func joinsNamed(_ link: Link) -> Bool { named.contains(link.from) && named.contains(link.to) }
    return switch repair {
    case .restart(let node): named.contains(node) && (clause.hasSuffix("is down") || clause.hasSuffix("are down"))
    case .stallDisk(let node, _): named.contains(node) && clause.hasSuffix("stalled")
    case .holdApplication(let node, _): named.contains(node) && clause.hasSuffix("paused")
    case .reconnect(let links): joinsNamed(links[0]) && clause.contains("cut off from")
    case .unblock(let links, _): joinsNamed(links[0]) && clause.hasSuffix("blocked")
    case .loseMessages(let links, _): joinsNamed(links[0]) && clause.hasSuffix("all lost")
    case .release(let number): clause.hasSuffix("held") && cluster.network.message(number).map { joinsNamed($0.link) } == true
    default: false
    }
  }

  /// A wait for an election ends with any commit. An uncommitted value waits until it is committed or gone, and any other request until its answer.
  private func ticksToWait(after repairs: [Input], atMost ticks: Int) -> Int {
    var future = Future(cluster, after: repairs)
    return future.run(ticks: ticks) { state in
      if reason.contains("no leader can be elected") { return state.cluster.commits.lastIndex > cluster.commits.lastIndex }
      guard let write = fate.write, fate.commit == nil else { return state.isAnswered(fate) }
      return state.index(of: write) != nil || !state.hasCopy(of: write)
    }
  }
}
